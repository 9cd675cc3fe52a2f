import { compact } from '../../../../runtime/compact.ts'
import { distinct } from '../../../../runtime/distinct.ts'
import { formatNames } from '../../../../runtime/name-ranges.ts'
import { describePath, type PathKind } from '../../report/paths.ts'
import { POD_REMEDIES } from '../pods.ts'
import { answers, missingAnswers } from '../probes/query-nodes.ts'
import { describeMissing, type TestPods } from '../test-pods/test-pods.ts'
import { isHarmless } from '../test-pods/test-pods-script.ts'
import type { Observation } from './observation.ts'
import { type Extension, type PathProbe, POD_PEERS } from './path-scripts.ts'
import type { TriedPaths } from './try-paths.ts'

export const ALLOW_TESTS =
  'Exempt pods and namespaces with the label app.kubernetes.io/managed-by=rke2-action from that rule.'

const WITHOUT_CONTAINER = `A sandboxed runtime or a mutating rule can hide that container. ${ALLOW_TESTS}`

/** What pods and API servers have tried, and what has kept them from trying. */
export function observePaths(tried: TriedPaths): Observation[] {
  const counts = countTargets(tried)
  return [
    ...answers(tried.results).flatMap(({ node, answer }) => observeRequests(node.name, answer, counts)),
    ...observeService(tried),
    ...observePods(tried.pods),
    ...observeProbes(tried),
    ...observeDnsReplicas(tried),
  ]
}

const NOWHERE = { from: '', to: '' }

export const untried = (
  path: Observation['path'],
  why: string,
  more: Pick<Observation, 'wayOut' | 'isEssential'> = {},
): Observation => ({ ...NOWHERE, path, outcome: 'untried', why, ...more })

/** How many addresses each source tries, as in probe-from-pod.py. Paths with unrelated targets are left out. */
function countTargets({ pods: { running }, targets }: TriedPaths): Partial<Record<PathKind, number>> {
  const peers = Math.min(running.length - 1, POD_PEERS)
  const replicas = Math.min(targets.dns.endpoints.length, POD_PEERS)
  return {
    ...{ pod: peers, 'full-size': peers, kubelet: running.length, 'from-api': running.length },
    ...{ api: targets.api.endpoints.length, 'dns-pod': replicas, 'outside-name': replicas + 1 },
    ...{ node: Math.min(running.length, 3), 'node-port': Math.min(running.length, 2) },
    ...{ service: 1, 'api-service': 1, dns: 1, 'from-node': 1 },
  }
}

function observeRequests(
  from: string,
  { tried, failed, extensions = [], isCutShort }: PathProbe,
  counts: ReturnType<typeof countTargets>,
): Observation[] {
  const hasPassed = (path: PathKind) =>
    new Set(failed.flatMap((one) => (one.path === path ? `${one.to} ${one.address}` : []))).size <
    (counts[path] || Number.POSITIVE_INFINITY)
  const cutShort = {
    from,
    to: '',
    path: 'probe',
    outcome: 'failed',
    why: 'too many paths have failed to try the rest',
    unnamed: 1,
  } as const
  return [
    ...tried
      .filter(hasPassed)
      .map((path): Observation => ({ from, to: '', path, outcome: 'passed', why: '' })),
    ...failed.map(
      (one): Observation => ({
        from,
        to: one.to,
        path: one.path,
        outcome: 'failed',
        why: one.why,
        request: { ...one, from },
      }),
    ),
    ...extensions.flatMap((one) => observeExtension(from, one)),
    ...(isCutShort ? [cutShort] : []),
  ]
}

/**
 * The observation of a webhook or an aggregated API, if any. It can fail only if the API server's own request
 * failed. The script's `finding` explains such a failure, and is otherwise a warning.
 */
function observeExtension(from: string, extension: Extension): Observation[] {
  const { kind, name, service, error, finding, pods, to, address, port } = extension
  // Applications run without an aggregated API or RKE2's ingress controller, whose pods may wait for a later step.
  const isOptional = !error || kind === 'api' || service.startsWith('kube-system/rke2-')
  if (isOptional && pods === 'starting') return []
  const isWaiting = pods === 'unready' || (pods === 'none' && service.startsWith('kube-system/rke2-ingress-'))
  const outcome = !error || (isOptional && isWaiting) ? 'degraded' : 'failed'
  const seen = { from, to, path: 'extension', why: compact([finding, error]).join('; ') } as const
  return [
    {
      ...seen,
      outcome,
      request: { ...seen, name, address, port, protocol: 'TCP', extension },
    },
  ]
}

function observePods({ running, missing }: TestPods): Observation[] {
  const base = { to: '', path: 'test-pod' } as const
  // Even a healthy cluster has full nodes. The check can do without them, as long as two other nodes run test pods.
  const prevented = (group: TestPods['missing'][number]) =>
    group.state === 'full' && running.length > 1
      ? {}
      : { wayOut: POD_REMEDIES[group.state], isEssential: true }
  return [
    ...running.map(({ node }): Observation => ({ ...base, from: node.name, outcome: 'passed', why: '' })),
    ...missing.flatMap((group): Observation[] =>
      isHarmless(group.state)
        ? [untried('test-pod', describeMissing(group), prevented(group))]
        : group.nodes.map((from) => ({
            ...base,
            from,
            outcome: 'failed',
            why: describeMissing({ ...group, nodes: [from] }),
          })),
    ),
  ]
}

function observeService({ pods: { service, running }, targets, isSimulated }: TriedPaths): Observation[] {
  if (service?.isBroken)
    return [
      {
        ...NOWHERE,
        path: 'test-service',
        outcome: 'failed',
        why: `the API can’t create a Service: ${service.why}`,
      },
    ]
  if (isSimulated || !service || !running.length) return []
  const prevented = (path: PathKind, why: string) =>
    untried(path, `${describePath(path)}: ${why}`, {
      wayOut: ALLOW_TESTS,
      isEssential: path === 'service' && !service.address,
    })
  return compact([
    service.why && prevented(service.address ? 'node-port' : 'service', service.why),
    !service.backends.length && prevented('service', 'none of its pods runs'),
    targets.nodePortAddresses &&
      prevented('node-port', `Cilium serves them only on ${targets.nodePortAddresses}`),
  ])
}

const observeProbes = ({ results, withoutContainer, isSimulated }: TriedPaths): Observation[] => [
  ...missingAnswers(results).map(
    ({ name, what }): Observation => ({ from: name, to: '', path: 'probe', outcome: 'failed', why: what }),
  ),
  ...(withoutContainer.length
    ? [
        untried(
          'probe',
          `DNS and the API from ${formatNames(withoutContainer)}, where no pause container was found`,
          // Without any container, only the paths between pods were tried.
          isSimulated ? { wayOut: WITHOUT_CONTAINER, isEssential: true } : {},
        ),
      ]
    : []),
]

function observeDnsReplicas({ pods, targets }: TriedPaths): Observation[] {
  const [node, another] = distinct(targets.dns.endpoints.map((one) => one.node))
  if (!node || another || pods.running.length + pods.missing.length < 2) return []
  const why = `DNS runs only on ${node}, so no pod can resolve names if that node fails`
  return [{ ...NOWHERE, path: 'dns-replicas', outcome: 'degraded', why }]
}
