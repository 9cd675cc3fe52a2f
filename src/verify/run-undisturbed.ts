import { firstLineOf } from '../runtime/errors.ts'
import type { CheckContext } from './checks/probes/check-context.ts'
import type { Check } from './checks/verdict/check.ts'
import { type CheckResult, runChecks } from './checks/verdict/run-checks.ts'
import { awaitOtherDrill } from './drills/other-drill.ts'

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
  const again = await runChecks(
    context,
    checks.filter(({ name }) => failed.includes(name)),
    settleSeconds,
  )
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
