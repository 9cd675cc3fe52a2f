import * as z from 'zod'
import { INGRESS_RULES, type IngressRule } from '../../decisions/network/port-matrix.ts'
import { ingressControllers } from '../../decisions/rke2/ingress-controllers.ts'
import type { ClusterNode, ClusterNodes } from '../../decisions/state/nodes.ts'
import { blocksPods } from '../../decisions/values/labels.ts'
import { itemsOf } from '../../decisions/values/values.ts'
import type { ClusterSpec } from '../table/spec.ts'
import { agentGroups, DEFAULT_GROUP } from './agent-groups.ts'

// A load balancer has at most 500 targets: each node counts once per port (Elastic Load Balancing, "Quotas for your Network Load Balancers").
const MAX_PORTS = 8
const MAX_NODES = 50

const [FIRST_NODE_PORT, LAST_NODE_PORT] = [30_000, 32_767]

/** The service that already uses this port on nodes, or undefined. */
function serviceOnPort(port: number): string | undefined {
  if (port === 22) return 'SSH'
  const rule = INGRESS_RULES.find(
    ({ protocol, ports: [first, last] }) =>
      protocol === 'tcp' && first < FIRST_NODE_PORT && port >= first && port <= last,
  )
  return rule?.why
}

const isPort = (text: string) => /^\d{1,5}$/.test(text) && Number(text) >= 1 && Number(text) <= 65_535

/** A port of the nodes, or as in Docker `8080:80`, with a port of this machine first. */
type Exposed = number | string

export const nodePortOf = (exposed: Exposed): number => Number(String(exposed).split(':').at(-1))
const hostPortOf = (exposed: Exposed) => Number.parseInt(String(exposed), 10)

function portFault(text: string): string | undefined {
  if (/\/(udp|sctp)$/i.test(text))
    return `"${text}" can’t be exposed, because only TCP is forwarded. Remove it`
  const parts = text.split(':')
  if (parts.length > 2 || !parts.every(isPort))
    return `"${text}" is not a port. Use numbers from 1 to 65535, such as 80, 443${parts.length > 1 ? ', or with cloud: local 8080:80' : ''}`
  const user = serviceOnPort(nodePortOf(text))
  return user && `${nodePortOf(text)} can’t be exposed, because nodes use it for ${user}`
}

const toExposed = (text: string): Exposed =>
  text.includes(':') ? `${hostPortOf(text)}:${nodePortOf(text)}` : Number(text)

const conflictsIn = (all: readonly Exposed[]): string[] =>
  all.flatMap((one, at) =>
    all
      .slice(0, at)
      .filter((other) => nodePortOf(other) === nodePortOf(one) || hostPortOf(other) === hostPortOf(one))
      .map((other) => `${other} and ${one} use the same port. Remove one of them`),
  )

/** The ports that the user has chosen on this machine, by the nodes' ports. */
export const hostPortsOf = (all: readonly Exposed[]): Record<number, number> =>
  Object.fromEntries(
    all.flatMap((one) => (typeof one === 'string' ? [[nodePortOf(one), hostPortOf(one)]] : [])),
  )

/** Rejects host ports, for a cluster that does not run its workloads on this machine. */
export const hostPortFaults = ({ hostPorts }: Pick<ClusterSpec, 'hostPorts'>) =>
  Object.entries(hostPorts).map(([port, hostPort]) => ({
    input: 'expose',
    message: `${hostPort}:${port} only works with cloud: local, or local --keep --rke2. A load balancer keeps the port’s number, so use ${port}`,
  }))

const item = z.union([z.number(), z.string()]).transform((port) => String(port).trim())

/** TCP ports, separated by commas or new lines, or a YAML list. Each once, in ascending order. */
export const exposedPorts = z
  .union([z.string(), z.number(), z.array(item)], { error: 'must be ports, separated by commas: 80, 443' })
  .transform((value) => (Array.isArray(value) ? value : itemsOf(String(value))))
  .transform((ports) =>
    ports.map((port) => port.trim().replace(/(?<=\d)\/tcp$/i, '')).filter((port) => port && port !== 'none'),
  )
  .superRefine((ports, context) => {
    for (const port of ports) {
      const fault = portFault(port)
      if (fault) context.addIssue(fault)
    }
    if (new Set(ports).size > MAX_PORTS) context.addIssue(`at most ${MAX_PORTS} ports can be exposed`)
    else for (const conflict of conflictsIn([...new Set(ports.map(toExposed))])) context.addIssue(conflict)
  })
  .transform((ports) => [...new Set(ports.map(toExposed))].toSorted((a, b) => nodePortOf(a) - nodePortOf(b)))

/** The description by which later runs recognize these rules. */
export const EXPOSED = 'application traffic'

/** Lets the load balancer reach exposed ports of the nodes. */
export const exposingRules = (ports: readonly number[]): IngressRule[] =>
  ports.map((port) => ({
    protocol: 'tcp',
    ports: [port, port],
    from: 'balancer',
    why: EXPOSED,
  }))

/** The ports of RKE2's ingress controllers, which they open on every node where they run. */
export const INGRESS_PORTS: readonly number[] = [80, 443]

/** What answers on an exposed port of a new cluster, for the plan. @param version such as v1.35.4+rke2r1 */
export function describeExposed(
  { rke2Config, rke2ServerConfig }: Pick<ClusterSpec, 'rke2Config' | 'rke2ServerConfig'>,
  port: number,
  version: string,
): string {
  if (port >= FIRST_NODE_PORT && port <= LAST_NODE_PORT) return 'your NodePort or hostPort'
  if (!INGRESS_PORTS.includes(port)) return 'your hostPort'
  const [controller] = ingressControllers({ ...rke2Config, ...rke2ServerConfig }, version)
  return controller === 'none' ? 'your own ingress controller' : `the ingress controller ${controller}`
}

/**
 * The nodes that get application traffic: agents without taints, since the ingress controller tolerates none. A Service with a NodePort
 * is reached through any of them. Without such agents, all nodes are targets, and the load balancer uses the healthy ones.
 */
export function exposedNodes(spec: ClusterSpec, { servers, agents }: ClusterNodes): readonly ClusterNode[] {
  const tainted = agentGroups(spec)
    .filter(({ taints }) => blocksPods(taints))
    .map(({ name }) => name)
  const open = agents.filter(({ group = DEFAULT_GROUP }) => !tainted.includes(group))
  return (open.length ? open : [...servers, ...agents]).slice(0, MAX_NODES)
}
