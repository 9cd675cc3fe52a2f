import type { Drill } from './drill.ts'
import { loseLeader } from './lose-leader.ts'
import { loseMachines } from './lose-machines.ts'

/** The worst case: the leader. */
export const loseOneServer: Drill = {
  name: 'lose-one-server',
  claim:
    'When the etcd leader loses power, writes resume after a short gap, and the server rejoins automatically after a restart.',
  run: loseLeader.run,
}

/** What `lose-one-server` is in a run that loses the leader as well. */
export const loseFollower: Drill = {
  name: loseOneServer.name,
  claim:
    'When an etcd follower loses power, writes continue, and the server rejoins automatically after a restart.',
  run: (context, longestWriteGap) =>
    loseMachines(context, longestWriteGap, ({ servers }, leader) => {
      const machines = servers.filter((server) => server !== leader).slice(-1)
      return { name: machines.map(({ name }) => name).join(), what: 'an etcd follower', machines }
    }),
}
