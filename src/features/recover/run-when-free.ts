import type { Context } from '../../context/context.ts'
import { awaitWithinTimeout } from '../../context/retry-until-visible.ts'
import { DeadlineError, type NodeAddress, type Outcome } from '../../platform/nodes/node-runner.ts'
import type { RecoveryScript } from './recovery-scripts.ts'

/**
 * Runs a script of a recovery, after any that a killed run has left running on this server. A script that outlasts `timeout` is cancelled,
 * and has failed: each can be interrupted anywhere.
 * @param script gets how many seconds it may take
 */
export const runWhenFree = <Answer extends object>(
  context: Context,
  script: (withinSeconds: number) => RecoveryScript<Answer>,
  node: NodeAddress,
): Promise<Outcome<Answer>> =>
  awaitWithinTimeout<Outcome<Answer>>(context, {
    what: node.name,
    next: 'Read /var/log/rke2-action.log there.',
    probe: async (secondsLeft, { runner }) => {
      const sent = script(secondsLeft)
      const [outcome] = await runner.run(sent, [node]).catch((error: unknown) => {
        if (!(error instanceof DeadlineError)) throw error
        const reason = `${sent.name} did not end within the timeout of ${context.spec.timeout} s`
        return [{ node, ok: false, exitCode: -1, reason, output: '' } as const]
      })
      if (outcome && !outcome.ok) return { done: outcome }
      if (!outcome || 'busy' in outcome.answer)
        return { notYet: 'the script of an earlier recovery is still running' }
      return { done: { ...outcome, answer: outcome.answer } }
    },
  })
