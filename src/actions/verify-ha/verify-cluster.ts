import type { Context } from '../../context/context.ts'
import type { Step } from '../../context/phase.ts'
import { allNodes, type MachineCounts } from '../../decisions/state/nodes.ts'
import { checkKey } from '../../features/backups/backup-key.ts'
import { ifWithoutPods, restoreCheck } from '../../features/backups/restore-check.ts'
import { resumeRecording } from '../../features/diagnosis/recording.ts'
import { awaitOtherDrill, healKilledDrill } from '../../features/drills/other-drill.ts'
import { runDrills } from '../../features/drills/run-drills.ts'
import { runUndisturbed } from '../../features/drills/run-undisturbed.ts'
import type { TrafficOptions } from '../../features/drills/traffic-inputs.ts'
import { awaitFirstChecks } from '../../phases/balancer/health-checks.ts'
import { jobFiles } from '../../platform/github/job-files.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { DETAIL } from '../../runtime/events.ts'
import { readPendingSettings } from '../../settings/settings-to-verify.ts'
import { isIsolated } from '../../settings/table/spec.ts'
import { loadChecks } from './checks/all-checks.ts'
import type { CheckContext } from './checks/probes/check-context.ts'
import { checkContextOf } from './checks/probes/check-context-of.ts'
import { selectedContextOf } from './checks/probes/selected-nodes.ts'
import type { Check } from './checks/verdict/check.ts'
import { followCauses } from './checks/verdict/follow-causes.ts'
import { type KnownFailure, withKnownFailures } from './checks/verdict/known-failures.ts'
import { ifApplicable, type Selection, selectChecks } from './checks/verdict/select-checks.ts'
import { lostQuorumFirst, reportOf, toCheckFinding, toSkipped } from './findings.ts'
import type { Report } from './report/report.ts'
import { hasDrills, type VerifyInputs } from './verify-inputs.ts'

export interface VerifyOptions
  extends Selection,
    Pick<
      CheckContext,
      'conformance' | 'connectivityTest' | 'cisImage' | 'expectsEncryption' | 'testNamespace'
    > {
  readonly knownFailures: readonly KnownFailure[]
  /** Names of drills; empty is none. */
  readonly drills: readonly string[]
  /** The node or pod that drills power off. */
  readonly victim?: string | undefined
  /** Whether the cluster has just been restored. Later on, only an isolated cluster still matches its backup. */
  readonly restored?: boolean | undefined
  /** Seconds. */
  readonly settleTime: number
  /** Seconds. */
  readonly longestWriteGap: number
  readonly traffic?: TrafficOptions
}

/** Waits for the last phases of a start, which run at the same time as the checks. */
export type EndOfStart = Required<Pick<CheckContext, 'awaitBalancer' | 'awaitStart'>>

/**
 * Runs the selected checks, then, only if none failed, the drills. An unhealthy cluster is a result, never an exception.
 * @param wanted how many machines there should be, if this run knows: the machines' own tags may be from a larger cluster
 */
export async function verifyCluster(
  context: Context,
  options: VerifyOptions,
  wanted?: MachineCounts,
  start?: EndOfStart,
): Promise<Report> {
  const [report, pending] = await Promise.all([
    runVerification(context, options, wanted, start),
    readPending(context),
  ])
  return { ...report, ...pending }
}

/** The report's `pendingSettings`, or `unknown` if they can't be read. Reporting a fault of AWS is left to the checks. */
export async function readPending(context: Context): Promise<Pick<Report, 'pendingSettings'>> {
  const pendingSettings = await readPendingSettings(context).catch((error: unknown) => {
    if (!context.signal.aborted)
      context.log.warning(`it is not known whether settings are pending: ${firstLineOf(error)}`)
    return ['unknown']
  })
  return pendingSettings.length ? { pendingSettings } : {}
}

