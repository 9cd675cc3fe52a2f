import { listNames } from '../../runtime/name-ranges.ts'
import { settingOf } from '../../runtime/next-step.ts'
import { errorsIn, logsOf } from './log-errors.ts'
import { isAboutNetwork } from './logged-addresses.ts'
import {
  isIngressController,
  nodesOf,
  ownerOf,
  podsOf,
  portsOf,
  SYSTEM,
  targetOf,
  titleOf,
} from './look-up.ts'
import {
  evaluatePolicies,
  isOfRke2,
  isolating,
  OWN_NAMESPACE,
  type PodConnection,
} from './network-policies.ts'
import { isHarmed } from './pod-problems.ts'
import type { DiagnosisInput, Problem } from './problem.ts'
import type { Route } from './routes.ts'
import { type Drop, isComplete, type Pod, type Policy } from './snapshot.ts'

/** A connection that policies don't let through. */
interface BlockedTraffic {
  readonly connection: PodConnection
  /** The pod whose policies block it, and the other end. */
  readonly pod: string
  readonly peer: string
  readonly policies: readonly Pick<Policy, 'kind' | 'namespace' | 'name'>[]
  /** Whether a rule denies it. Otherwise no rule allows it. */
  readonly isDenied?: boolean
  readonly route?: Route
  /** Policies are there to drop connections, so a drop alone is only a suspect. */
  readonly isHarmful: boolean
}

const [API, DNS, NODE, WORLD] = ['the API server', 'the cluster’s DNS', 'a node', 'outside the cluster']
const NO_POD = { namespace: '', labels: {} }
const MAX_LINES = 5

/** One problem for each pod and direction: from what Hubble has seen, and from the routes that the policies would not let through. */
export function blockedProblems(input: DiagnosisInput, routes: readonly Route[]): Problem[] {
  const groups = new Map<string, BlockedTraffic[]>()
  for (const one of [
    ...routes.flatMap((route) => blockedRoute(input, route)),
    ...input.drops.flatMap((drop) => dropped(input, drop)),
  ]) {
    const key = `${one.connection.direction} ${one.pod}`
    groups.set(key, [...(groups.get(key) ?? []), one])
  }
  return [...groups.values()].flatMap(toProblem)
}

const portNamesOf = (pod: Pod | undefined, port: number) =>
  pod && portsOf(pod).flatMap(({ containerPort, name }) => (containerPort === port ? name : []))

/** Hubble keeps only its last few thousand flows, and may be off. */
function blockedRoute(input: DiagnosisInput, route: Route): BlockedTraffic[] {
  const { service, port: servicePort, client } = route
  const pods = service ? podsOf(input, service).filter(({ ready, hostNetwork }) => ready && !hostNetwork) : []
  const [pod] = pods
  const port = pod && servicePort && targetOf(servicePort, pod)
  const peer = typeof client === 'string' ? NO_POD : client[0]
  if (!pod || !port || !peer || !isComplete(input, 'policies', 'namespaces')) return []
  // A pod's own node always reaches it.
  const isOwnNode = (server: string) => nodesOf(pods).every((node) => node === server)
  if (client === 'api' && input.nodes.every(({ isServer, name }) => !isServer || isOwnNode(name))) return []
  const connection: PodConnection = {
    direction: 'ingress',
    pod,
    peer,
    port,
    protocol: 'TCP',
    portNames: portNamesOf(pod, port),
  }
  if (evaluatePolicies(input, connection) !== 'denied') return []
  const from = typeof client === 'string' ? { api: API, world: WORLD }[client] : 'the ingress controller'
  return [
    {
      connection,
      pod: ownerOf(pod),
      peer: from,
      policies: isolating(input, pod, 'ingress'),
      route,
      isHarmful: true,
    },
  ]
}

const findPod = ({ pods }: DiagnosisInput, { namespace, pod: name }: Drop['from']) =>
  pods.find((pod) => pod.namespace === namespace && pod.replicas.some((one) => one.name === name))

