import type { Drill } from './drill.ts'
import { aimAt } from './find-leader.ts'
import { loseMachines } from './lose-machines.ts'

export const loseLeader: Drill = {
  name: 'lose-leader',
  claim:
    'When the etcd leader loses power, the other servers elect a new leader, and writes resume after a short gap.',
  candidates: ({ servers }) => servers,
  run: (context, longestWriteGap) =>
    loseMachines(context, longestWriteGap, ({ servers }, current) => {
      const leader = aimAt(context, current, servers)
      return { name: leader.name, what: 'the etcd leader', machines: [leader], leader }
    }),
}
