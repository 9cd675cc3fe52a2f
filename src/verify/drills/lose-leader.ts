import type { Drill } from './drill.ts'
import { loseMachines } from './lose-machines.ts'

export const loseLeader: Drill = {
  name: 'lose-leader',
  claim:
    'When the etcd leader loses power, the other servers elect a new leader, and writes resume after a short gap.',
  run: (context, longestWriteGap) =>
    loseMachines(context, longestWriteGap, (_, leader) => ({
      name: leader.name,
      what: 'the etcd leader',
      machines: [leader],
    })),
}
