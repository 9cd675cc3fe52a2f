import { assertOwner } from '../../context/assert-owner.ts'
import { findJobCluster } from '../../context/chain.ts'
import type { Context } from '../../context/context.ts'
import { openContext } from '../../context/open-context.ts'
import { runSteps } from '../../context/phase.ts'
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
import { settingsOfStep } from '../../settings/observe/step-settings.ts'
import { readRequest } from '../../settings/read-request.ts'
import type { Requested } from '../../settings/resolve/request.ts'
import { withStoredSettings } from '../../settings/settings-to-verify.ts'
import { awaitEarlierVerifications } from './finish-verification.ts'
import { untilJobDeadline } from './job-deadline.ts'
import { publishReport, type ReportOutput } from './publish-report.ts'
import { endVerification, type VerifyOptions, verifyCluster, verifySelection } from './verify-cluster.ts'
import {
  hasDrills,
  outlivesCredentials,
  suiteSeconds,
  type VerifyInputs,
  verifyOptions,
} from './verify-inputs.ts'
import { verifyRun } from './verify-run.ts'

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
  if (!isSelection) {
    await assertOwner(context)
    await assertClusterExists(context).catch(async (error: unknown) => {
      if (io.isWholeJob) throw error
      // Later steps read the verdict and the report even if there is no cluster. One check is enough to write them.
      await verifyCluster(context, { ...options, checks: ['api'], drills: [], settleTime: 0 })
        .then((report) => publishReport(report, { ...io, log }, inputs))
        .catch(() => undefined)
      throw error
    })
  }
  const verify = async () => {
    if (!isSelection) return verifyOwn(context, requested, inputs, { ...io, log })
    await assertTimeLeft(context, options)
    const { 'cluster-name': name, 'instance-ids': ids, 'instance-tags': tags } = inputs
    await publishReport(await verifySelection(context, options, { name, ids, tags }), { ...io, log }, inputs)
  }
  await (outlivesCredentials(options) ? withRenewedCredentials(context, io.env, verify) : verify())
}

/**
 * Verifies a cluster that this program created. If this job has just started it, the verification is that of `up`:
 * with start-up times, and the comparison with a restored backup.
 */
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
  const withDeadline = (verify: (limited: Context) => Promise<void>) => () =>
    untilJobDeadline(context, env, verify)
  if (start) {
    updateJobCluster(env, spec.clusterName, { chain: undefined })
    const verification = {
      ...inputs,
      'wait-for': 'verified',
      restored: start.isRestored,
      testNamespace: start.testNamespace,
    } as const
    return withExpiryExtended(context, () =>
      runSteps([withDeadline((limited) => verifyRun(limited, verification, io, start)), ...ending]),
    )
  }
  const options = verifyOptions(inputs, io)
  await assertTimeLeft(context, options)
  await runSteps([
    withDeadline(async (limited) => publishReport(await verifyCluster(limited, options), io, inputs)),
    ...ending,
  ])
}

const DRILL_SECONDS = 600
/** With a probe, a drill may lose several nodes: usually one for each of a database's three replicas. */
const USUAL_LOSSES = 3

/** A role that verifies may not move the expiry. @throws UserError if the cluster would expire while a machine is powered off, or during a long suite */
async function assertTimeLeft({ clock, nodes, spec }: Context, options: VerifyOptions): Promise<void> {
  const withTimers = allNodes(await nodes()).filter((node) => sourceOf(node).hasTimers)
  const losses = options.traffic?.probe && !options.victim ? USUAL_LOSSES : 1
  const involvesDrill = hasDrills(options) || withTimers.some(({ underDrill }) => underDrill)
  const seconds = suiteSeconds(options) + (involvesDrill ? losses * DRILL_SECONDS : 0)
  const expiring = withTimers.find(({ expiresAt }) => seconds && expiresAt < timeFrom(clock.now(), seconds))
  if (expiring)
    throw new UserError(
      `${spec.clusterName} expires at ${timeTag(expiring.expiresAt)}, and this verification may take ${formatAge(seconds)}`,
      { code: 'expiry-too-near', hint: `Nothing was changed. Run ${step('cluster', { ttl: '1d' })} first.` },
    )
}
