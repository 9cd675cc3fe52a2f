import { distinct } from '../../../../runtime/distinct.ts'
import type { CheckProblem } from './check.ts'

/** One verdict for several failures, or for several warnings; undefined for none. The first gives its code and its kind of cause. */
export function joinProblems(all: readonly CheckProblem[]): CheckProblem | undefined {
  // Next to a definite fault, an undecided problem adds little, so it moves to the evidence.
  const decided = all.filter((problem) => !(problem.status === 'fail' && problem.undecided))
  const shown = decided.length ? decided : all
  const [first] = shown
  if (!first) return undefined
  const withCause = shown.filter(({ cause }) => cause && cause === first.cause)
  return {
    // Flags such as `temporary` hold for the whole if they hold for a part. Reversed, so that the first problem wins.
    ...Object.assign({}, ...shown.toReversed()),
    isAnswered: shown.every((one) => one.status === 'fail' && one.isAnswered) || undefined,
    detail: shown.map(({ detail }) => detail).join('. Also, '),
    ...(shown.length > 1 && { faults: shown.flatMap((one) => one.faults ?? [one]) }),
    remedy: distinct(shown.map(({ remedy }) => remedy)).join(' '),
    evidence: all.flatMap((one) => [...(shown.includes(one) ? [] : [one.detail]), ...(one.evidence ?? [])]),
    on: shown.every(({ on }) => on?.length) ? shown.flatMap(({ on = [] }) => on) : [],
    breaks: distinct(withCause.flatMap(({ on = [], breaks }) => breaks ?? on.flat())),
  }
}
