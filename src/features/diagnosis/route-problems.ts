import { advice } from '../../runtime/advice.ts'
import { listNames } from '../../runtime/name-ranges.ts'
import { suggestService } from './logged-addresses.ts'
import {
  isActive,
  nodesOf,
  ownerOf,
  pathOf,
  podsOf,
  portsOf,
  SYSTEM,
  selects,
  servicesUsedBy,
  targetOf,
} from './look-up.ts'
import { chooseClass } from './object-problems.ts'
import type { DiagnosisInput, Problem } from './problem.ts'
import { hasFailingClient, isInUse, type Route } from './routes.ts'
import { isComplete, type Pod, type Service, type ServicePort } from './snapshot.ts'

/** Follows each Ingress, webhook and Service to a ready pod, and names where the way ends. Pods that are not ready have their own problems. */
export function routeProblems(input: DiagnosisInput, routes: readonly Route[]): Problem[] {
  return [
    ...classProblems(input),
    ...(isComplete(input, 'services') ? routes.flatMap((route) => missingBackend(input, route)) : []),
    ...input.services.flatMap((service): Problem | [] => {
      const own = routes.filter((route) => route.service === service)
      const problem = explainService(input, service, own, isInUse(input, routes, service))
      if (!problem) return []
      const isIdle =
        problem.mayBeMeant &&
        !own.length &&
        !input.pods.some((pod) => servicesUsedBy(input, pod).includes(service))
      const users = own.length ? `It is the target of ${listNames(own.map(({ from }) => from))}.` : ''
      return {
        kind: own.some(({ client }) => client === 'api') ? 'webhook' : isIdle ? 'minor' : 'route',
        standing: problem.mayBeMeant ? 'suspect' : 'cause',
        about: [{ ...service, kind: 'Service' }],
        title: `Service ${pathOf(service)} ${problem.what}`,
        details: [...problem.details, users],
      }
    }),
  ]
}

// RKE2's controllers also serve an Ingress that names no class.
const classProblems = (input: DiagnosisInput): Problem[] =>
  input.ingresses
    .filter(({ className }) =>
      className ? !input.ingressClasses.includes(className) : !input.ingressClasses.length,
    )
    .filter(() => isComplete(input, 'ingressClasses'))
    .map((ingress) => ({
      kind: 'route',
      standing: 'cause',
      about: [{ ...ingress, kind: 'Ingress' }],
      title: `Ingress ${pathOf(ingress)} has no controller (no IngressClass ${ingress.className || 'exists'})`,
      details: [chooseClass('spec.ingressClassName', input.ingressClasses, 'an ingress controller')],
    }))

function missingBackend(
  input: DiagnosisInput,
  { from, client, namespace, name, wantedPort, service, port }: Route,
): Problem[] {
  if (port || service?.type === 'ExternalName') return []
  const about = [{ kind: 'Service', namespace, name }]
  const rank = { kind: client === 'api' ? 'webhook' : 'route', standing: 'cause', about } as const
  const path = `the Service ${namespace}/${name}`
  if (!service) {
    const next =
      client === 'api' ? 'Correct the name. If an uninstalled chart has left it behind, delete it.' : ''
    return [
      {
        ...rank,
        title: `${from} leads to ${path}, which does not exist`,
        details: [suggestService(input, { namespace, name }), next],
      },
    ]
  }
  const ports = service.ports.map((one) => `${one.port}${one.name ? ` (${one.name})` : ''}`)
  return [
    {
      ...rank,
      title: `${from} leads to port ${wantedPort} of ${path}, which has no such port`,
      details: [`Use a port of the Service, not of the container: ${listNames(ports)}.`],
    },
  ]
}

interface RouteProblem {
  readonly what: string
  readonly details: readonly string[]
  /** Charts have many Services and ports for parts that are turned off. */
  readonly mayBeMeant?: boolean
}

function explainService(
  input: DiagnosisInput,
  service: Service,
  routes: readonly Route[],
  isUsed: boolean,
): RouteProblem | undefined {
  if (!Object.keys(service.selector).length || service.type === 'ExternalName') return undefined
  if (service.namespace === SYSTEM && !isUsed) return undefined
  const pods = podsOf(input, service)
  if (!pods.length) return withoutPods(input, service, isUsed)
  const ready = pods.filter((pod) => pod.ready)
  const [first] = ready
  if (!first) return undefined
  const faults = new Map(
    service.ports.map((port) => [port, explainPort(input, port, ready, hasFailingClient(input, service))]),
  )
  const routed = routes.map(({ port }) => port && faults.get(port)).find(Boolean)
  // A pod that answers on another port has only a part turned off.
  const isSilent = !input.connections.some(
    ({ ip, result }) => result === 'open' && ip === first.replicas[0]?.ip,
  )
  const isDead = [...faults.values()].every(Boolean) && (isUsed || isSilent)
  const fault = [...faults.values()].find(Boolean)
  return (
    routed ??
    (isDead ? fault : undefined) ??
    missesEntry(input, service, ready) ??
    selectsStrangers(service, ready) ??
    (fault && { ...fault, mayBeMeant: true })
  )
}

