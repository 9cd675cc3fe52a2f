import { rm } from 'node:fs/promises'
import { runSteps } from '../../context/phase.ts'
import { allNodes } from '../../decisions/state/nodes.ts'
import { holdOnFailure } from '../../phases/lifetime/hold.ts'
import { states } from '../../platform/github/job-files.ts'
import { endsSoon, lastLinesOf, stopProcess } from '../../runtime/background-process.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { UserError } from '../../runtime/errors.ts'
import { step } from '../../runtime/next-step.ts'
import { waitFor } from '../../runtime/wait-for.ts'
import { publishReport, type ReportOutput } from './publish-report.ts'
import type { Report } from './report/report.ts'
import {
  findDirectories,
  logOf,
  progressOf,
  readProcess,
  readRequest,
  type VerificationOutcome,
} from './verification-files.ts'
import {
  contextOf,
  longestSeconds,
  type VerificationRequest,
  verifyRequested,
} from './verification-request.ts'

type ReportIo = ActionIo<ReportOutput>

/** Whether the step has started a verification in the background that has no verdict yet. */
export const awaitsVerdict = (io: Pick<ActionIo, 'state'>): boolean => Boolean(states.verification.get(io))

/**
 * Waits for the verification that the step has started in the background, and publishes its report. If its process was killed, the
 * cluster is verified now.
 * @throws UserError when the verdict is not pass, or there is none
 */
export async function finishVerification(given: ReportIo): Promise<void> {
  const io = { ...given, log: given.log.scoped('verify-ha') }
  const directory = states.verification.get(io) ?? ''
  const request = readRequest(directory)
  try {
    if (!request)
      throw new UserError(`there is no verdict: a step of this job has deleted ${directory}`, {
        code: 'verification-deleted',
        hint: `Keep that directory, or set wait-for: verified. To verify the cluster now, run ${step('verify-ha')}.`,
      })
    await runSteps([() => publishVerdict(directory, request, io), ...holdOnFailure(contextOf(request, io))])
  } finally {
    await stopVerification(io)
  }
}

async function publishVerdict(directory: string, request: VerificationRequest, io: ReportIo): Promise<void> {
  const report = await reportOf(directory, request, io)
  if (report.verdict === 'fail' && !allNodes(await contextOf(request, io).nodes()).length)
    throw new UserError(`${request.cluster} was deleted before it was verified, so there is no verdict`, {
      code: 'cluster-deleted',
      hint: 'Another run or a person deleted it. This run’s own teardown waits for the verdict.',
    })
  await publishReport(report, io, request.paths)
}

async function reportOf(directory: string, request: VerificationRequest, io: ReportIo): Promise<Report> {
  const outcome = await awaitOutcome(directory, request, io)
  io.log.info(`log of the background verification:\n${lastLinesOf(logOf(directory), Infinity)}`)
  if (outcome && 'report' in outcome) return outcome.report
  io.log.warning(
    `the background verification ${outcome ? 'failed' : 'was killed or crashed'}: verifying ${request.cluster} now`,
  )
  return await verifyRequested(request, io)
}

const awaitOutcome = (
  directory: string,
  request: VerificationRequest,
  io: Pick<ActionIo, 'log' | 'clock' | 'signal'>,
): Promise<VerificationOutcome | undefined> =>
  waitFor({
    ...io,
    what: `the verdict on ${request.cluster}`,
    withinSeconds: longestSeconds(request),
    next: `Set a longer timeout, or run ${step('verify-ha')}.`,
    probe: async () => {
      const progress = progressOf(directory)
      return 'now' in progress ? { notYet: progress.now } : { done: progress.ended }
    },
  })

/** Stops the verification, if it still runs, and deletes its files: a cancelled job has no verdict. */
export async function stopVerification({ state }: Pick<ActionIo, 'state'>): Promise<void> {
  const directory = states.verification.get({ state })
  if (!directory) return
  const started = readProcess(directory)
  // On the command line the verification runs in this process, whose signal has already stopped it.
  if (started?.pid === process.pid) await endsSoon(() => 'ended' in progressOf(directory))
  else if (started) await stopProcess(started)
  await rm(directory, { recursive: true, force: true })
  states.verification.save({ state }, '')
}

/**
 * Waits until no earlier step of this job verifies the cluster: a drill, a change or a deletion would make its checks fail, and two
 * verifications would use the same pods.
 */
export async function awaitEarlierVerifications(
  cluster: string,
  io: Pick<ActionIo, 'log' | 'clock' | 'signal' | 'tempDirectory'>,
): Promise<void> {
  for (const directory of findDirectories(cluster, io.tempDirectory)) {
    const request = readRequest(directory)
    if (request) await awaitOutcome(directory, request, io)
  }
}
