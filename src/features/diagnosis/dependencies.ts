import * as z from 'zod'
import { withoutControlCharacters } from '../../runtime/printable-text.ts'
import { isActive, nodesOf, ownerOf, pathOf, podsOf, portsOf, SYSTEM, selects, targetOf } from './look-up.ts'
import type { Pod, Service, Snapshot } from './snapshot.ts'

const line = z
  .string()
  .max(1_000)
  .transform((text) => withoutControlCharacters(text).replaceAll('\n', ' '))
const list = <Shape extends z.ZodRawShape>(shape: Shape) => z.array(z.object(shape)).max(2_000)

/** What lib/dependencies.py reads on a server. An owner is written as `Deployment shop/web`. */
export const linksSchema = z.object({
  /** What its pods have opened. The address is a pod's, or with kube-proxy a Service's. */
  connections: list({ owner: line, ip: line, port: z.number() }),
  /** The Services, as `shop/db`, that its commands, variables, ConfigMaps and Secrets name. */
  mentions: list({ owner: line, service: line }),
  /** The nodes that were asked for connections. `fault` is empty if they have answered. */
  nodes: list({ name: line, fault: line }),
  /** Why more is missing, or empty. */
  fault: line,
})
export type Links = z.output<typeof linksSchema>

export const NO_LINKS: Links = { connections: [], mentions: [], nodes: [], fault: '' }

/** Something that a pod uses. */
export interface Dependency {
  /** Undefined for a pod that no Service leads to. */
  readonly service?: Service | undefined
  /** All pods of the Service, ready or not, also if only one was reached. */
  readonly pods: readonly Pod[]
  /** Whether there was a connection. Otherwise the configuration only names the Service. */
  readonly isSeen: boolean
  /** The node of the pod that was reached, if that is known. */
  readonly node?: string | undefined
}

/**
 * What a pod and its replicas use directly: an entry for each address and port that they reached, then for
 * each other Service that they name. It leaves out their own pods, the API, DNS and the rest of kube-system,
 * and ports for metrics.
 */
export function dependenciesOf(snapshot: Snapshot, links: Links, pod: Pod): Dependency[] {
  const isOwn = ({ owner }: { owner: string }) => owner === ownerOf(pod)
  const paths = links.mentions.filter(isOwn).map(({ service }) => service)
  const named = snapshot.services.filter((service) => paths.includes(pathOf(service)))
  const seen = links.connections.filter(isOwn).flatMap((connection) => follow(snapshot, connection, named))
  const unseen = named
    .filter((service) => !selects(service, pod) && !seen.some((used) => used.service === service))
    .map((service) => ({ service, pods: podsOf(snapshot, service), isSeen: false }))
  return [...seen, ...unseen].filter(
    ({ service, pods }) =>
      (service ?? pods[0])?.namespace !== SYSTEM &&
      !(service && pathOf(service) === 'default/kubernetes') &&
      !(pods.length && pods.every((other) => ownerOf(other) === ownerOf(pod))),
  )
}

/** Whether the connections of all its replicas were read. */
export const isObserved = ({ nodes }: Links, pod: Pod): boolean =>
  !pod.hostNetwork && nodesOf([pod]).every((node) => nodes.some(({ name, fault }) => name === node && !fault))

/** From here on, Linux gives ports to clients. */
const EPHEMERAL_PORT = 32_768

function follow(
  snapshot: Snapshot,
  { ip, port }: Links['connections'][number],
  named: readonly Service[],
): Dependency[] {
  const direct = snapshot.services.find(({ clusterIp }) => clusterIp === ip)
  if (direct) return [{ service: direct, pods: podsOf(snapshot, direct), isSeen: true }]
  return snapshot.pods.flatMap((pod) => {
    const replica = pod.replicas.find((candidate) => candidate.ip === ip)
    if (!replica || !isActive(pod)) return []
    const portsTo = ({ ports }: Service) => ports.filter((entry) => targetOf(entry, pod) === port)
    // A headless Service only gives addresses, so it works for any port.
    const takesAny = ({ clusterIp }: Service) =>
      clusterIp === 'None' && !pod.hostNetwork && port < EPHEMERAL_PORT
    const services = snapshot.services.filter(
      (service) => selects(service, pod) && (portsTo(service).length || takesAny(service)),
    )
    const ports = [
      ...services.flatMap(portsTo),
      ...portsOf(pod).filter(({ containerPort }) => containerPort === port),
    ]
    // With an unknown port, the connection was to its node, or to an earlier pod with this address.
    if (ports.length ? ports.every(({ name }) => name?.includes('metrics')) : !services.length) return []
    // Which Service was used can't be seen. The narrowest one assumes no spare pod that may not be one.
    const [best = { pods: [pod] }] = services
      .map((service) => ({ service, pods: podsOf(snapshot, service) }))
      .toSorted(
        (a, b) =>
          Number(named.includes(b.service)) - Number(named.includes(a.service)) ||
          a.pods.length - b.pods.length,
      )
    return { ...best, isSeen: true, node: replica.node }
  })
}
