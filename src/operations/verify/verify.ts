import { findChain, withChainSettings } from '../../context/chain.ts'
import type { Context } from '../../context/context.ts'
import { openContext } from '../../context/open-context.ts'
import { readRequest } from '../../context/read-spec.ts'
import { withStoredSettings } from '../../context/resolve-settings.ts'
import { withRenewedCredentials } from '../../context/with-renewed-credentials.ts'
import { timeFrom } from '../../decisions/state/expiry.ts'
import { allNodes } from '../../decisions/state/nodes.ts'
import { timeTag } from '../../decisions/state/tags.ts'
import { formatAge } from '../../decisions/values/format-age.ts'
import { assertClusterExists } from '../../phases/known-clusters.ts'
import { sourceOf } from '../../platform/machines/find-machines.ts'
import type { Kit } from '../../runtime/define-action.ts'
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
import { endChain } from './end-chain.ts'

type Inputs = Parsed<VerifyInputs> & {
  'cluster-name'?: string | undefined
  'instance-ids': readonly string[]
  'instance-tags': readonly string[]
}

export async function runVerifyHa(inputs: Inputs, kit: Kit<ReportOutput>): Promise<void> {
  const log = kit.log.scoped('verify-ha')
  const { spec, requested } = readRequest(inputs.given)
  const context = openContext(spec, { ...kit, log })
  const options = verifyOptions(inputs, kit)
  await awaitEarlierVerifications(context.spec.clusterName, { ...kit, log })
  const isSelection = inputs['instance-ids'].length > 0 || inputs['instance-tags'].length > 0
  if (!isSelection)
    await assertClusterExists(context).catch(async (error: unknown) => {
      if (kit.isWholeJob) throw error
      // The next steps of a job read verdict and report without a cluster too. One check is enough for that, and `error` has the reason.
      await verifyCluster(context, { ...options, checks: ['api'], drills: [], settleTime: 0 })
        .then((report) => publishReport(report, { ...kit, log }, inputs))
        .catch(() => undefined)
      throw error
    })
  const verify = async () => {
    const chain = isSelection ? undefined : findChain(context, kit.env, 'started')
    const known = isSelection
      ? context
      : await withStoredSettings(context, withChainSettings(requested, chain))
    // A role that only verifies can't read the settings, and may neither hold the cluster nor move its expiry.
    if (chain && known.spec !== context.spec) return endChain(known, chain, inputs, { ...kit, log })
    await assertTimeLeft(context, options)
    const report = await (isSelection
      ? verifySelection(context, options, inputs)
      : verifyCluster(known, options))
    await publishReport(report, { ...kit, log }, inputs)
  }
  await (outlivesCredentials(options) ? withRenewedCredentials(context, kit.env, verify) : verify())
}

const DRILL_SECONDS = 600

/** A role that verifies may not move the expiry. @throws UserError if the cluster would expire while a machine is powered off, or during a long suite */
async function assertTimeLeft({ clock, nodes, spec }: Context, options: VerifyOptions): Promise<void> {
  const all = allNodes(await nodes()).filter((node) => sourceOf(node).hasTimers)
  const seconds =
    suiteSeconds(options) +
    (hasDrills(options) || all.some(({ underDrill }) => underDrill) ? DRILL_SECONDS : 0)
  const first = all.find(({ expiresAt }) => seconds && expiresAt < timeFrom(clock.now(), seconds))
  if (first)
    throw new UserError(
      `${spec.clusterName} expires at ${timeTag(first.expiresAt)}, and this verification may take ${formatAge(seconds)}`,
      { code: 'expiry-too-near', hint: `Nothing was changed. Run ${step('cluster', { ttl: '1d' })} first.` },
    )
}

/** Verifies the selected machines, which are only read unless something else is requested. */
function verifySelection(context: Context, options: VerifyOptions, inputs: Inputs): Promise<Report> {
  const { 'cluster-name': name, 'instance-ids': ids, 'instance-tags': tags } = inputs
  const { conformance, connectivityTest, cisImage, profile } = options
  return verifyWith(
    { ...selectedContextOf(context, { ids, tags }, name), conformance, connectivityTest, cisImage },
    // The checks that the quick profile leaves out would create pods.
    { ...options, profile: profile === 'full' ? profile : 'quick' },
  )
}