/** Requests, and kubectl port-forward, go to any pod that the selector matches. A canary does that on purpose. */
function selectsStrangers({ ports, selector }: Service, pods: readonly Pod[]): RouteProblem | undefined {
  const owners = new Set(pods.map(ownerOf))
  if (owners.size < 2) return undefined
  const lacking = ports.flatMap((port) =>
    pods
      .filter((pod) => !portsOf(pod).some(({ containerPort }) => containerPort === targetOf(port, pod)))
      .map((pod) => `${ownerOf(pod)} declares no port ${port.targetPort}.`),
  )
  return {
    what: `selects pods of several owners: ${listNames([...owners])}`,
    details: [
      ...new Set(lacking),
      `If only one is meant, add a label to its selector ${formatLabels(selector)}.`,
    ],
    mayBeMeant: true,
  }
}

const formatLabels = (labels: Readonly<Record<string, string>>) =>
  Object.entries(labels)
    .filter(([key]) => !/(-hash|-generation)$|^topology\.kubernetes\.io/.test(key))
    .map((pair) => pair.join('='))
    .join(', ') || 'none'

function withoutPods(input: DiagnosisInput, service: Service, isUsed: boolean): RouteProblem | undefined {
  if (!isComplete(input, 'pods', 'owners', 'services')) return undefined
  const owner = input.owners.find((one) => selects(service, one))
  // An owner that wants pods and has none has its own problem.
  if (owner)
    return !owner.wanted
      ? {
          what: `has no pods, because ${owner.kind} ${pathOf(owner)} has 0 replicas`,
          details: [],
          mayBeMeant: !isUsed,
        }
      : undefined
  const neighbors = input.pods.filter((pod) => pod.namespace === service.namespace && isActive(pod))
  const unselected = neighbors.filter(
    (pod) => portsOf(pod).length && !input.services.some((one) => selects(one, pod)),
  )
  const candidates = (unselected.length ? unselected : neighbors).slice(0, 3)
  // The pod's port shows that the Service was written for it.
  const hasTarget = unselected.some((pod) =>
    service.ports.some((port) =>
      portsOf(pod).some(({ containerPort }) => containerPort === targetOf(port, pod)),
    ),
  )
  return {
    mayBeMeant: !isUsed && !hasTarget,
    what: `selects no pod: its selector is ${formatLabels(service.selector)}`,
    details: [
      ...new Set(
        candidates.map((pod) => `The pods of ${ownerOf(pod)} have the labels ${formatLabels(pod.labels)}.`),
      ),
      candidates.length ? 'Change spec.selector to match.' : `There is no pod in ${service.namespace}.`,
    ],
  }
}

function explainPort(
  { connections }: DiagnosisInput,
  port: ServicePort,
  pods: readonly Pod[],
  isFailing: boolean,
): RouteProblem | undefined {
  const pod = pods.find((one) => targetOf(port, one) !== undefined)
  const declared = pods.flatMap(portsOf)
  const names = listNames(
    declared.map(({ containerPort, name }) => `${containerPort}${name ? ` (${name})` : ''}`),
  )
  const choose = `Set targetPort to the port on which the program listens.${names && ` Its pods declare ${names}.`}`
  if (!pod)
    return { what: `leads to a port named ${port.targetPort}, which its pods don’t have`, details: [choose] }
  const target = targetOf(port, pod)
  const tried = connections.find(({ ip, port: number }) => ip === pod.replicas[0]?.ip && number === target)
  const isDeclared = declared.some(({ containerPort }) => containerPort === target)
  // Nobody could try a pod that has been deleted.
  if (!tried && declared.length && !isDeclared)
    return {
      what: `leads to port ${target}, which ${ownerOf(pod)} does not declare`,
      details: [choose],
      mayBeMeant: !isFailing,
    }
  if (isDeclared && !declared.some((own) => own.containerPort === target && own.protocol === port.protocol))
    return {
      what: `leads to ${port.protocol} ${target}, which ${ownerOf(pod)} declares with another protocol`,
      details: [],
      mayBeMeant: true,
    }
  if (port.protocol !== 'TCP' || tried?.result !== 'refused') return undefined
  const listen = `Make the program listen on 0.0.0.0:${target}: 127.0.0.1 can’t be reached from outside the pod. If it is still starting, give it a readinessProbe.`
  return {
    what: `leads to port ${target} of ${ownerOf(pod)}, which refuses connections`,
    details: isDeclared ? [listen] : [choose, names ? '' : listen],
  }
}

function missesEntry(
  { entryNode, exposed }: DiagnosisInput,
  service: Service,
  ready: readonly Pod[],
): RouteProblem | undefined {
  const ofPort = exposed.find(({ port }) => service.ports.some(({ nodePort }) => nodePort === port))?.nodes
  const entries = ofPort ?? (entryNode && service.addresses.length ? [entryNode] : [])
  const nodes = nodesOf(ready)
  if (!service.isLocal || !entries.length || entries.some((node) => nodes.includes(node))) return undefined
  return {
    what: `has externalTrafficPolicy: Local, and no pod on ${listNames(entries)}`,
    details: [
      `Requests from ${advice({ aws: 'the load balancer', local: 'the runner' })} arrive there, but its pods run on ${listNames(nodes)}.`,
      'Set externalTrafficPolicy: Cluster, or run a pod on each agent.',
    ],
  }
}