function dropped(input: DiagnosisInput, drop: Drop): BlockedTraffic[] {
  const { direction, from, to, port, protocol, at, deniedBy } = drop
  const [pod, peer] = direction === 'ingress' ? [to, from] : [from, to]
  const found = findPod(input, pod)
  // A new pod has no identity for a moment. RKE2's own pods retry until its policies are complete.
  const isPassing = [...from.entities, ...to.entities].some((entity) => /^(init|unknown)$/.test(entity))
  const isInternal = pod.namespace === SYSTEM && (!peer.namespace || peer.namespace === SYSTEM)
  const createdAt = input.namespaces.find(({ name }) => name === pod.namespace)?.createdAt ?? Infinity
  // The check `policies` causes drops on purpose.
  const isOfTest = pod.namespace.startsWith('rke2-action-test-')
  if (isPassing || isInternal || isOfTest || at < createdAt) return []
  const connection: PodConnection = {
    direction,
    pod,
    peer,
    port,
    protocol,
    portNames: portNamesOf(findPod(input, to), port),
  }
  // The policies may have changed since, or Helm has deleted them together with the pod.
  const policies = deniedBy.length ? deniedBy : isolating(input, pod, direction)
  const isOver = !deniedBy.length && policies.length > 0 && evaluatePolicies(input, connection) === 'allowed'
  if (
    isOver ||
    (!policies.length && (found || input.pods.some(({ namespace }) => namespace === pod.namespace)))
  )
    return []
  const name = found ? ownerOf(found) : `the deleted pod ${pod.namespace}/${pod.pod}`
  const other = describePeer(input, peer, port)
  const isHarmful = suffers(input, findPod(input, from), other)
  return [{ connection, pod: name, peer: other, policies, isDenied: deniedBy.length > 0, isHarmful }]
}

/** Whether the client fails, and its log gives no other reason. Nobody means to keep a program from DNS. */
function suffers(input: DiagnosisInput, client: Pod | undefined, peer: string): boolean {
  if (!client) return false
  if (peer === DNS && client.ready) return true
  const errors = errorsIn(logsOf(input, client))
  return isHarmed(input, client) && (!errors.length || errors.slice(-2).some(isAboutNetwork))
}

function describePeer(input: DiagnosisInput, peer: Drop['from'], port: number): string {
  const pod = findPod(input, peer)
  if (peer.labels['k8s-app'] === 'kube-dns') return DNS
  if (pod) return isIngressController(pod) ? 'the ingress controller' : ownerOf(pod)
  if (peer.pod) return `the deleted pod ${peer.namespace}/${peer.pod}`
  if (!peer.entities.some((entity) => /^(host|remote-node|kube-apiserver)$/.test(entity)))
    return `${peer.ip}, ${WORLD}`
  return port === 6443 ? API : NODE
}

function toProblem(all: readonly BlockedTraffic[]): Problem[] {
  // Hubble sees the API server as a node.
  const isRouted = ({ connection }: BlockedTraffic, peer: string) =>
    all.some(
      ({ route, connection: other, peer: known }) =>
        route && other.port === connection.port && (peer === NODE ? known === API : peer.endsWith(known)),
    )
  const blocked = all.filter((one) => one.route || !isRouted(one, one.peer))
  const [first] = blocked
  if (!first) return []
  const policies = [...new Set(blocked.flatMap((one) => one.policies.map(titleOf)))]
  const way = first.connection.direction === 'ingress' ? `to ${first.pod}` : `from ${first.pod}`
  const lines = [...new Set(blocked.map(describeConnection))]
  return [
    {
      kind: blocked.some(({ route }) => route?.client === 'api') ? 'webhook' : 'blocked',
      standing: blocked.some(({ isHarmful }) => isHarmful)
        ? 'cause'
        : policies.length
          ? 'suspect'
          : 'earlier',
      about: blocked.flatMap((one) => one.policies),
      title: `${listNames(policies) || 'A network policy that no longer exists'} ${policies.length > 1 ? 'block' : policies.length ? 'blocks' : 'blocked'} connections ${way}`,
      details: [
        ...lines.slice(0, MAX_LINES),
        lines.length > MAX_LINES ? `and ${lines.length - MAX_LINES} more` : '',
        ...new Set(blocked.map(policyAdvice)),
      ],
    },
  ]
}

function describeConnection({
  connection: { direction, port, protocol },
  peer,
  route,
}: BlockedTraffic): string {
  const way =
    direction === 'ingress' ? `from ${peer} to ${protocol} ${port}` : `to ${peer} on ${protocol} ${port}`
  return route ? `Not allowed: ${way}, for ${route.from}` : `Hubble saw drops: ${way}`
}

function policyAdvice({ connection: { direction, port }, peer, policies, isDenied }: BlockedTraffic): string {
  if (policies.some(isOfRke2)) return OWN_NAMESPACE
  if (isDenied) return `Change its ${direction}Deny rule, which wins over all that allow.`
  if (peer === DNS) return 'Allow egress to UDP and TCP 53 in kube-system.'
  if (peer === API || peer === NODE)
    return `In Cilium an ipBlock matches no node, not even 0.0.0.0/0. Allow port ${port} without ${direction === 'ingress' ? 'from' : 'to'}, or use an ipBlock and set ${settingOf('cilium-values', '{ policyCIDRMatchMode: nodes }')}.`
  return `Add an ${direction} rule for this. Policies name the container’s port, not the Service’s.${peer === 'the ingress controller' ? ' The ingress controller runs in kube-system.' : ''}`
}
