import { groupBy } from '../../../../runtime/group-by.ts'
import { firstLines, groupRemarks } from '../../../../runtime/name-ranges.ts'
import { PATH_NAMES } from '../../report/paths.ts'
import type { Finding } from '../../report/report.ts'
import { answers } from '../probes/query-nodes.ts'
import type { TestPods } from '../test-pods/test-pods.ts'
import { hostEvidence, toRoutes } from './diagnose-hosts.ts'
import { describeTarget, healthPathOf, isFailed, type Observation, type Observed } from './observation.ts'

/** The evidence, figures and tables of the report. They show what was observed, whether or not it is excused. */
export function reportFields(
  observed: Observed,
  roots: readonly Observation[],
): Pick<Finding, 'evidence' | 'figures' | 'unreached' | 'paths'> {
  const { observations, hosts, tried } = observed
  const health = observations.filter(healthPathOf)
  const unhealthy = health.filter(({ outcome }) => outcome === 'failed' || outcome === 'degraded')
  const requests = observations.flatMap((one) =>
    one.request && isFailed(one) ? { name: one.from, what: describeTarget(one) } : [],
  )
  const slowest = answers(haveHostsPassed(observed) ? hosts : [])
    .toSorted((a, b) => b.answer.slowestMs - a.answer.slowestMs)
    .slice(0, 1)
  const cut = roots.filter((one) => healthPathOf(one) || one.path === 'pod' || one.path === 'full-size')
  return {
    evidence: [
      ...slowest.map(
        ({ node, answer }) => `slowest: ${node.name} → ${answer.slowestTo} in ${answer.slowestMs} ms`,
      ),
      ...hostEvidence(toRoutes(unhealthy), observed),
      ...firstLines(groupRemarks(requests).map(({ names, what }) => `${names} → ${what}`)),
    ],
    figures: slowest.map(({ answer }) => ({ name: 'slowest pair', value: answer.slowestMs, unit: 'ms' })),
    ...((tried || cut.length || slowest.length) && {
      // A report of a thousand nodes can't list a million pairs.
      unreached: toRoutes(cut).map((route) =>
        hosts.length > 50 ? { ...route, to: route.to.slice(0, 5) } : route,
      ),
    }),
    ...(tried && { paths: pathTable(observations, tried.pods) }),
  }
}

export const haveHostsPassed = ({ hosts, observations }: Observed): boolean =>
  hosts.length > 1 && observations.every((one) => !healthPathOf(one) || one.outcome === 'passed')

/** The worst result of each path from each node. Nodes with the same results share a row. */
function pathTable(observations: readonly Observation[], { running, missing }: TestPods): Finding['paths'] {
  const seen = new Set(observations.map(({ from, path, outcome }) => `${from} ${path} ${outcome}`))
  function resultsOf(name: string) {
    const paths = groupBy(PATH_NAMES, (path) =>
      ['failed', 'denied', 'passed'].find((outcome) => seen.has(`${name} ${path} ${outcome}`)),
    )
    return {
      passed: paths.get('passed') ?? [],
      failed: paths.get('failed') ?? [],
      denied: paths.get('denied') ?? [],
    }
  }
  const names = [...running.map(({ node }) => node.name), ...missing.flatMap(({ nodes }) => nodes)]
  return [...groupBy(names, (name) => JSON.stringify(resultsOf(name))).values()].map((nodes) => ({
    nodes,
    ...resultsOf(nodes[0]),
  }))
}
