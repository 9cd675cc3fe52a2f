import { CAUSES, type Verdict } from './check.ts'
import type { CheckResult } from './run-checks.ts'

/** A check's result, and the names of the checks that explain it. */
export interface Explained extends CheckResult {
  readonly follows?: readonly string[]
}

const isUndecided = (verdict: Verdict) => verdict.status === 'fail' && verdict.undecided === true

const originOf = (verdict: Verdict) =>
  verdict.status === 'fail' || verdict.status === 'warn' ? verdict : undefined

/** The position in `CAUSES`. A finding that explains nothing is shallower than all of them. */
const depthOf = (verdict: Verdict): number => {
  const cause = originOf(verdict)?.cause
  return cause ? CAUSES.indexOf(cause) : CAUSES.length
}

/**
 * The results, in which each problem that a deeper failure explains is reported as skipped, with what it found, so
 * that one cause gives one finding. A finding that is also about another node, or another fault of the same node,
 * stays as it is. Pure.
 */
export function followCauses(results: readonly CheckResult[]): Explained[] {
  const causes = results.filter(({ verdict }) => verdict.status === 'fail' && originOf(verdict)?.cause)
  const explained = new Map(results.map((result) => [result, explainedBy(result, causes)]))
  /** The causes that nothing explains in turn. */
  const rootsOf = (result: CheckResult): CheckResult[] => {
    const direct = explained.get(result) ?? []
    return direct.length ? [...new Set(direct.flatMap(rootsOf))] : [result]
  }
  return results.map((result) => {
    if (!explained.get(result)?.length) return result
    const follows = rootsOf(result).map(({ check }) => check.name)
    const { detail, evidence = [], notes = [] } = result.verdict
    const because = `follows from ${follows.join(' and ')}`
    // A missing answer adds nothing to the deeper failure, so it moves to the evidence.
    const verdict = isUndecided(result.verdict)
      ? { detail: because, undecided: true as const, evidence: [detail, ...evidence] }
      : { detail: `${because}: ${detail}`, evidence }
    return { ...result, follows, verdict: { status: 'skip', ...verdict, notes } }
  })
}

/** The fewest deeper failures that together explain every part of a finding, the deepest first; none if they don't. */
function explainedBy({ check, verdict }: CheckResult, causes: readonly CheckResult[]): CheckResult[] {
  let unexplained = originOf(verdict)?.on ?? []
  const used: CheckResult[] = []
  const deeper = causes
    .filter((cause) => depthOf(cause.verdict) < depthOf(verdict))
    .filter((cause) => originOf(cause.verdict)?.cause !== 'pod' || !check.onHosts)
    .toSorted((one, other) => depthOf(one.verdict) - depthOf(other.verdict))
  for (const cause of deeper) {
    const broken = new Set(brokenBy(cause))
    const remaining = unexplained.filter((nodes) => ![nodes].flat().some((name) => broken.has(name)))
    if (remaining.length < unexplained.length) used.push(cause)
    unexplained = remaining
  }
  return unexplained.length ? [] : used
}

function brokenBy({ verdict }: CheckResult): readonly string[] {
  const { on = [], breaks } = originOf(verdict) ?? {}
  return breaks ?? on.flat()
}
