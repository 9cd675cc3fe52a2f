import { fail } from '../../actions/verify-ha/checks/verdict/check.ts'
import { evaluateZones } from '../../actions/verify-ha/checks/zones.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { chooseVictim } from '../diagnosis/application.ts'
import type { Drill } from './drill.ts'
import { loseMachines } from './lose-machines.ts'

export const loseZone: Drill = {
  name: 'lose-zone',
  claim:
    'When the etcd leader’s whole zone loses power, the other zones keep working, and writes resume after a short gap.',
  candidates: ({ servers, agents }) => [
    ...servers,
    ...agents.filter(
      ({ zone, state }) => state === 'running' && servers.some((server) => server.zone === zone),
    ),
  ],
  run: (context, longestWriteGap) =>
    loseMachines(context, longestWriteGap, ({ servers, agents }, current) => {
      const spread = evaluateZones(servers)
      if (spread.status === 'skip') return spread
      if ('remedy' in spread) return fail(spread.code, `not started: ${spread.detail}`, spread.remedy)
      const beside = ({ zone }: ClusterNode) =>
        [...servers, ...agents].filter((node) => node.zone === zone && node.state === 'running')
      const leader =
        [current, ...servers].find((server) => beside(server).some(({ name }) => name === context.victim)) ??
        chooseVictim(context.application, [current, ...servers], (server) =>
          beside(server).map(({ name }) => name),
        ) ??
        current
      const machines = beside(leader)
      return { name: leader.zone, what: machines.map(({ name }) => name).join(', '), machines, leader }
    }),
}
