import type { Drill } from './drill.ts'
import { aimAt } from './find-leader.ts'
import { loseLeader } from './lose-leader.ts'
import { loseMachines } from './lose-machines.ts'

/** This drill tests the worst case, the loss of the leader. */
export const loseOneServer: Drill = {
  ...loseLeader,
  name: 'lose-one-server',
  claim:
    'When the etcd leader loses power, writes resume after a short gap, and the server rejoins automatically after a restart.',
}

/** Replaces `lose-one-server` in a run that also has `lose-leader`. */
export const loseFollower: Drill = {
  ...loseOneServer,
  claim:
    'When an etcd follower loses power, writes continue, and the server rejoins automatically after a restart.',
  run: (context, longestWriteGap) =>
    loseMachines(context, longestWriteGap, ({ servers }, leader) => {
      const follower = servers.findLast((server) => server !== leader) ?? leader
      const victim = aimAt(context, follower, servers)
      return {
        name: victim.name,
        what: 'an etcd follower',
        machines: [victim],
        leader: victim === leader ? follower : leader,
      }
    }),
}
