import { fail, type Verdict } from '../../actions/verify-ha/checks/verdict/check.ts'
import { logsOf } from '../../actions/verify-ha/report/traffic.ts'
import { withAftermath } from './aftermath.ts'
import { evaluateApplication, measureOutage } from './evaluate-application.ts'
import type { Workloads } from './find-application.ts'

/** One run of a drill, with the workloads as they were before it. */
export interface Attempt extends Workloads {
  readonly verdict: Verdict
  /** The names of all servers. */
  readonly servers: readonly string[]
}

const lostNodes = ({ verdict }: Attempt) => verdict.traffic?.absence?.nodes ?? []

const hasFailed = (attempt: Attempt) =>
  evaluateApplication(attempt.verdict, { ...attempt, lost: lostNodes(attempt) }).status === 'fail'

const wasRefused = ({ verdict }: Attempt) => verdict.status === 'fail' && verdict.application === 'untested'

/** The application worked before the previous loss, so that loss is why the next one could not start. */
const failUnrecovered = ({ detail }: Verdict, nodes: readonly string[]) =>
  fail(
    'application-not-recovered',
    `your application has not recovered from the loss of ${nodes.join(' with ')}: ${detail.replace(/^not started: /, '')}`,
    'Every node is back. Find out why the application is not, with kubectl describe pod and its logs.',
    { application: 'failed' },
  )

/** The next of these nodes that holds a stateful pod. Undefined if none is left, or the last attempt has failed or was skipped. */
export function chooseNextVictim(
  candidates: readonly string[],
  attempts: readonly Attempt[],
): string | undefined {
  const last = attempts.at(-1)
  if (!last || !lostNodes(last).length || hasFailed(last)) return undefined
  const lost = attempts.flatMap(lostNodes)
  // A later listing lacks a pod that is not ready just then.
  const holding = attempts
    .flatMap(({ stateful }) => stateful)
    .flatMap(({ pods }) => pods.map(({ node }) => node))
  return candidates.find((name) => holding.includes(name) && !lost.includes(name))
}

/** The verdict of the attempt that has failed, or else had the longest outage, with a line for each loss. */
export function judgeAttempts(attempts: readonly Attempt[]): Verdict {
  const losses = attempts.flatMap((attempt) => {
    const { traffic } = attempt.verdict
    if (!traffic?.absence || !logsOf(traffic, 'probe').length) return []
    return { attempt, nodes: [...traffic.absence.nodes], ...measureOutage(traffic, traffic.absence) }
  })
  const [longest] = losses.toSorted((a, b) => b.seconds - a.seconds)
  const worst = attempts.find(hasFailed) ?? longest?.attempt ?? attempts[0]
  if (!worst) throw new Error('the drill has not run')
  const unrecovered = wasRefused(worst) ? losses.at(-1) : undefined
  const verdict = unrecovered
    ? failUnrecovered(worst.verdict, unrecovered.nodes)
    : withAftermath(evaluateApplication(worst.verdict, { ...worst, lost: attempts.flatMap(lostNodes) }))
  if (!losses.length) return verdict
  const tried = losses.map(({ attempt, nodes, seconds }) => ({
    nodes,
    passed: !hasFailed(attempt) && attempt !== unrecovered?.attempt,
    outageSeconds: seconds,
  }))
  if (attempts.length === 1) return { ...verdict, losses: tried }
  const order = losses.map(({ nodes }) => nodes.join(' with ')).join(', then ')
  const shown = lostNodes(worst).join(' with ')
  return {
    ...verdict,
    losses: tried,
    facts: [
      `Losses tried: ${order}${shown && `. The figures are those of ${shown}`}`,
      ...losses.flatMap(({ attempt, text }) => (attempt === worst ? [] : text)),
      ...(verdict.facts ?? []),
    ],
    traffic: { logs: attempts.flatMap((attempt) => attempt.verdict.traffic?.logs ?? []), faults: [] },
  }
}
