import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import type { ClusterNode } from '../../../../decisions/state/nodes.ts'
import { throwIfAwsTrouble } from '../../../../platform/aws/aws-trouble.ts'
import { readFileParts } from '../../../../platform/nodes/file-parts.ts'
import { unpack } from '../../../../platform/nodes/node-text.ts'
import { describeError, firstLineOf, UserError } from '../../../../runtime/errors.ts'
import { step } from '../../../../runtime/next-step.ts'
import { type Probe, waitFor } from '../../../../runtime/wait-for.ts'
import { withPath, writeTextFile } from '../../../../runtime/write-fault.ts'
import type { CheckContext } from '../probes/check-context.ts'
import { queryAnyNode } from '../probes/query-nodes.ts'
import { fail, type Verdict } from '../verdict/check.ts'
import { refusedTests } from './refused-tests.ts'
import { longestLife } from './test-run-manifest.ts'
import { fileScript, pollScript, startScript, stopScript, type TestProgress } from './test-run-scripts.ts'
import { describeProgress, watchRun } from './watch-run.ts'

/** A third-party test suite that runs as one pod in the cluster. */
export interface TestSuite {
  /** Name of the check and of its input, of the pod, and of its first container. */
  readonly name: string
  /** The suite's name in sentences, such as `conformance tests`. */
  readonly title: string
  readonly log: LogPatterns
  /** Results of a lasting run, below /tmp/results in the pod. The first one is the log, which a failed short run keeps too. */
  readonly files: readonly string[]
  /** The one of `files` that is the log of the pod, if the tests don't write it themselves. */
  readonly logFile?: string
  /** Whether the tests delete what they have created when they get SIGINT. Its image needs a shell. */
  readonly cleansUpOnInterrupt?: true
  /** A label of the namespaces that the tests create under random names. */
  readonly namespaceLabel?: string
  /** Python that converts a log that is not made of lines. Its argument is the path of the log. */
  readonly readLog?: string
}

/** Python regular expressions that find progress and results in the log. */
interface LogPatterns {
  /** The first group captures the number of selected tests. */
  readonly total: string
  /** Separates the output of one test from that of the next. */
  readonly next: string
  /** Matches the output of a failed test. */
  readonly failed: string
  /** The first group captures a failed test's name in its output. */
  readonly name?: string
  /** The images that the tests need; default is all. Some tests ask for one that does not exist. */
  readonly image?: string
  /** Lines that count the results. */
  readonly summary: string
  /** Lines that name what failed. */
  readonly failure: string
  /** The line in a failed test's output that says why. */
  readonly cause?: string
  /** Lines of a test that tries again and again, instead of failing. */
  readonly retry?: string
}

export interface TestRun {
  readonly suite: TestSuite
  /** Each mode has its own namespace, so that a short run does not stop a long one. */
  readonly namespace: string
  /** The time limit of the tests. */
  readonly testSeconds: number
  /** Whether the run outlives a lost runner: the next run in the same mode resumes waiting for it. Its files are copied from the cluster. */
  readonly lasting: boolean
  /** What the tests create outside of `namespace`, as paths of the API. It is deleted with the run. */
  readonly alsoCreated: readonly string[]
}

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

/** Runs the tests in the cluster, waits for their end, and deletes what they created, except a lasting run that goes on. */
export async function runTests(options: TestRunOptions): Promise<Verdict> {
  const { context, run, evaluate } = options
  const { name, title } = run.suite
  let last: TestProgress | undefined
  let isKept = false
  try {
    last = await startRun(options)
    if (last.phase === 'Refused') return refusedTests(last)
    if (last.continued) context.log.info(`an earlier run of the ${title} is still there, and continues`)
    isKept = run.lasting
    const { stopped, last: final } = await waitForEnd(options, last)
    last = final
    isKept = run.lasting && last.phase === 'Running' && !stopped
    if (isKept)
      return fail(
        'tests-still-running',
        `could not wait for the end of the tests: ${last.reason}`,
        `They continue in the cluster. Run ${step('verify-ha')} again with the same value of ${name}: it waits for their result.`,
        { undecided: true },
      )
    const verdict = stopped ?? evaluate(last)
    const hasResults = run.lasting && ['Succeeded', 'Failed'].includes(last.phase)
    const hasLog = last.phase === (stopped ? 'Running' : 'Failed')
    const { paths, fault } = await copyFiles(options, { hasResults, hasLog })
    isKept = hasResults && fault !== undefined
    return withFiles(verdict, { paths, fault }, isKept)
  } finally {
    if (isKept) context.log.notice(`the ${title} are still in the cluster, in the namespace ${run.namespace}`)
    else if (!last?.cleaned) await cleanUp(options)
  }
}

const withFiles = (verdict: Verdict, { paths, fault }: CopiedResults, isKept: boolean): Verdict => ({
  ...verdict,
  ...('remedy' in verdict && paths[0] && { remedy: `${verdict.remedy} The whole log is in ${paths[0]}.` }),
  evidence: [...(verdict.evidence ?? []), ...paths.map((path) => `results: ${path}`)],
  notes:
    fault === undefined
      ? []
      : [
          `the results could not be copied: ${fault}${isKept ? `. Run ${step('verify-ha')} again to copy them` : ''}`,
        ],
})

interface CopiedResults {
  readonly paths: readonly string[]
  readonly fault?: string | undefined
}

/**
 * Copies the results, or the pod's log if there are none. A failure is returned and not thrown, because the
 * verdict matters more: the results then stay in the cluster for the next run.
 */
async function copyFiles(
  options: TestRunOptions,
  { hasResults, hasLog }: { hasResults: boolean; hasLog: boolean },
): Promise<CopiedResults> {
  const { context, servers, directory } = options
  const run = { ...options.run, lasting: hasResults }
  const files = hasResults ? run.suite.files : run.suite.files.slice(0, hasLog ? 1 : 0)
  const server = servers.find(({ state }) => state === 'running')
  if (!server || !directory || !files.length) return { paths: [] }
  try {
    return { paths: await copyResults(context, run, server, { directory, files }) }
  } catch (error) {
    context.signal.throwIfAborted()
    return { paths: [], fault: firstLineOf(error) }
  }
}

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

/**
 * Copies files of a run through one server to a directory of this machine. Nothing is changed, except that the job's secrets are redacted.
 * @returns the paths
 * @throws UserError if a part of a file can't be read
 */
async function copyResults(
  context: CheckContext,
  run: TestRun,
  server: ClusterNode,
  { directory, files }: { directory: string; files: readonly string[] },
): Promise<string[]> {
  await withPath(directory, () => mkdir(directory, { recursive: true }))
  const paths: string[] = []
  for (const file of files) {
    const path = join(directory, file)
    const bytes = await readPacked(context, run, server, file)
    const text = bytes.toString()
    const redacted = context.redact?.(text) ?? text
    // A log need not be valid UTF-8.
    await writeTextFile(path, redacted === text ? bytes : redacted)
    paths.push(path)
  }
  return paths
}

async function readPacked(
  { runner }: CheckContext,
  run: TestRun,
  server: ClusterNode,
  name: string,
): Promise<Buffer> {
  const [file] = await readFileParts(
    (part, nodes) => runner.run(fileScript(run, name, part), nodes),
    [server],
  )
  if (!file || file.fault)
    throw new UserError(`${server.name}: ${name}: ${file?.fault ?? 'no answer'}`, { code: 'file-unreadable' })
  // gzip's checksum shows whether anything is missing.
  return unpack(file.packed, 256)
}
