import type { ClusterNode } from '../../../decisions/state/nodes.ts'
import { describeError, firstLineOf } from '../../../runtime/errors.ts'
import { step } from '../../../runtime/next-step.ts'
import { type Probe, waitFor } from '../../../runtime/wait-for.ts'
import type { CheckContext } from '../probes/check-context.ts'
import { queryAnyNode } from '../probes/query-nodes.ts'
import { fail, type Verdict } from '../verdict/check.ts'
import { longestPending, PENDING_SECONDS, withPullCause } from './pull-failure.ts'
import { copyResults } from './test-run-files.ts'
import { longestLife } from './test-run-manifest.ts'
import { pollScript, startScript, stopScript, type TestProgress } from './test-run-scripts.ts'

/** Tests of others that run as one pod in the cluster. */
export interface TestSuite {
  /** Name of the check and of its input, of the pod, and of its first container. */
  readonly name: string
  /** In sentences: `conformance tests`. */
  readonly title: string
  readonly log: LogPatterns
  /** Results of a lasting run, below /tmp/results in the pod. */
  readonly files: readonly string[]
  /** The one of `files` that is the log of the pod, if the tests don't write it themselves. */
  readonly logFile?: string
  /** Python that prints the log as lines, if it has none. Its argument is the path of the log. */
  readonly readLog?: string
}

/** How the log shows what has happened: regular expressions of Python. */
interface LogPatterns {
  /** Its first group is the number of selected tests. */
  readonly total: string
  /** Between what the log has of one test and of the next. */
  readonly next: string
  /** Found in what the log has of a failed test. */
  readonly failed: string
  /** Lines that count the results. */
  readonly summary: string
  /** Lines that name what failed. */
  readonly failure: string
}

export interface TestRun {
  readonly suite: TestSuite
  /** Each mode has its own, so that a short run does not stop a long one. */
  readonly namespace: string
  /** Until the tests are stopped. */
  readonly testSeconds: number
  /**
   * It outlives a lost runner: the next run with the same mode continues to wait for it. Its files are copied from the cluster.
   */
  readonly lasting: boolean
  /** What the tests create outside of `namespace`, as paths of the API. It is deleted with the run. */
  readonly alsoCreated: readonly string[]
}

interface Options {
  readonly context: CheckContext
  readonly run: TestRun
  readonly servers: readonly ClusterNode[]
  /** From `testRunManifest`. */
  readonly manifest: readonly object[]
  /** Image of the pod. An earlier run with another image does not continue. */
  readonly image: string
  /** Where the files of a lasting run go. */
  readonly directory: string | undefined
  readonly evaluate: (progress: TestProgress) => Verdict
}

/** Runs the tests in the cluster, waits for their end, and deletes what they created, except a lasting run that goes on. */
export async function runTests(options: Options): Promise<Verdict> {
  const { context, run, evaluate } = options
  const { name, title } = run.suite
  let last: TestProgress | undefined
  let isKept = false
  try {
    last = await startRun(options)
    if (last.continued) context.log.info(`an earlier run of the ${title} is still there, and continues`)
    isKept = run.lasting
    last = withPullCause(await waitForEnd(options, last))
    isKept = run.lasting && last.phase === 'Running'
    if (isKept)
      return fail('tests-still-running')(
        `could not wait for the end of the tests: ${last.reason}`,
        `They continue in the cluster. Run ${step('verify-ha')} again with the same value of ${name}: it waits for their result.`,
        { undecided: true },
      )
    const verdict = evaluate(last)
    if (!run.lasting || !['Succeeded', 'Failed'].includes(last.phase)) return verdict
    const { paths, fault } = await copyFiles(options)
    isKept = fault !== undefined
    return {
      ...verdict,
      evidence: [...(verdict.evidence ?? []), ...paths.map((path) => `results: ${path}`)],
      notes:
        fault === undefined
          ? []
          : [`the results could not be copied: ${fault}. Run ${step('verify-ha')} again to copy them`],
    }
  } finally {
    if (isKept) context.log.notice(`the ${title} are still in the cluster, in the namespace ${run.namespace}`)
    else if (!last?.cleaned) await cleanUp(options)
  }
}

/** The results matter less than the verdict: if they can't be copied, they stay in the cluster for the next run. */
async function copyFiles({
  context,
  run,
  servers,
  directory,
}: Options): Promise<{ paths: string[]; fault?: string }> {
  const server = servers.find(({ state }) => state === 'running')
  if (!server || !directory) return { paths: [] }
  try {
    return { paths: await copyResults(context, run, server, directory) }
  } catch (error) {
    context.signal.throwIfAborted()
    return { paths: [], fault: firstLineOf(error) }
  }
}

// How long the namespace of an earlier run may take to be deleted: its pods get 30 s to end.
const LEFTOVER_SECONDS = 120
// How long one command waits on the node, before another one is sent.
const POLL_SECONDS = 10
const LASTING_POLL_SECONDS = 45

const startRun = ({ context, run, servers, manifest, image }: Options) =>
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

// Serial tests disturb the cluster, and so may the network between it and this job.
const SILENCE_SECONDS = 600

/** @returns the state of the pod at its end, or why it never ran, or why its state is unknown */
async function waitForEnd({ context, run, servers }: Options, first: TestProgress): Promise<TestProgress> {
  const { clock, signal } = context
  const since = clock.now()
  let [last, heardAt] = [first, since]
  const isOver = () =>
    ['Succeeded', 'Failed', 'Missing'].includes(last.phase) ||
    (last.phase === 'Pending' && clock.now() - since > longestPending(last) * 1000)
  if (isOver()) return last
  const poll = pollScript(run, run.lasting ? LASTING_POLL_SECONDS : POLL_SECONDS)
  try {
    return await waitFor({
      ...context,
      what: run.suite.title,
      withinSeconds: run.testSeconds + PENDING_SECONDS,
      next: `Run kubectl -n ${run.namespace} describe pod ${run.suite.name}.`,
      probe: async () => {
        try {
          last = await queryAnyNode(context, poll, servers)
          heardAt = clock.now()
        } catch (error) {
          signal.throwIfAborted()
          if (!run.lasting || clock.now() - heardAt > SILENCE_SECONDS * 1000) throw error
          return { notYet: firstLineOf(error) }
        }
        return isOver() ? { done: last } : { notYet: describeProgress(last) }
      },
    })
  } catch (error) {
    signal.throwIfAborted()
    return { ...last, reason: last.reason || describeError(error) }
  }
}

function describeProgress({ phase, reason, done, total, failed }: TestProgress): string {
  const state = [phase.toLowerCase(), reason].filter(Boolean).join(': ')
  return total ? `${state}, ${done} of ${total} tests${failed ? `, ${failed} failed` : ''}` : state
}

/** A failure here must not hide the verdict. After a cancellation there is no time for it: then the server does it that started the run. */
async function cleanUp({ context, run, servers }: Options): Promise<void> {
  try {
    await queryAnyNode(context, stopScript(run), servers)
  } catch (error) {
    context.log.warning(
      `the ${run.suite.title} are still in the cluster. They will be deleted by the next run, or automatically in ${Math.round(longestLife(run) / 60)} minutes. Cleanup failed: ${describeError(error)}`,
    )
  }
}
