import { TARGETS_HEALTHY_SECONDS } from '../../../../decisions/failures/expected-time.ts'
import { credentialFault } from '../../../../platform/aws/errors.ts'
import { firstLineOf, hintOf } from '../../../../runtime/errors.ts'
import { waitFor } from '../../../../runtime/wait-for.ts'
import type { CheckContext } from '../probes/check-context.ts'
import { type Facts, gatherFacts } from '../probes/facts.ts'
import { NoAnswerError } from '../probes/query-nodes.ts'
import { testNamespace } from '../test-pods/test-pods.ts'
import { type Check, type CheckProblem, fail, type Verdict } from './check.ts'
import { followCauses } from './follow-causes.ts'

/** A check, and its result. */
export interface CheckResult {
  readonly check: Pick<Check, 'name' | 'claim' | 'onHosts' | 'concerns' | 'settles' | 'needsBalancer'>
  readonly verdict: Verdict
  /** When the check began, in ms since the epoch. */
  readonly startedAt: number
  readonly seconds: number
}

/**
 * Runs checks in parallel. Checks with `settles` are retried with fresh facts, for at most `settleSeconds`, while they fail or give a
 * temporary warning.
 * @returns one result per check, in the order of `checks`, whatever happens
 */
export async function runChecks(
  context: CheckContext,
  checks: readonly Check[],
  settleSeconds: number,
): Promise<CheckResult[]> {
  const results = new Map<string, CheckResult>()
  const namespace = testNamespace(context, {
    name: context.testNamespace,
    testsPolicy: checks.some(({ name }) => name === 'policies'),
  })
  const runAll = async (some: readonly Check[], facts = gatherFacts(context, { namespace })) => {
    await Promise.all(
      some.map(async (check) => {
        results.set(check.name, await runCheck(check, facts))
      }),
    )
  }
  const ofBalancer = checks.filter(({ needsBalancer }) => needsBalancer)
  const settling = checks.filter(({ settles, needsBalancer }) => settles && !needsBalancer)
  const others = checks.filter(({ settles }) => !settles)
  const first = gatherFacts(context, { namespace })
  const startedAt = context.clock.now()
  const settleAll = (some: readonly Check[]) =>
    settle(context, some, runAll, results, { settleSeconds, startedAt })
  const checkBalancer = async () => {
    if (!ofBalancer.length) return
    // The checks meet the same error, and report it.
    await context.awaitBalancer?.().catch(() => undefined)
    await runAll(ofBalancer, context.awaitBalancer ? undefined : first)
    await settleAll(ofBalancer)
  }
  await Promise.all([
    // The conformance run takes longest, so it starts first.
    runAll(others, first),
    runAll(settling, first)
      .then(() => settleAll(settling))
      .finally(namespace.delete),
    checkBalancer(),
  ])
  return checks.flatMap(({ name }) => results.get(name) ?? [])
}

/** A controller may lag behind for a moment, and give a wrong answer meanwhile. */
const ANSWERED_SECONDS = 10

/**
 * Retries each check for `settleSeconds`, or for its verdict's `settlesWithin` if that is longer. For a check that
 * needs the load balancer, `settlesWithin` counts from `startedAt`, so it includes the wait for the load balancer.
 */
async function settle(
  context: CheckContext,
  checks: readonly Check[],
  runAll: (checks: readonly Check[]) => Promise<void>,
  results: ReadonlyMap<string, CheckResult>,
  { settleSeconds, startedAt }: { settleSeconds: number; startedAt: number },
): Promise<void> {
  const unsettled = () => checks.filter(({ name }) => isUnsettled(results.get(name)?.verdict))
  function causes() {
    const all = followCauses([...results.values()].filter(({ check }) => check.settles))
    // Once the job has failed for good, a warning isn't worth waiting for.
    const isLost = all.some(({ verdict }) => verdict.status === 'fail' && verdict.isFinal)
    return all.filter(
      ({ check, verdict }) =>
        checks.some(({ name }) => name === check.name) &&
        isUnsettled(verdict) &&
        !(isLost && verdict.status === 'warn'),
    )
  }
  if (!settleSeconds || !causes().length) return
  const since = context.clock.now()
  const timeLimit = ({ check, verdict }: CheckResult) => {
    if (verdict.status === 'fail' && verdict.isAnswered)
      return Math.min(settleSeconds, ANSWERED_SECONDS) * 1000
    const ownSeconds = ('settlesWithin' in verdict && verdict.settlesWithin) || 0
    return Math.max(settleSeconds * 1000, ownSeconds * 1000 - (check.needsBalancer ? since - startedAt : 0))
  }
  await waitFor({
    ...context,
    what: 'checks to settle',
    withinSeconds: Math.max(settleSeconds, ...TARGETS_HEALTHY_SECONDS),
    next: 'Read the report.',
    probe: async () => {
      const waited = context.clock.now() - since
      await runAll(unsettled())
      const pending = causes()
      const failures = pending.filter(({ verdict }) => verdict.status === 'fail')
      const awaited = failures.length ? failures : pending
      // A check that still fails keeps its last verdict.
      if (!awaited.some((result) => waited < timeLimit(result))) return { done: undefined }
      return { notYet: pending.map(({ check, verdict }) => `${check.name}: ${verdict.detail}`).join('; ') }
    },
  })
}

const isUnsettled = (verdict: Verdict | undefined): boolean =>
  (verdict?.status === 'fail' && !verdict.isFinal) ||
  (verdict?.status === 'warn' && verdict.temporary === true)

/** Runs one check. If it throws, it has failed, unless the run was cancelled. */
export async function runCheck(check: Check, facts: Facts): Promise<CheckResult> {
  const { clock } = facts.context
  const startedAt = clock.now()
  const verdict = await check.run(facts).catch((error: unknown) => couldNotRun(error, facts.context))
  return { check, verdict, startedAt, seconds: (clock.now() - startedAt) / 1000 }
}

/** The verdict of a check that has thrown. @throws the reason, if the run was cancelled */
export function couldNotRun(error: unknown, { signal }: CheckContext): CheckProblem {
  signal.throwIfAborted()
  const on = error instanceof NoAnswerError ? { on: error.nodes } : {}
  return fail('could-not-run', `could not run: ${firstLineOf(error)}`, hintOf(error) || NO_RESULT, {
    ...on,
    ...(credentialFault(error) && { isFinal: true }),
    undecided: true,
  })
}

const NO_RESULT = 'A check without a result counts as failed. Read the log above.'
