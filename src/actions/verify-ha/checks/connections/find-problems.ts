import { compact } from '../../../../runtime/compact.ts'
import { distinct } from '../../../../runtime/distinct.ts'
import { groupLines, shorten } from '../../../../runtime/name-ranges.ts'
import { evaluatePods } from '../pods.ts'
import { type CheckProblem, fail, warn } from '../verdict/check.ts'
import { describeEnds, diagnoseHosts } from './diagnose-hosts.ts'
import { diagnosePaths } from './diagnose-paths.ts'
import { healthPathOf, type Observation, type Observed, targetOf } from './observation.ts'
import { firewalls } from './pod-network.ts'

type Diagnose = (some: readonly Observation[], observed: Observed) => CheckProblem | undefined
type Diagnoses = Partial<Record<Observation['path'], Diagnose>>

const diagnoseBy = (diagnoses: Diagnoses, all: readonly Observation[], observed: Observed): CheckProblem[] =>
  Object.entries(diagnoses).flatMap(([path, diagnose]) => {
    const some = all.filter((one) => one.path === path)
    return (some.length ? diagnose(some, observed) : undefined) ?? []
  })

/** Puts failed observations into words: one problem for each kind of failure, so never none if something failed. */
export function diagnoseFailures(failed: readonly Observation[], observed: Observed): CheckProblem[] {
  const ofHosts = failed.filter(healthPathOf)
  const hosts = ofHosts.length ? diagnoseHosts(ofHosts, observed) : undefined
  // Nothing works for a node that is cut off.
  const cutOff = new Set(hosts?.cause === 'network' ? hosts.breaks : [])
  const rest = failed.filter(({ from, to }) => !cutOff.has(from) && !cutOff.has(to))
  const requests = rest.flatMap(({ request }) => request ?? [])
  return compact([
    hosts,
    ...(observed.tried ? diagnosePaths(requests, observed.tried) : []),
    ...diagnoseBy(SETUP, rest, observed),
  ])
}

/** The same for degraded observations. */
export const diagnoseWarnings = (degraded: readonly Observation[], observed: Observed): CheckProblem[] =>
  diagnoseBy(WARNINGS, degraded, observed)

const reasonsOf = (some: readonly Observation[]) => shorten(distinct(some.map(({ why }) => why)))

const SETUP: Diagnoses = {
  check: (_some, { error }) => error,
  'test-pod'(some, { tried }) {
    const names = new Set(some.map(({ from }) => from))
    const missing = (tried?.pods.missing ?? [])
      .map((group) => ({ ...group, nodes: group.nodes.filter((name) => names.has(name)) }))
      .filter(({ nodes }) => nodes.length)
    const pods = evaluatePods({ running: [], missing })
    return pods.status === 'fail'
      ? fail(pods.code, pods.detail, pods.remedy, { on: pods.on ?? [], undecided: true })
      : undefined
  },
  'test-service': (some) =>
    fail(
      'service-not-created',
      reasonsOf(some),
      'Repair the webhook that the error names, or free addresses in the Service range.',
    ),
  probe: (some) =>
    fail(
      'no-answer',
      `the paths could not be tried on ${shorten(groupLines(some.map(({ from, why }) => ({ name: from, what: why }))), 2)}`,
      'If that node responds, check the CNI plugins in its /etc/cni/net.d, which set up a pod’s network. Otherwise bring it back.',
      { on: some.map(({ from }) => from), undecided: true },
    ),
}

const WARNINGS: Diagnoses = {
  'dns-replicas': (some) =>
    warn(
      'dns-on-one-node',
      reasonsOf(some),
      'Run CoreDNS on two nodes or more. kubectl -n kube-system describe pods -l k8s-app=kube-dns shows why a replica is missing.',
      // In a new cluster, the autoscaler adds the second replica.
      { reducesAvailability: true, temporary: true },
    ),
  extension: (some) =>
    warn(
      'extension-down',
      shorten(distinct(some.map((one) => `${targetOf(one)} is not fully available: ${one.why}`))),
      'Repair its Service and pods. Until then, requests that need a webhook may fail, and without an APIService no namespace can be deleted.',
    ),
  'health-host'(some) {
    const { from, to } = describeEnds(some)
    return warn(
      'health-port-closed',
      `pods connect, but Cilium’s health checks from ${from} don’t reach TCP 4240 on ${to}`,
      `Applications don’t need that port. For Cilium’s status, open it between all nodes in ${firewalls()}.`,
      // A new agent is Ready some seconds before it listens there (cilium/cilium, runServer in pkg/health).
      some.some(({ why }) => why === 'connection refused') ? { temporary: true } : {},
    )
  },
  'health-pod': (some) =>
    warn(
      'health-endpoint-down',
      `Cilium’s health endpoint on ${describeEnds(some).to} does not respond, although new pods there do`,
      'Applications don’t need it. Check that older pods on that node are reachable, and read the log of its Cilium agent.',
      { temporary: true },
    ),
}
