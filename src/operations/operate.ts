import { assertRolesExist, repairRoles } from '../actions/provision-nodes/repair-roles.ts'
import { publishReport } from '../actions/verify-ha/publish-report.ts'
import { endVerification, readPending } from '../actions/verify-ha/verify-cluster.ts'
import { endStart, verifyRun } from '../actions/verify-ha/verify-run.ts'
import { assertOwner } from '../context/assert-owner.ts'
import type { Context, OpenedContext, ResolvedContext } from '../context/context.ts'
import { openContext, reportAccount } from '../context/open-context.ts'
import { ownership } from '../context/ownership.ts'
import { runPhases, runSteps } from '../context/phase.ts'
import { withRunningVersions } from '../context/running-versions.ts'
import { noteUserSettings, pointToSettings, readUserSettings } from '../context/user-settings.ts'
import { withRenewedCredentials } from '../context/with-renewed-credentials.ts'
import { allowsRunner } from '../decisions/network/group-rules.ts'
import { isSameRun } from '../decisions/state/lease.ts'
import { prepareRecording, startRecording } from '../features/diagnosis/recording.ts'
import { assertSameCluster } from '../phases/assert-same-cluster.ts'
import { closeAbandoned } from '../phases/close-addresses.ts'
import { withRequestedExpiry } from '../phases/lifetime/ensure-expiry.ts'
import { currentCloud } from '../platform/aws/cloud.ts'
import { canFallBack } from '../platform/aws/fallback.ts'
import { callerIdentity } from '../platform/aws/identity.ts'
import { expectDeletion } from '../platform/github/job-deletions.ts'
import type { JobRecord } from '../platform/github/job-files.ts'
import { noteUse } from '../platform/github/job-records.ts'
import { findJobRole, hasIdentityToken } from '../platform/github/renew-credentials.ts'
import { runUrl } from '../platform/github/run-url.ts'
import { deferAbort } from '../runtime/defer-abort.ts'
import type { ActionIo } from '../runtime/define-action.ts'
import { firstLineOf } from '../runtime/errors.ts'
import type { Parsed } from '../runtime/inputs.ts'
import { thisStep } from '../runtime/next-step.ts'
import { readRequest } from '../settings/read-request.ts'
import { changesCluster, repairsRoles } from '../settings/resolve/intent.ts'
import { type Operation, type Plan, planOperation, type Work } from './operation.ts'
import { setClusterOutputs } from './outputs.ts'
import { AFTER_ANY_CHANGE } from './start-table.ts'
import { withClusterLease } from './with-cluster-lease.ts'

/**
 * The frame of every operation on a cluster: lease, credentials, settings, plan, expiry, outputs and verification.
 * With the input `dry-run` it ends after the plan.
 */
export async function operate<Inputs extends Parsed, Planned extends Plan, Output extends string>(
  operation: Operation<Inputs, Planned, Output>,
  typed: Inputs & { readonly 'dry-run'?: boolean },
  given: ActionIo<Output>,
): Promise<Planned> {
  const inputs = await withMirrorOfCloud(typed, given)
  const { spec, requested } = readRequest(inputs.given, given.log)
  const deferred = deferAbort(given.signal)
  // The frame sets only outputs that the operation has asked for.
  const io = { ...(given as ActionIo<string>), signal: deferred.signal, deferred }
  const plan = async (opened: OpenedContext) => {
    if ('dry-run' in inputs) await reportAccount(opened)
    const planned = await planOperation(operation, opened, { options: inputs, requested })
    if ('dry-run' in inputs) io.output('steps', JSON.stringify(planned.plan.steps))
    return planned
  }
  if (inputs['dry-run']) {
    const opened = openContext(spec, io)
    await assertSameCluster(opened.aws, spec.clusterName, io)
    return (await plan(opened)).plan
  }

  const { clusterName, clusterOwner, awsRegion, timeout } = spec
  // Check before taking the lease, which would lock the owner out. The plan checks again, because the name
  // may change hands meanwhile.
  await assertOwner(openContext({ clusterName, clusterOwner, awsRegion, timeout }, io))
  if (!io.isWholeJob) noteUserSettings(spec.clusterName, inputs.given, io.env)
  const leased = { ...io, shares: operation.intent === 'use' }
  return withClusterLease(spec, leased, async (opened, note) => {
    const run = async () => {
      const startedAt = io.clock.now()
      await assertSameCluster(opened.aws, spec.clusterName, io)
      await (repairsRoles(operation.intent) ? repairRoles : assertRolesExist)(opened)
      const runner = operation.prepareRunner?.(opened) ?? opened.runner
      const { context, plan: planned } = await plan(opened)
      const work = operation.work(planned, inputs, { ...io, note })
      // Register the teardown after planning, so that a mistyped name can't delete another cluster.
      note({ heldLease: true, ...(await prepareTeardown(context, work, io)) })
      note({ allowsRunner: allowsRunner(context.spec), reached: context.aws.policy.outages.reached.all() })
      await closeFormerRunners(context)
      if (work.explainsFailure) {
        note({ logsOf: spec.logsOf })
        prepareRecording(opened, io)
      }
      const setOutputs = async (now = context) => {
        if (changesCluster(operation.intent)) await setClusterOutputs(now, io)
      }
      const afterChange = () => runPhases(changesCluster(operation.intent) ? AFTER_ANY_CHANGE : [], context)
      await carryOut(context, work, runner, { io, startedAt, setOutputs, afterChange })
      return planned
    }
    if (operation.isShort?.(inputs, io)) return run()
    return withRenewedCredentials(opened, io.env, run, `If they expire, run ${thisStep()} again to resume.`)
  })
}

