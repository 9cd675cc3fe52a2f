import {
  healthPathOf,
  isFailed,
  type Observation,
  targetOf,
} from '../../actions/verify-ha/checks/connections/observation.ts'
import { POD_PEERS } from '../../actions/verify-ha/checks/connections/path-scripts.ts'
import { HOST_PEERS } from '../../actions/verify-ha/checks/probes/node-script.ts'
import { groupBy } from '../../runtime/group-by.ts'

// Each round has a new test Service.
const targetIn = (one: Observation) => (one.path === 'service' ? '' : targetOf(one))

const kindOf = ({ path, request }: Observation) => `${path} ${request?.protocol}`

/** How many nodes try the same target, at most. */
function mostSources(one: Observation): number {
  if (healthPathOf(one)) return HOST_PEERS
  return one.path === 'pod' || one.path === 'full-size' ? POD_PEERS : Number.POSITIVE_INFINITY
}

/**
 * A change adds nodes, and gives others new neighbours. So besides the very same request, a failure is old if on that path
 * its source reached no target before, or no source reached its target.
 * @returns whether a later failure was there in this earlier round
 */
export function failedBefore(before: readonly Observation[]): (one: Observation) => boolean {
  const failed = before.filter(isFailed)
  const passed = before.filter(({ outcome }) => outcome === 'passed')
  const sourcesBy = (some: readonly Observation[], keyOf: (one: Observation) => string) =>
    new Map([...groupBy(some, keyOf)].map(([key, group]) => [key, new Set(group.map(({ from }) => from))]))
  const passing = sourcesBy(passed, ({ path }) => path)
  const trying = sourcesBy([...passed, ...failed], ({ path }) => path)
  const failing = sourcesBy(failed, kindOf)
  const failingAt = sourcesBy(failed, (one) => `${kindOf(one)} ${targetIn(one)}`)
  return (one) => {
    const { from, path } = one
    const atTarget = failingAt.get(`${kindOf(one)} ${targetIn(one)}`)
    if (atTarget?.has(from)) return true
    const sources = failing.get(kindOf(one))
    // A node that gave no answer says nothing about others.
    if (!sources || path === 'probe') return false
    if (!passing.has(path) || (sources.has(from) && !passing.get(path)?.has(from))) return true
    const most = mostSources(one)
    const others = (trying.get(path)?.size ?? 0) - Number(Number.isFinite(most))
    return atTarget !== undefined && atTarget.size >= Math.min(others, most)
  }
}
