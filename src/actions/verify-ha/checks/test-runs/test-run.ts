import type { ClusterNode } from '../../../../decisions/state/nodes.ts'
import { throwIfAwsTrouble } from '../../../../platform/aws/aws-trouble.ts'
import { describeError, firstLineOf } from '../../../../runtime/errors.ts'
import { step } from '../../../../runtime/next-step.ts'
import { type Probe, waitFor } from '../../../../runtime/wait-for.ts'
import type { CheckContext } from '../probes/check-context.ts'
import { queryAnyNode } from '../probes/query-nodes.ts'
import { fail, type Verdict } from '../verdict/check.ts'
import { type CopiedResults, copyFiles } from './copy-results.ts'
import { refusedTests } from './refused-tests.ts'
import { longestLife } from './test-run-manifest.ts'
import { pollScript, startScript, stopScript, type TestProgress } from './test-run-scripts.ts'
import type { TestRun } from './test-suite.ts'
import { describeProgress, watchRun } from './watch-run.ts'

interface TestRunOptions {
  readonly context: CheckContext
  readonly run: TestRun
  readonly servers: readonly ClusterNode[]
  /** From `testRunManifest`. */
  readonly manifest: readonly object[]
  /** Image of the pod. An earlier run with another image does not continue. */
  readonly image: string
  /** Where the files of a run go. */
  readonly directory: string | undefined
  readonly evaluate: (progress: TestProgress) => Verdict
}

/** How a run has ended. After the last two, it stays in the cluster for the next verification. */
type RunOutcome = 'finished' | 'already-deleted' | 'still-running' | 'results-not-copied'

/** Runs the tests in the cluster, waits for their end, and deletes what they created, except a lasting run that goes on. */
export async function runTests(options: TestRunOptions): Promise<Verdict> {
  const { context, run } = options
  let outcome: RunOutcome = 'finished'
  try {
    const started = await startRun(options)
    if (started.cleaned) outcome = 'already-deleted'
    if (started.phase === 'Refused') return refusedTests(started)
    if (started.continued)
      context.log.info(`an earlier run of the ${run.suite.title} is still there, and continues`)
    // If this job is cancelled while it waits, a lasting run goes on.
    if (run.lasting) outcome = 'still-running'
    const concluded = await concludeRun(options, await waitForEnd(options, started))
    outcome = concluded.outcome
    return concluded.verdict
  } finally {
    await leaveOrDelete(options, outcome)
  }
}

async function concludeRun(
  options: TestRunOptions,
  { last, stopped }: TestRunEnding,
): Promise<{ verdict: Verdict; outcome: RunOutcome }> {
  const { run, evaluate } = options
  if (run.lasting && last.phase === 'Running' && !stopped)
    return { verdict: stillRunning(run, last), outcome: 'still-running' }
  const verdict = stopped ?? evaluate(last)
  const hasResults = run.lasting && ['Succeeded', 'Failed'].includes(last.phase)
  const hasLog = last.phase === (stopped ? 'Running' : 'Failed')
  const copied = await copyFiles(options, { hasResults, hasLog })
  const canCopyLater = hasResults && copied.fault !== undefined
  const ended = last.cleaned ? 'already-deleted' : 'finished'
  return {
    verdict: withFiles(verdict, copied, canCopyLater),
    outcome: canCopyLater ? 'results-not-copied' : ended,
  }
}

const stillRunning = ({ suite }: TestRun, { reason }: TestProgress): Verdict =>
  fail(
    'tests-still-running',
    `could not wait for the end of the tests: ${reason}`,
    `They continue in the cluster. Run ${step('verify-ha')} again with the same value of ${suite.name}: it waits for their result.`,
    { undecided: true },
  )

async function leaveOrDelete(options: TestRunOptions, outcome: RunOutcome): Promise<void> {
  const { context, run } = options
  if (outcome === 'finished') await cleanUp(options)
  else if (outcome !== 'already-deleted')
    context.log.notice(`the ${run.suite.title} are still in the cluster, in the namespace ${run.namespace}`)
}