/** Any run closes what a lost runner has left open. One whose role may not do that still has its own work to do. */
async function closeFormerRunners(context: ResolvedContext): Promise<void> {
  const { spec, log, signal, changes } = context
  if (!allowsRunner(spec) || !changes.view.exists) return
  await closeAbandoned({ ...context, cluster: spec.clusterName }).catch((error: unknown) => {
    if (!canFallBack(error, signal)) throw error
    log.warning(`addresses that nobody needs any more may stay open: ${firstLineOf(error)}`)
  })
}

interface Frame {
  readonly io: ActionIo<string>
  readonly startedAt: number
  readonly setOutputs: (context?: ResolvedContext) => Promise<void>
  readonly afterChange: () => Promise<void>
}

/** Runs the parts of `work` in order, and keeps the cluster from expiring. Only the phases use `runner`. */
async function carryOut(context: ResolvedContext, work: Work, runner: Context['runner'], frame: Frame) {
  const { afterChange, io, setOutputs } = frame
  const runChange = () => changeAndVerify(context, work, frame)
  await withRequestedExpiry(context, () =>
    runSteps([
      setOutputs,
      () => runPhases(work.phases, { ...context, runner }),
      { if: 'always', run: () => setOutputs().catch(() => undefined) },
      () => (work.aroundChange ? work.aroundChange(runChange) : runChange()),
      { if: 'always', run: afterChange },
      async () => work.startsRecording && startRecording(context, io),
      async () => work.onSuccess?.(context),
      ...(work.onFailure?.(context) ?? []),
    ]),
  ).catch((error: unknown) => {
    throw pointToSettings(error, readUserSettings(context.spec, io.env))
  })
}

/** On a local cloud with a real RKE2, releases come through that cloud's mirror. */
async function withMirrorOfCloud<Inputs extends Parsed>(inputs: Inputs, io: ActionIo): Promise<Inputs> {
  const { withMirror } = currentCloud()
  if (!withMirror) return inputs
  const { spec, requested } = readRequest(inputs.given)
  return await withMirror(inputs, { spec, chosen: requested.chosen }, io)
}

async function changeAndVerify(
  given: ResolvedContext,
  { change, verify, checkChange }: Work,
  { io, startedAt, setOutputs }: Frame,
): Promise<void> {
  const during = await change?.run(given, io).finally(() => setOutputs().catch(() => undefined))
  if (!verify) {
    if (!change || !during) return
    const failed = (await checkChange?.(given)) ?? []
    const verdict = failed.length ? 'fail' : during.verdict
    const report = {
      ...during,
      ...(await readPending(given)),
      verdict,
      findings: [...failed, ...during.findings],
    }
    return publishReport(report, { ...io, log: io.log.scoped(change.name) }, change.paths)
  }
  // A change may have brought another version.
  const context = verify['wait-for'] && !during ? given : await withRunningVersions(given)
  if (during) await setOutputs(context)
  const log = io.log.scoped('verify-ha')
  const { connect } = verify
  const endOfStart = connect && (() => endStart({ ...context, log }, connect))
  await runSteps([
    () => verifyRun(context, verify, { ...io, log }, { startedAt, during, endOfStart }),
    ...endVerification(context, verify, io),
  ])
}

/** Returns what the post step needs. Logs a notice before any work if it may delete another run's cluster. */
async function prepareTeardown(
  context: ResolvedContext,
  { mayDelete }: Work,
  io: ActionIo,
): Promise<Partial<JobRecord>> {
  const { aws, changes, log, run, spec } = context
  const { clusterName: cluster, teardown, machines } = spec
  const isAgeUnknown = changes.mayHaveRun
  const existedBefore = isAgeUnknown || changes.progress !== 'new'
  if (!mayDelete || teardown === 'never') return { existedBefore, isAgeUnknown }
  if (!io.isWholeJob) noteUse(io.env, cluster, 'deletes')
  const [caller, owner] = await Promise.all([callerIdentity(aws.sts), ownership(context)])
  const consequence =
    teardown === 'on-failure' && existedBefore
      ? `the cluster ${isAgeUnknown ? 'may have data' : 'already works'}, so teardown: on-failure will not delete it`
      : `teardown: ${teardown} now applies to the whole cluster`
  if (existedBefore || !isSameRun(owner, { run: run.id, repository: run.repository }))
    log.notice(`${cluster} was created by ${runUrl(owner)}, and this run takes it over: ${consequence}`)
  if (!io.isWholeJob) expectDeletion(io.env, cluster, caller.arn)
  // STS may have been down when the lease was taken, and the post step needs the role to renew its credentials.
  const role = hasIdentityToken(io.env) ? await findJobRole(aws) : undefined
  return { existedBefore, isAgeUnknown, teardown, account: caller.account, machines, role }
}
