import { setMaxListeners } from 'node:events'
import { appendFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { accountVariables } from '../../platform/aws/account.ts'
import { states } from '../../platform/github/job-files.ts'
import { systemClock } from '../../runtime/clock.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { describeError, UserError } from '../../runtime/errors.ts'
import { fileLog } from '../../runtime/file-log.ts'
import { surviveLostOutput } from '../../runtime/lost-output.ts'
import { processMark } from '../../runtime/process-mark.ts'
import { required } from '../../runtime/required.ts'
import { programInDist, startInBackground } from '../../runtime/start-in-background.ts'
import { writeReport } from './publish-report.ts'
import { compare } from './report/changes.ts'
import type { Report } from './report/report.ts'
import { createFiles, logOf, readRequest, writeOutcome, writeProcess } from './verification-files.ts'
import { type VerificationRequest, verifyRequested } from './verification-request.ts'

/** Verifies the cluster while the next steps of the job run. The post step waits for the verdict: see finish-verification.ts. */
export async function startVerification(
  request: VerificationRequest,
  io: ActionIo<'verdict'>,
  program = programInDist('verification'),
): Promise<void> {
  const { cluster } = request
  const directory = await createFiles(request, io.tempDirectory)
  // From now on the job can't succeed without a verdict.
  states.verification.save(io, directory)
  io.output('verdict', 'pending')
  if (io.isWholeJob) await verifyHere(directory, io)
  else await startProcess(directory, program)
  const next = io.isWholeJob
    ? 'The verdict follows at the end.'
    : `The job waits for the verdict at its end, and fails if it is not pass. Log: ${logOf(directory)}`
  io.log.notice(`${cluster} is up, but not verified yet. The checks are running in the background. ${next}`)
  await io.summary(
    `## ⏳ \`${cluster}\` is up\n\nIt was **not verified yet** when this step ended. The job waits for the verdict at its end, and fails if that is not pass.`,
  )
}

/** Verifies in this process, which lives until the job ends, so its signals and credentials apply. */
async function verifyHere(directory: string, io: ActionIo): Promise<void> {
  const log = logOf(directory)
  await writeProcess(directory, { pid: process.pid, mark: processMark(), log })
  const inFile = fileLog((line) => appendFileSync(log, line))
  // The verification writes its outcome even after an error. If that fails, the disk is full or its directory deleted.
  void verifyInBackground(directory, { ...io, log: inFile }).catch(() => undefined)
}

async function startProcess(directory: string, program: string): Promise<void> {
  const env = { ...process.env, ...accountVariables(), [VERIFICATION_DIRECTORY]: directory }
  const { started } = await startInBackground({ program, env, log: logOf(directory) })
  await writeProcess(directory, started)
}

/** The environment variable with the directory of the verification. */
const VERIFICATION_DIRECTORY = 'RKE2_ACTION_VERIFICATION'

/**
 * Carries out the verification of a directory, and writes its outcome there.
 * @param publish is called with the report, before the outcome is written
 */
async function verifyInBackground(
  directory: string,
  io: Pick<ActionIo, 'log' | 'clock' | 'signal' | 'env'>,
  publish: (report: Report, request: VerificationRequest) => Promise<unknown> = async () => {},
): Promise<void> {
  const request = readRequest(directory)
  if (!request) return
  const { log } = io
  const outcome = await writeOutcome(directory, async () => {
    const report = await verifyRequested(request, { ...io, log: log.scoped('verify-ha') })
    await publish(report, request)
    return report
  })
  if ('failure' in outcome) log.error(outcome.failure)
  else log.info(`verdict: ${outcome.report.verdict}`)
}

/** The process that verifies a cluster while the next steps of the job run. Those steps may read its report as soon as it is there. */
export async function runVerificationProcess(): Promise<void> {
  // The disk of its log may be full.
  surviveLostOutput()
  const directory = required(process.env[VERIFICATION_DIRECTORY], VERIFICATION_DIRECTORY)
  const log = fileLog((line) => void process.stdout.write(line))
  const over = new AbortController()
  setMaxListeners(0, over.signal)
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(name, () =>
      over.abort(new UserError(`The verification was stopped (${name}).`, { code: 'cancelled' })),
    )
  const io = { log, clock: systemClock, signal: over.signal, env: process.env }
  try {
    await verifyInBackground(directory, io, (report, { paths }) =>
      writeReport(compare(report, paths['compare-with']), { tempDirectory: dirname(directory) }, paths),
    )
  } catch (error) {
    log.error(describeError(error))
  }
}