const withFiles = (verdict: Verdict, { paths, fault }: CopiedResults, canCopyLater: boolean): Verdict => ({
  ...verdict,
  ...('remedy' in verdict && paths[0] && { remedy: `${verdict.remedy} The whole log is in ${paths[0]}.` }),
  evidence: [...(verdict.evidence ?? []), ...paths.map((path) => `results: ${path}`)],
  notes:
    fault === undefined
      ? []
      : [
          `the results could not be copied: ${fault}${canCopyLater ? `. Run ${step('verify-ha')} again to copy them` : ''}`,
        ],
})

// How long the namespace of an earlier run may take to be deleted: its pods get 30 s to end.
const LEFTOVER_SECONDS = 120
// How long one command waits on the node, before another one is sent.
const POLL_SECONDS = 10
const LASTING_POLL_SECONDS = 30

const startRun = ({ context, run, servers, manifest, image }: TestRunOptions) =>
  waitFor({
    ...context,
    what: `start of the ${run.suite.title}`,
    withinSeconds: LEFTOVER_SECONDS,
    next: `Delete the namespace of the earlier run: kubectl delete namespace ${run.namespace}.`,
    probe: async (): Promise<Probe<TestProgress>> => {
      const progress = await queryAnyNode(context, startScript(run, manifest, image, POLL_SECONDS), servers)
      return progress.phase === 'Leftover'
        ? { notYet: 'an earlier run is still being deleted' }
        : { done: progress }
    },
  })

// How long the servers may fail to answer: serial tests disturb the cluster, and the network to this job may fail too.
const SILENCE_SECONDS = 600
// The image of the conformance tests has 900 MB.
const PENDING_SECONDS = 300

interface TestRunEnding {
  /** The state of the pod at its end, or why it never ran, or why its state is unknown. */
  readonly last: TestProgress
  /** Why the run must be stopped. */
  readonly stopped?: Verdict | undefined
}

const hasEnded = ({ phase }: TestProgress) => ['Succeeded', 'Failed', 'Missing'].includes(phase)

async function waitForEnd(
  { context, run, servers }: TestRunOptions,
  first: TestProgress,
): Promise<TestRunEnding> {
  const { clock, signal } = context
  const since = clock.now()
  let [last, heardAt] = [first, since]
  const watch = watchRun(context, run)
  const read = (): Probe<TestRunEnding> => {
    if (hasEnded(last)) return { done: { last } }
    const stopped = watch(last)
    const isLate = last.phase === 'Pending' && clock.now() - since > PENDING_SECONDS * 1000
    return stopped || isLate ? { done: { last, stopped } } : { notYet: describeProgress(last) }
  }
  const atOnce = read()
  if ('done' in atOnce) return atOnce.done
  try {
    return await waitFor({
      ...context,
      what: run.suite.title,
      withinSeconds: run.testSeconds + PENDING_SECONDS,
      next: `Run kubectl -n ${run.namespace} describe pod ${run.suite.name}.`,
      probe: async () => {
        const seconds = run.lasting && !last.unpulled.length ? LASTING_POLL_SECONDS : POLL_SECONDS
        try {
          last = await queryAnyNode(context, pollScript(run, seconds), servers)
          heardAt = clock.now()
        } catch (error) {
          signal.throwIfAborted()
          if (!run.lasting || clock.now() - heardAt > SILENCE_SECONDS * 1000) throw error
          return { notYet: firstLineOf(error) }
        }
        return read()
      },
    })
  } catch (error) {
    signal.throwIfAborted()
    // Tests that continue get their own advice.
    if (!run.lasting || last.phase !== 'Running') throwIfAwsTrouble(error)
    return { last: { ...last, reason: last.reason || describeError(error) } }
  }
}

// A cancelled job is killed after a few seconds, but the server finishes the script anyway.
const CANCELLED_SECONDS = 40

/**
 * Deletes the run, also after a cancellation. A failure is only a warning, so that it doesn't hide the verdict:
 * the server that started the run deletes it later.
 */
async function cleanUp({ context, run, servers }: TestRunOptions): Promise<void> {
  const limit = context.signal.aborted ? { deadline: context.clock.now() + CANCELLED_SECONDS * 1000 } : {}
  try {
    await queryAnyNode(context, { ...stopScript(run), isCleanup: context.signal.aborted, ...limit }, servers)
  } catch (error) {
    context.log.warning(
      `the ${run.suite.title} are still in the cluster. They will be deleted by the next run, or automatically in ${Math.round(longestLife(run) / 60)} minutes. Cleanup failed: ${describeError(error)}`,
    )
  }
}
