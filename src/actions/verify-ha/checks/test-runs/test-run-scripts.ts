import * as z from 'zod'
import { crashList } from '../../../../decisions/failures/crash-loop.ts'
import {
  compressPython,
  defineScript,
  end,
  pythonFunction,
} from '../../../../platform/nodes/define-script.ts'
import { filePart } from '../../../../platform/nodes/file-parts.ts'
import type { Script } from '../../../../platform/nodes/node-runner.ts'
import allowTests from '../scripts/allow-tests.py'
import readFile from '../scripts/check-tests-file.sh'
import pollBody from '../scripts/check-tests-poll.sh'
import reportProgress from '../scripts/check-tests-progress.py'
import functions from '../scripts/check-tests-run.sh'
import start from '../scripts/check-tests-start.sh'
import stop from '../scripts/check-tests-stop.sh'
import { allowAll, longestLife } from './test-run-manifest.ts'
import type { TestRun } from './test-suite.ts'

const progress = z.object({
  /** The pod's phase; Missing if there is no pod, Leftover while an earlier run is being deleted: then start again. Refused if admission forbids the run. */
  phase: z.string(),
  /** Why the pod does not run: ImagePullBackOff, Unschedulable …; empty if it runs. */
  reason: z.string(),
  node: z.string(),
  /** After the pod has ended: the summary, or the log's last lines if there is none. Before that: why its images are missing. */
  lines: z.array(z.string()),
  /** Number of tests: selected, 0 until they start; run; and failed. */
  total: z.number(),
  done: z.number(),
  failed: z.number(),
  /** Why the first tests failed: the first line of each test's output, and its line with the error. */
  causes: z.array(z.object({ test: z.string(), line: z.string() })).default([]),
  /** While the tests run: the last ones that have failed. */
  failedNames: z.array(z.string()).default([]),
  /** The images that pods are waiting for in vain. After the end: those that failed tests lacked. */
  unpulled: z.array(z.object({ image: z.string(), cause: z.string() })).default([]),
  /** How many of the failed tests lacked an image. */
  failedWithoutImage: z.number().default(0),
  /** How many of them failed because the user's admission rules refused an object, and the first such messages. */
  refused: z.number().default(0),
  refusals: z.array(z.string()).default([]),
  /** The last failed attempt of a test that is still trying; else empty. */
  retry: z.string().default(''),
  /** Before the first test: the tests' own pods that are not ready, and why. */
  unready: z.array(z.string()).default([]),
  crashes: crashList,
  /** Whether an earlier run was still there, and continues. */
  continued: z.boolean(),
  /** Whether all of the run's objects were deleted. */
  cleaned: z.boolean(),
  end,
})
export type TestProgress = z.output<typeof progress>

/** How the API server words the refusal of a webhook, a policy, a quota and Pod Security. For both grep -E and Python. */
const REFUSAL = `(admission webhook [^ ]+ denied the request|ValidatingAdmissionPolicy '.+ denied request|(exceeded|failed) quota: |violates PodSecurity ).*`

const TIMEOUT_SECONDS = 60

const poll = () => `${pythonFunction('report_progress', compressPython(reportProgress))}${pollBody}`

// kubectl reads a stream of JSON objects.
const documentsOf = (objects: readonly object[]) => objects.map((object) => JSON.stringify(object)).join('\n')

const script = <Answer>(
  { suite, namespace, alsoCreated }: TestRun,
  name: string,
  body: string,
  settings: Record<string, string>,
  answer: z.ZodType<Answer>,
  timeoutSeconds = TIMEOUT_SECONDS,
): Script<Answer> =>
  defineScript({
    name: `check-${suite.name}-${name}`,
    body: `${suite.readLog ? pythonFunction('read_log', suite.readLog) : ''}${body}`,
    siblings: { 'check-tests-run': functions, 'check-tests-poll': poll() },
    settings: {
      NAMESPACE: namespace,
      POD: suite.name,
      ALSO: alsoCreated.join(' '),
      INTERRUPT: suite.cleansUpOnInterrupt ? 'true' : '',
      ...settings,
    },
    answer,
    timeoutSeconds,
  })

/** Settings of a script that waits. The objects of a lasting run are needed until its files are read. */
const waiting = ({ suite, lasting }: TestRun, withinSeconds: number) => ({
  WITHIN: String(withinSeconds),
  KEEP: lasting ? 'true' : '',
  LABEL: suite.namespaceLabel ?? '',
  REFUSAL,
  PATTERNS: JSON.stringify(suite.log),
})

/** Starts the run and waits on the node for its end: a run that takes less than `withinSeconds` needs no second command. */
export const startScript = (
  run: TestRun,
  manifest: readonly object[],
  image: string,
  withinSeconds: number,
) =>
  script(
    run,
    'start',
    `${run.suite.namespaceLabel ? pythonFunction('allow_tests', compressPython(allowTests)) : ''}${start}`,
    {
      POLICY: JSON.stringify(allowAll({})),
      ...waiting(run, withinSeconds),
      MANIFEST: documentsOf(manifest),
      IMAGE: run.lasting ? image : '',
      LONGEST: String(longestLife(run)),
    },
    progress,
    TIMEOUT_SECONDS + withinSeconds,
  )

/** Waits for the end of the run. */
export const pollScript = (run: TestRun, withinSeconds: number) =>
  script(run, 'poll', poll(), waiting(run, withinSeconds), progress, TIMEOUT_SECONDS + withinSeconds)

/** Reads a part of a file of a run, packed by gzip. Part 0 must be read first, and all parts on the same server. */
export const fileScript = (run: TestRun, file: string, part: number) =>
  script(
    run,
    'file',
    readFile,
    { FILE: file, LOG: file === run.suite.logFile || !run.lasting ? 'true' : '', PART: String(part) },
    filePart,
    120,
  )

export const stopScript = (run: TestRun) => script(run, 'stop', stop, {}, z.object({ end }))
