import { assertOwner } from '../../context/assert-owner.ts'
import { findJobCluster } from '../../context/chain.ts'
import type { Context } from '../../context/context.ts'
import { openContext } from '../../context/open-context.ts'
import { runSteps } from '../../context/phase.ts'
import { type Requested, readRequest } from '../../context/read-spec.ts'
import { withStoredSettings } from '../../context/resolve-settings.ts'
import { settingsOfStep } from '../../context/step-settings.ts'
import { noteUserSettings } from '../../context/user-settings.ts'
import { withRenewedCredentials } from '../../context/with-renewed-credentials.ts'
import { timeFrom } from '../../decisions/state/expiry.ts'
import { allNodes } from '../../decisions/state/nodes.ts'
import { timeTag } from '../../decisions/state/tags.ts'
import { formatAge } from '../../decisions/values/format-age.ts'
import { assertClusterExists } from '../../phases/known-clusters.ts'
import { withExpiryExtended } from '../../phases/lifetime/ensure-expiry.ts'
import { holdOnFailure } from '../../phases/lifetime/hold.ts'
import { updateJobCluster } from '../../platform/github/job-records.ts'
import { sourceOf } from '../../platform/machines/find-machines.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { UserError } from '../../runtime/errors.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import { step } from '../../runtime/next-step.ts'
import { selectedContextOf } from '../../verify/checks/probes/selected-nodes.ts'
import { awaitEarlierVerifications } from '../../verify/finish-verification.ts'
import { publishReport, type ReportOutput } from '../../verify/publish-report.ts'
import type { Report } from '../../verify/report/report.ts'
import { type VerifyOptions, verifyCluster, verifyWith } from '../../verify/verify-cluster.ts'
import {
  hasDrills,
  outlivesCredentials,
  suiteSeconds,
  type VerifyInputs,
  verifyOptions,
} from '../../verify/verify-inputs.ts'
import { verifyRun } from '../../verify/verify-run.ts'
import { endVerification } from '../frame/end-verification.ts'
import { untilJobDeadline } from './job-deadline.ts'

type VerifyActionInputs = Parsed<VerifyInputs> & {
  'cluster-name'?: string | undefined
  'instance-ids': readonly string[]
  'instance-tags': readonly string[]
}

export async function runVerifyHa(parsed: VerifyActionInputs, io: ActionIo<ReportOutput>): Promise<void> {
  const log = io.log.scoped('verify-ha')
  const { spec, requested } = readRequest(parsed.given)
  const inputs = { ...parsed, expectsEncryption: requested.chosen['wireguard'] === true }
  const context = openContext(spec, { ...io, log })
  const options = verifyOptions(inputs, io)
  await awaitEarlierVerifications(context.spec.clusterName, { ...io, log })
  const isSelection = inputs['instance-ids'].length > 0 || inputs['instance-tags'].length > 0
  if (!isSelection) await assertOwner(context)
  if (!isSelection)
    await assertClusterExists(context).catch(async (error: unknown) => {
      if (io.isWholeJob) throw error
      // The next steps of a job read verdict and report without a cluster too. One check is enough for that, and `error` has the reason.
      await verifyCluster(context, { ...options, checks: ['api'], drills: [], settleTime: 0 })
        .then((report) => publishReport(report, { ...io, log }, inputs))
        .catch(() => undefined)
      throw error
    })
  const verify = async () => {
    if (!isSelection) return verifyOwn(context, requested, inputs, { ...io, log })
    await assertTimeLeft(context, options)
    await publishReport(await verifySelection(context, options, inputs), { ...io, log }, inputs)
  }
  await (outlivesCredentials(options) ? withRenewedCredentials(context, io.env, verify) : verify())
}

/** After this job's start of the cluster it verifies as `up` would: with start-up times, and the comparison with a restored backup. */
async function verifyOwn(
  opened: Context,
  given: Requested,
  inputs: VerifyActionInputs,
  io: ActionIo<ReportOutput>,
): Promise<void> {
  const { env } = io
  if (!io.isWholeJob) noteUserSettings(opened.spec.clusterName, inputs.given, env)
  const requested = io.isWholeJob
    ? given
    : await settingsOfStep(opened, given, { step: 'verify-ha', env, given: inputs.given })
  const context = await withStoredSettings(opened, requested)
  const { chain } = findJobCluster(context, env)
  // A role that only verifies can't read the settings, and may neither hold the cluster nor move its expiry.
  const { hasStoredSettings, spec } = context
  const start = hasStoredSettings && chain?.stage === 'started' && !chain.isContinued && chain
  const holds = start || (hasStoredSettings && spec.holdOnFailure !== undefined)
  const ending = [...endVerification(context, inputs, io), ...(holds ? holdOnFailure(context) : [])]
  const limited = (verify: (own: Context) => Promise<void>) => () => untilJobDeadline(context, env, verify)
  if (start) {
    updateJobCluster(env, spec.clusterName, { chain: undefined })
    const verification = { ...inputs, 'wait-for': 'verified', restored: start.isRestored } as const
    return withExpiryExtended(context, () =>
      runSteps([limited((own) => verifyRun(own, verification, io, start)), ...ending]),
    )
  }
  const options = verifyOptions(inputs, io)
  await assertTimeLeft(context, options)
  await runSteps([
    limited(async (own) => publishReport(await verifyCluster(own, options), io, inputs)),
    ...ending,
  ])
}

const DRILL_SECONDS = 600
/** With a probe, a drill may lose several nodes: usually one for each of a database's three replicas. */
const USUAL_LOSSES = 3

/** A role that verifies may not move the expiry. @throws UserError if the cluster would expire while a machine is powered off, or during a long suite */
async function assertTimeLeft({ clock, nodes, spec }: Context, options: VerifyOptions): Promise<void> {
  const all = allNodes(await nodes()).filter((node) => sourceOf(node).hasTimers)
  const losses = options.traffic?.probe && !options.victim ? USUAL_LOSSES : 1
  const seconds =
    suiteSeconds(options) +
    (hasDrills(options) || all.some(({ underDrill }) => underDrill) ? losses * DRILL_SECONDS : 0)
  const first = all.find(({ expiresAt }) => seconds && expiresAt < timeFrom(clock.now(), seconds))
  if (first)
    throw new UserError(
      `${spec.clusterName} expires at ${timeTag(first.expiresAt)}, and this verification may take ${formatAge(seconds)}`,
      { code: 'expiry-too-near', hint: `Nothing was changed. Run ${step('cluster', { ttl: '1d' })} first.` },
    )
}

/** Verifies the selected machines, which are only read unless something else is requested. */
function verifySelection(
  context: Context,
  options: VerifyOptions,
  inputs: VerifyActionInputs,
): Promise<Report> {
  const { 'cluster-name': name, 'instance-ids': ids, 'instance-tags': tags } = inputs
  const { conformance, connectivityTest, cisImage, profile } = options
  return verifyWith(
    { ...selectedContextOf(context, { ids, tags }, name), conformance, connectivityTest, cisImage },
    // The checks that the quick profile leaves out would create pods.
    { ...options, profile: profile === 'full' ? profile : 'quick' },
  )
}