async function runVerification(
  context: Context,
  options: VerifyOptions,
  wanted?: MachineCounts,
  start?: EndOfStart,
): Promise<Report> {
  const { conformance, connectivityTest, cisImage } = options
  // Only the two counts are copied, because advice prints this object and callers pass the whole spec.
  const counts = wanted && { servers: wanted.servers, agents: wanted.agents }
  const awaitBalancer = async () => (options.settleTime ? awaitFirstChecks(context) : undefined)
  const checkContext = {
    ...checkContextOf(context, counts),
    conformance,
    connectivityTest,
    cisImage,
    awaitBalancer,
    checkBackupKey: () => checkKey(context),
    ...start,
  }
  if (!options.restored && !isIsolated(context.spec)) return verifyWith(checkContext, options)
  const usual = await loadChecks()
  const restore = restoreCheck(isIsolated(context.spec))
  const checks = [restore, ...(isIsolated(context.spec) ? usual.map(ifWithoutPods) : usual)]
  const hasNames = options.checks.some((item) => !item.startsWith('!'))
  const withRestore = hasNames ? { ...options, checks: [restore.name, ...options.checks] } : options
  return verifyWith(checkContext, withRestore, checks)
}

/** Verifies any cluster, also outside of AWS. */
export async function verifyWith(
  context: CheckContext,
  options: VerifyOptions,
  given?: readonly Check[],
): Promise<Report> {
  const checks = (given ?? (await loadChecks()))
    .map(context.isForeign ? ifApplicable : (check) => check)
    .map((check) => withKnownFailures(check, options.knownFailures))
  const startedAt = context.clock.now()
  await healKilledDrill(context)
  const nodes = await context.nodes()
  const { selected, left, startsPods } = selectChecks(options, checks, startedAt)
  const { expectsEncryption, testNamespace } = options
  context.log.info(`running checks: ${selected.map(({ name }) => name).join(', ') || 'none'}`, DETAIL)
  const results = followCauses(
    await runUndisturbed(
      { ...context, startsPods, expectsEncryption, testNamespace },
      selected,
      options.settleTime,
    ),
  ).toSorted(lostQuorumFirst)
  await context.awaitStart?.()
  for (const note of results.flatMap(({ verdict }) => verdict.notes ?? [])) context.log.warning(note)
  const findings = [
    ...results.map((result) => ({
      ...toCheckFinding(context, result, nodes),
      ...(result.follows && { follows: [...result.follows] }),
      startedAfter: (result.startedAt - startedAt) / 1000,
    })),
    ...left.map(({ check, skipped }) => toSkipped(check, skipped)),
  ]
  const drilled = await runDrills(context, { checked: findings, nodes, startedAt }, options)
  return reportOf(context, nodes, [...findings, ...drilled], startedAt)
}

/** The steps that follow every verification of our own clusters, in verify-ha and in other operations. */
export const endVerification = (context: Context, inputs: VerifyInputs, io: ActionIo): Step[] => [
  // A server that a drill has powered off has lost its recorder.
  { if: 'always', run: async () => hasDrills(inputs) && resumeRecording(context, io) },
  // With a probe, it may be the application that has failed.
  { if: 'failure', run: async () => inputs.probe ?? jobFiles.clusterFailed.set(io.env) },
]

/** Verifies the selected machines, which are only read unless something else is requested. */
export function verifySelection(
  context: Context,
  options: VerifyOptions,
  { name, ids, tags }: { name: string | undefined; ids: readonly string[]; tags: readonly string[] },
): Promise<Report> {
  const { conformance, connectivityTest, cisImage, profile } = options
  return verifyWith(
    {
      ...selectedContextOf(context, { ids, tags }, name),
      conformance,
      connectivityTest,
      cisImage,
      checkBackupKey: () => checkKey(context),
    },
    // The checks that the quick profile leaves out would create pods.
    { ...options, profile: profile === 'full' ? profile : 'quick' },
  )
}

/** verify-ha takes no lease. The machines that its drill has switched off must not be started while it measures. */
export async function awaitRunningDrill(context: Context): Promise<void> {
  if (allNodes(await context.nodes()).some(({ underDrill }) => underDrill))
    await awaitOtherDrill(checkContextOf(context))
}
