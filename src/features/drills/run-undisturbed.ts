import type { CheckContext } from '../../actions/verify-ha/checks/probes/check-context.ts'
import type { Check } from '../../actions/verify-ha/checks/verdict/check.ts'
import { type CheckResult, runChecks } from '../../actions/verify-ha/checks/verdict/run-checks.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { awaitOtherDrill } from './other-drill.ts'

/**
 * Runs checks like `runChecks`. The drill of another run makes some of them fail: with `on-busy: wait` these run again after it, and otherwise
 * a warning names that run.
 */
export async function runUndisturbed(
  context: CheckContext,
  checks: readonly Check[],
  settleSeconds: number,
): Promise<CheckResult[]> {
  const results = await runChecks(context, checks, settleSeconds)
  const failed = results.filter(({ verdict }) => verdict.status === 'fail').map(({ check }) => check.name)
  if (!failed.length || !(await waitedForDrill(context))) return results
  context.log.info(`running ${failed.join(', ')} again because another run’s drill was in progress`)
  const retried = checks.filter(({ name }) => failed.includes(name))
  const again = await runChecks({ ...context, testNamespace: undefined }, retried, settleSeconds)
  return results.map((result) => again.find(({ check }) => check.name === result.check.name) ?? result)
}

/** The results so far must not get lost, so a drill that goes on is no error here. */
async function waitedForDrill(context: CheckContext): Promise<boolean> {
  try {
    return await awaitOtherDrill(context)
  } catch (error) {
    context.signal.throwIfAborted()
    context.log.warning(`checks may have failed because of a drill: ${firstLineOf(error)}`)
    return false
  }
}
