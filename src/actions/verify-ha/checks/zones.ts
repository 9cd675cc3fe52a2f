import type { ClusterNode } from '../../../decisions/state/nodes.ts'
import { quorumOf } from '../../../decisions/state/quorum.ts'
import { pluralize } from '../../../runtime/pluralize.ts'
import { MISSING_SERVERS } from './etcd/missing-machines.ts'
import { serversWith } from './probes/server-parts.ts'
import { type Check, fail, pass, skip, type Verdict, warn } from './verdict/check.ts'

export const zones: Check = {
  name: 'zones',
  claim: 'Servers are spread over zones so that etcd survives the loss of any one zone.',
  worksIsolated: true,
  run: async (facts) => evaluateZones(serversWith('etcd', await facts.nodes())),
}

export function evaluateZones(servers: readonly ClusterNode[]): Verdict {
  if (servers.some(({ zone }) => !zone)) return skip('the failure domains of your own machines are unknown')
  const { tolerated } = quorumOf(servers.length)
  if (!tolerated) return skip(`${pluralize(servers.length, 'server')}: too few to survive the loss of a zone`)
  const byZone = [...new Set(servers.map(({ zone }) => zone))].map(
    (zone) => [zone, servers.filter((server) => server.zone === zone)] as const,
  )
  const relocated = servers.filter(({ plannedZone, zone }) => plannedZone && plannedZone !== zone)
  const evidence = [
    ...byZone.map(([zone, inside]) => `${zone}: ${inside.map(({ name }) => name).join(', ')}`),
    ...relocated.map(
      ({ name, zone, plannedZone }) => `${name} is in ${zone}: AWS had no capacity in ${plannedZone}`,
    ),
  ]
  const critical = byZone.filter(([, inside]) => inside.length > tolerated)
  const loss = critical
    .map(
      ([zone, inside]) =>
        `the loss of ${zone} would take down ${inside.length} of ${servers.length} servers, and etcd tolerates ${tolerated}`,
    )
    .join('; ')
  if (critical.length && relocated.length)
    return warn(
      'zone-capacity',
      `${loss}: AWS had no capacity for ${relocated.map(({ name, plannedZone }) => `${name} in ${plannedZone}`).join(' and ')}`,
      'List more types in server-instance-type, or subnets in more zones in subnet-ids, so that the next cluster finds capacity. A server can’t be moved to another zone.',
      { evidence, reducesAvailability: true },
    )
  if (critical.length)
    return fail(
      'zone-critical',
      loss,
      'A server can’t be moved to another zone. Give the next cluster subnets in at least three zones (subnet-ids).',
      { evidence, on: [MISSING_SERVERS] },
    )
  return pass(`${servers.length} servers in ${byZone.length} zones; etcd survives the loss of any zone`, {
    evidence,
  })
}
