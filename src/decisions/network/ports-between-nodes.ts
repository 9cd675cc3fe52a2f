import { list } from '../values/values.ts'
import { INGRESS_RULES, type IngressRule } from './port-matrix.ts'

/** The description by which later runs recognize these rules. */
export const BETWEEN_NODES = 'ports-between-nodes'

const PORTS = /^(\d{1,5})(?:-(\d{1,5}))?(?:\/(tcp|udp))?$/

/** `9100`, `7946/udp` or `8000-8010`. */
function ruleOf(text: string): IngressRule | undefined {
  const [, from, to = from, protocol = 'tcp'] = PORTS.exec(text) ?? []
  const [first, last] = [Number(from), Number(to)]
  if (from === undefined || first < 1 || first > last || last > 65_535) return undefined
  return {
    protocol: protocol as 'tcp' | 'udp',
    ports: [first, last],
    from: 'nodes',
    why: BETWEEN_NODES,
  }
}

// A security group has at most 60 inbound rules by default (Amazon VPC quotas), and our own rules take a third of them.
const MAX_PORTS = 20

export const portsBetweenNodes = list((text) =>
  ruleOf(text) ? undefined : `"${text}" is not a port: write 9100, 7946/udp or 8000-8010`,
)
  .refine((ports) => ports.length <= MAX_PORTS, {
    error: `at most ${MAX_PORTS} ports and ranges can be opened`,
  })
  .prefault('')
  .describe(
    'Additional ports to open between nodes, for programs on the host network, such as 9100 for Prometheus’ node-exporter, 7946/udp or 8000-8010. The ports of RKE2, Cilium and NodePorts are already open.',
  )

/** The rules for a valid setting. */
export const rulesBetweenNodes = (ports: readonly string[]): IngressRule[] =>
  ports.flatMap((text) => ruleOf(text) ?? [])

export const isOpenBetweenNodes = (port: number, more: readonly string[]): boolean =>
  [...INGRESS_RULES, ...rulesBetweenNodes(more)].some(
    ({ protocol, from, ports: [first, last] }) =>
      protocol === 'tcp' && from === 'nodes' && first <= port && port <= last,
  )
