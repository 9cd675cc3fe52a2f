import { isTerminatedTarget, type TargetHealth } from '../../../decisions/balancer/target-health.ts'
import { SYSTEM_SECONDS } from '../../../decisions/failures/components.ts'
import { TARGETS_HEALTHY_SECONDS } from '../../../decisions/failures/expected-time.ts'
import type { ClusterNode } from '../../../decisions/state/nodes.ts'
import { compact } from '../../../runtime/compact.ts'
import { distinct } from '../../../runtime/distinct.ts'
import { formatNames } from '../../../runtime/name-ranges.ts'
import { pluralize } from '../../../runtime/pluralize.ts'
import { INGRESS_PORTS } from '../../../settings/values/exposed-ports.ts'
import type { ServedPort } from './probes/served-ports-script.ts'
import { type Check, fail, notApplicable, pass, skip, type Verdict, warn } from './verdict/check.ts'
import { joinProblems } from './verdict/join-problems.ts'

export const ingress: Check = {
  name: 'ingress',
  claim: 'Each exposed port that has an ingress controller, or a Service with a ready pod, responds.',
  settles: true,
  needsBalancer: true,
  repairable: true,
  async run(facts) {
    const [state, { servers, agents }] = await Promise.all([facts.balancer(), facts.nodes()])
    if (!state?.exposed?.length) return skip('no ports are exposed')
    const nodes = [...servers, ...agents]
    const targets = state.exposed.filter((target) => !isTerminatedTarget(target, nodes))
    const silent = findSilent(targets)
    const others = silent.filter((port) => !INGRESS_PORTS.includes(port))
    // The simulated RKE2 has an ingress controller, but runs no containers of the user's.
    const mayBeServed = others.length > 0 && !facts.context.standIns?.().includes('RKE2')
    const [hasController, served] = await Promise.all([
      others.length < silent.length && facts.clusterAtOnce().then((cluster) => cluster.ingress !== false),
      mayBeServed ? facts.servedPorts(others) : [],
    ])
    return evaluateIngress(targets, nodes, { hasController, served })
  },
}

/** What is installed behind the silent ports, and so should respond there. */
interface Backends {
  readonly hasController: boolean
  readonly served: readonly ServedPort[]
}

const portsOf = (targets: readonly TargetHealth[]) => distinct(targets.map(({ port }) => port))

const findSilent = (targets: readonly TargetHealth[]) =>
  portsOf(targets).filter((port) => !targets.some((one) => one.port === port && one.state === 'healthy'))

/** A silent port fails if something should answer there. Otherwise a later step may install that, so it is only a caveat. */
export function evaluateIngress(
  targets: readonly TargetHealth[],
  nodes: readonly ClusterNode[],
  backends: Backends = { hasController: false, served: [] },
): Verdict {
  const silent = findSilent(targets)
  const unused = silent.filter(
    (port) => !INGRESS_PORTS.includes(port) && !backends.served.some((one) => one.port === port),
  )
  const untested = unused.map((port) => `${port}: no ready Service yet`)
  const used = portsOf(targets).filter((port) => !unused.includes(port))
  if (!used.length) return notApplicable(untested.join(', '))
  const evidence = [...used.map((port) => describePort(targets, port)), ...untested]
  const verdict =
    findDead(targets, nodes, backends) ??
    withoutController(silent) ??
    someDown(targets, nodes) ??
    pass(evidence.join(', '))
  return { ...verdict, evidence, untested }
}

function describePort(targets: readonly TargetHealth[], port: number): string {
  const all = targets.filter((target) => target.port === port)
  const healthy = all.filter(({ state }) => state === 'healthy')
  return `${port}: ${healthy.length} of ${pluralize(all.length, 'node')} ${all.length === 1 ? 'responds' : 'respond'}`
}

const [, LONGEST_REGISTRATION] = TARGETS_HEALTHY_SECONDS

function findDead(
  targets: readonly TargetHealth[],
  nodes: readonly ClusterNode[],
  { hasController, served }: Backends,
): Verdict | undefined {
  const ofController = findSilent(targets).filter((port) => hasController && INGRESS_PORTS.includes(port))
  // A new controller has to start, and then to pass the load balancer's health checks.
  const options = {
    settlesWithin: targets.some(({ state }) => state === 'initial') ? LONGEST_REGISTRATION : SYSTEM_SECONDS,
    on: namesOf(targets, nodes),
  }
  return joinProblems(
    compact([
      ofController.length > 0 &&
        fail(
          'ingress-down',
          `no node responds on ${ofController.join(' and ')}`,
          `Check the ingress controller: kubectl -n kube-system get pods -o wide | grep -E "traefik|ingress-nginx". It runs on nodes without taints. ${OWN_CONTROLLER}`,
          options,
        ),
      ...served.map(({ port, service }) =>
        fail(
          'port-down',
          `no node responds on ${port}, although the Service ${service} has a ready pod`,
          'Check the Service’s targetPort, that its pod listens on all addresses, and that network policies admit clients from outside the cluster.',
          options,
        ),
      ),
    ]),
  )
}

const OWN_CONTROLLER = 'Your own controller must use hostPort 80 and 443.'

function withoutController(silent: readonly number[]): Verdict | undefined {
  const ports = silent.filter((port) => INGRESS_PORTS.includes(port))
  if (!ports.length) return undefined
  return warn(
    'no-controller',
    `no node responds on ${ports.join(' and ')}, because no ingress controller runs yet`,
    `This is expected if a later step installs one. ${OWN_CONTROLLER}`,
  )
}

function namesOf(targets: readonly TargetHealth[], nodes: readonly ClusterNode[]): string[] {
  const ids = new Set(targets.map(({ instanceId }) => instanceId))
  return nodes.flatMap(({ name, instanceId }) => (ids.has(instanceId) ? name : []))
}

/** Warns of nodes whose ingress ports don't respond. The load balancer avoids them, which hides the fault. */
function someDown(targets: readonly TargetHealth[], nodes: readonly ClusterNode[]): Verdict | undefined {
  const down = targets.filter(({ port, state }) => state === 'unhealthy' && INGRESS_PORTS.includes(port))
  const on = namesOf(down, nodes)
  if (!on.length) return undefined
  return warn(
    'ingress-degraded',
    `no ingress controller responds on port ${portsOf(down).join(' and ')} of ${formatNames(on)}`,
    'Restart the controller’s pod on that node, and check the node’s firewall. If your controller runs only on some nodes, this warning is expected.',
    // In a new cluster, the nodes pass the health checks one after the other.
    { on, temporary: true },
  )
}
