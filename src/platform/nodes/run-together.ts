import { anySignal } from '../../runtime/any-signal.ts'
import { throwAll } from '../../runtime/errors.ts'
import type { NodeRunner } from './node-runner.ts'

interface Stoppable {
  readonly signal: AbortSignal
  readonly runner?: NodeRunner
}

type ParallelSteps<Context, Results extends readonly unknown[]> = {
  readonly [At in keyof Results]: (context: Context) => Promise<Results[At]> | Results[At]
}

/**
 * Runs steps that change something at the same time. When one fails, the others are aborted, and only after all have ended this throws: so
 * nothing is created, and no script starts on a node, after a run has failed. For steps that only read, Promise.all is enough.
 * @param steps each gets a context of its own, and must use its signal and its runner
 * @throws the failure, and those that don't follow from it
 */
export async function runTogether<Context extends Stoppable, Results extends readonly unknown[]>(
  context: Context,
  steps: ParallelSteps<Context, [...Results]>,
): Promise<Results> {
  const failed = new AbortController()
  const signal = anySignal(context.signal, failed.signal)
  const { runner } = context
  const own = { ...context, signal, ...(runner ? { runner: stopWith(runner, signal) } : {}) }
  const failures: unknown[] = []
  const results = await Promise.all(
    (steps as readonly ((context: Context) => unknown)[]).map(async (step) => {
      try {
        return await step(own)
      } catch (error) {
        if (!failures.some((earlier) => isCausedBy(error, earlier))) failures.push(error)
        failed.abort(error)
        return undefined
      }
    }),
  )
  throwAll(failures)
  return results as unknown as Results
}

/** `runTogether` with the same step for each item. */
export const runForEach = <Context extends Stoppable, Item, Result>(
  context: Context,
  items: readonly Item[],
  step: (context: Context, item: Item) => Promise<Result>,
): Promise<Result[]> =>
  runTogether(
    context,
    items.map((item) => (stepContext: Context) => step(stepContext, item)),
  )

/** A runner whose commands are also cancelled by `own`, unless they clean up. */
const stopWith = (runner: NodeRunner, own: AbortSignal): NodeRunner => ({
  run: (script, nodes, signal = script.isCleanup ? undefined : own) => runner.run(script, nodes, signal),
})

/** An aborted step throws the reason, some with an explanation around it. */
function isCausedBy(error: unknown, reason: unknown): boolean {
  if (error === reason) return true
  if (error instanceof AggregateError) return error.errors.every((one) => isCausedBy(one, reason))
  return error instanceof Error && error.cause !== undefined && isCausedBy(error.cause, reason)
}
