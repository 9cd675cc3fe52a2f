import { steadyNow } from '../runtime/clock.ts'
import type { Context, ResolvedContext } from './context.ts'

/** A step that creates or changes something. It is idempotent: it checks first what is done already. */
export interface Phase {
  /** The name of the phase in the log, and of its action. */
  readonly name: string
  run(context: ResolvedContext): Promise<void>
}

/** A plain function stands for work that is too small for its own line on the screen. */
export type Phases = readonly (Phase | ((context: ResolvedContext) => Promise<unknown>))[]

/** Runs phases one after another. */
export async function runPhases(phases: Phases, context: ResolvedContext): Promise<void> {
  for (const phase of phases)
    await (typeof phase === 'function'
      ? phase(context)
      : runPhase(phase.name, context, (own) => phase.run(own)))
}

/** Runs work as a phase. Its log lines carry the name, and the last one has the duration and ends its row on the screen. */
export async function runPhase<Own extends Pick<Context, 'log' | 'clock' | 'signal'>, Result>(
  name: string,
  context: Own,
  work: (context: Own) => Promise<Result>,
): Promise<Result> {
  const log = context.log.scoped(name)
  const started = steadyNow(context.clock)
  const end = (state: 'done' | 'failed') => {
    const seconds = (steadyNow(context.clock) - started) / 1000
    const took = `${seconds.toFixed(1)} s`
    const outcome = context.signal.aborted ? 'stopped' : 'failed'
    log.info(state === 'done' ? `✓ done in ${took}` : `${outcome} after ${took}`, {
      type: 'phase',
      state,
      seconds,
    })
  }
  try {
    const result = await work({ ...context, log })
    end('done')
    return result
  } catch (error) {
    // The error itself is reported once, at the end of the run. The error also stops the phases that run at the same time.
    end('failed')
    throw error
  }
}

type PhaseFunction = () => Promise<unknown>

/** A step of a run. As in a workflow, it is skipped after a failure unless it says otherwise. */
export type Step = PhaseFunction | { readonly if: 'always' | 'failure'; readonly run: PhaseFunction }

/**
 * Runs steps one after another.
 * @throws the first error, after the remaining steps: a cleanup step must not hide the cause
 */
export async function runSteps(steps: readonly Step[]): Promise<void> {
  const errors: unknown[] = []
  for (const step of steps) {
    const { if: condition, run } = typeof step === 'function' ? { if: 'success', run: step } : step
    try {
      if (condition === 'always' || condition === (errors.length ? 'failure' : 'success')) await run()
    } catch (error) {
      errors.push(error)
    }
  }
  if (errors.length) throw errors[0]
}
