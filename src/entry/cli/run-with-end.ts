import type { ActionDefinition } from '../../runtime/define-action.ts'
import { describeError, firstLineOf, JobFailure } from '../../runtime/errors.ts'
import type { Given, Parsed } from '../../runtime/inputs.ts'
import { withProgress } from '../../runtime/report-progress.ts'
import { type LastWords, skippedByCtrlC } from './cancel.ts'
import { type Run, runPrinted } from './command-run.ts'
import { exitCodeOf, exitCodes } from './exit-codes.ts'
import type { Stays } from './kept-cluster.ts'
import { openScreen } from './output.ts'
import { createIo, type Ending } from './run-action.ts'

/** What the post step did to the cluster. `none` if it had nothing to report. */
type Cleanup =
  { readonly result: 'kept'; readonly cluster: Stays } | { readonly result: 'deleted' | 'failed' | 'none' }

interface RunResult {
  readonly exitCode: number
  /** Why the run or the user's command failed; undefined after a success. */
  readonly error: string | undefined
  readonly cleanup: Cleanup
  readonly hasMainStepFailed: boolean
  /** False if the run has found out that its cluster is free of charge. */
  readonly isBillable: boolean
}

/** What happens between the main step and its post step, such as the user's command. */
export type UseRun = (run: Run) => Promise<{ readonly exitCode: number; readonly error?: string }>

interface RunWithCleanup extends Run {
  readonly use: UseRun
  /** What the user has to know if the cleanup is skipped. */
  readonly lastWords: LastWords
}

/** Runs an action as a job would: its main step, then `use` if that has passed, and always its post step. */
export async function runWithEnd(
  action: ActionDefinition,
  inputs: Parsed<Given>,
  run: RunWithCleanup,
): Promise<RunResult> {
  const mainStep = await runPrinted(action, inputs, run)
  const mainExitCode = exitCodeOf(mainStep, run.session, run.signal)
  const { exitCode, error } =
    mainExitCode === exitCodes.done ? await run.use(run) : { exitCode: mainExitCode }
  const cleanup = await runPostStep(action, run, { mainStep, exitCode })
  // After a post step's output, the error is repeated in one line.
  const describe = action.post ? firstLineOf : describeError
  return {
    exitCode: exitCode || (cleanup.result === 'failed' ? exitCodes.failed : exitCodes.done),
    error: mainStep.failed ? describe(mainStep.error) : error,
    cleanup,
    hasMainStepFailed: mainStep.failed,
    isBillable: mainStep.isBillable,
  }
}

/** The post step closes the connection, deletes the cluster if `teardown` says so, and releases its lease. */
async function runPostStep(
  { post }: ActionDefinition,
  { call, session, signal, lastWords }: RunWithCleanup,
  { mainStep, exitCode }: { mainStep: Ending; exitCode: number },
): Promise<Cleanup> {
  let cleanup: Cleanup = { result: 'none' }
  if (!post) return cleanup
  const screen = openScreen(call, ({ event }) => {
    if (event?.type === 'stays') cleanup = { result: 'kept', cluster: event }
    if (event?.type === 'deleted') cleanup = { result: 'deleted' }
    // The command's last lines report a kept cluster, so only JSON shows the event here.
    return event?.type !== 'stays' || call.output === 'json'
  })

  const isCancelled = signal.aborted
  const status = exitCode ? 'failure' : 'success'
  const step = { ended: !isCancelled, jobStatus: isCancelled ? 'cancelled' : status } as const
  const onFirstCtrlC = (): void => io.log.notice('Still cleaning up. Press Ctrl-C again to skip the cleanup.')
  const io = createIo(session, screen, skippedByCtrlC(isCancelled ? undefined : onFirstCtrlC, lastWords))
  try {
    await withProgress(io, (postIo) => post(postIo, step))
    screen.end(true)
    return cleanup
  } catch (error) {
    const message = describeError(error)
    // Without credentials, both steps fail in the same way.
    const isRepeated = mainStep.failed && message === describeError(mainStep.error)
    if (error instanceof JobFailure) io.log.error(message)
    else if (!isRepeated) io.log.warning(message)
    screen.end(false)
    return error instanceof JobFailure ? { result: 'failed' } : cleanup
  }
}
