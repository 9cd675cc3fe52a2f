import { isFailed, isUnanswered, type Observation, type Observed, pairKey } from './observation.ts'

/**
 * The failures that are not known to follow from another one. Excusing a cause also excuses its consequences,
 * so each rule in `FOLLOWS` needs evidence about both requests: a likely cause is not enough.
 */
export function rootFailures({ observations, tried }: Observed): Observation[] {
  const failed = observations.filter(isFailed)
  const seen = { ...indexFailures(failed), tried }
  return failed.filter((one) => !FOLLOWS[one.path]?.(one, seen))
}

function indexFailures(failed: readonly Observation[]) {
  const requests = new Set(
    failed.map(({ path, from, to, request }) => `${path} ${from} ${to} ${request?.protocol}`),
  )
  const links = new Set(
    failed.flatMap((one) => [`${one.path} ${pairKey(one)}`, `${one.path} ${pairKey(one)} ${one.why}`]),
  )
  /** Whether one of these paths loses packets between the two nodes, or fails there in the same words. */
  const crosses = (paths: readonly Observation['path'][], one: Observation, to = one.to) =>
    paths.some((path) =>
      links.has(`${path} ${pairKey({ from: one.from, to })}${isUnanswered(one) ? '' : ` ${one.why}`}`),
    )
  return {
    crosses,
    isCut: (one: Observation, to = one.to) => crosses(['pod', 'health-pod'], one, to),
    /** Whether the same source has failed on another path too, in the same protocol. */
    alsoFails: (path: Observation['path'], { from, request }: Observation, to = '') =>
      requests.has(`${path} ${from} ${to} ${request?.protocol}`),
    withoutService: new Set(
      failed.flatMap(({ path, from, request }) =>
        path === 'service' && request?.protocol === 'TCP' && request.isTotal ? from : [],
      ),
    ),
    unreachedExtensions: new Set(
      failed.flatMap(({ path, request }) => (path === 'extension' && request?.address ? request.name : [])),
    ),
  }
}

type Seen = ReturnType<typeof indexFailures> & Pick<Observed, 'tried'>
type RootFailureRule = (one: Observation, seen: Seen) => boolean

/** Whether bad backends explain the failure of a Service. If every connection fails, every backend must be bad. */
const byBackends = (
  { request }: Observation,
  isBad: (node: string) => boolean,
  nodes: readonly string[] = [],
) => nodes.some(isBad) && (!request?.isTotal || nodes.every(isBad))

const nodesOf = (service: 'api' | 'dns', { tried }: Seen) =>
  tried?.targets[service].endpoints.map(({ node }) => node)

const isCut: RootFailureRule = (one, seen) => seen.isCut(one)

const hasCutBackend: RootFailureRule = (one, seen) =>
  byBackends(one, (node) => seen.isCut(one, node), seen.tried?.pods.service?.backends)

const isBadReplica = (one: Observation, seen: Seen, node: string) =>
  seen.alsoFails('dns-pod', one, node) || seen.isCut(one, node)

/** For each path: whether a failure on it follows from another failure. */
const FOLLOWS: Partial<Record<Observation['path'], RootFailureRule>> = {
  pod: (one, seen) => seen.crosses(['health-pod'], one),
  'full-size': isCut,
  'dns-pod': isCut,
  'from-api': isCut,
  service: hasCutBackend,
  'node-port': (one, seen) =>
    hasCutBackend(one, seen) ||
    seen.withoutService.has(one.from) ||
    (!one.request?.isTotal && seen.alsoFails('service', one)),
  'api-service': (one, seen) =>
    byBackends(one, (node) => seen.alsoFails('api', one, node), nodesOf('api', seen)),
  dns(one, seen) {
    const { dns, hasDnsCache = false } = seen.tried?.targets ?? {}
    const leadsToReplicas = hasDnsCache || one.request?.address === dns?.address
    return leadsToReplicas && byBackends(one, (node) => isBadReplica(one, seen, node), nodesOf('dns', seen))
  },
  'outside-name': (one, seen) =>
    one.to
      ? isBadReplica(one, seen, one.to)
      : seen.alsoFails('dns', one) ||
        byBackends(one, (node) => seen.alsoFails('outside-name', one, node), nodesOf('dns', seen)),
  extension(one, seen) {
    const { kind, name, address, error = '', nodes = [] } = one.request?.extension ?? {}
    // An API server that can't reach an aggregated API marks it as unavailable for all others.
    const isUnavailable = kind === 'api' && error.includes('unavailable')
    if (isUnavailable && !address && seen.unreachedExtensions.has(name)) return true
    const request = isUnavailable ? one : { ...one, why: error }
    return [one.to, ...nodes].some((node) => seen.crosses(['pod', 'health-pod', 'full-size'], request, node))
  },
}
