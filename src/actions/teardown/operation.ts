import { assertOwner, ClusterOwnedError } from '../../context/assert-owner.ts'
import type { Context } from '../../context/context.ts'
import { needingOnlyEc2 } from '../../context/needing-only-ec2.ts'
import { openAccount, reportAccount } from '../../context/open-context.ts'
import { doubtMarkdown } from '../../decisions/state/doubt.ts'
import { findSaves } from '../../features/saves/saves.ts'
import { assertSameCluster, ClusterReplacedError } from '../../phases/assert-same-cluster.ts'
import { describeMissingCluster } from '../../phases/known-clusters.ts'
import { optionalClients } from '../../platform/aws/call-options.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import { describeFailedCall, isUnexpectedRefusal, warnOfFallback } from '../../platform/aws/fallback.ts'
import { newScan, type RegionScan } from '../../platform/aws/region-scan.ts'
import { startCancelDeadline } from '../../platform/github/cancel-deadline.ts'
import { readJobId } from '../../platform/github/job-records.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { OUTCOME } from '../../runtime/events.ts'
import { step } from '../../runtime/next-step.ts'
import type { Settings } from '../../settings/table/settings.ts'
import { awaitEarlierVerifications } from '../verify-ha/finish-verification.ts'
import { listResidue } from './find-resources.ts'
import { warnAboutRemains } from './remains.ts'
import { teardownUnderLease } from './teardown-under-lease.ts'
import { teardownUnlessKept } from './teardown-unless-kept.ts'

type DownInputs = Pick<
  Settings,
  'cluster-name' | 'cluster-owner' | 'aws-region' | 'timeout' | 'on-busy' | 'protect'
> & {
  'only-own': boolean
  'keep-existing': boolean
  'dry-run': boolean
  'job-status': string
}

export async function runTeardown(
  { 'cluster-name': cluster, 'aws-region': region, timeout, ...options }: DownInputs,
  io: ActionIo<'residue' | 'removed' | 'doubtful'>,
): Promise<void> {
  const { signal, output } = io
  const log = io.log.scoped('teardown')
  const context = { ...openAccount(region, io, { timeout }), cluster, log }
  const spec = { clusterName: cluster, clusterOwner: options['cluster-owner'] }
  const owned = { ...context, spec, env: io.env }
  if (options['job-status'] === 'cancelled') startCancelDeadline(io, options['job-status'])
  await assertOwner({ ...owned, aws: needingOnlyEc2(context) })
  if (options['job-status'] !== 'cancelled')
    await awaitEarlierVerifications(cluster, { ...io, log }).catch((error: unknown) => {
      signal.throwIfAborted()
      log.warning(`deleting ${cluster} without a verification result: ${firstLineOf(error)}`)
    })
  const { 'only-own': onlyOwn, 'keep-existing': keepExisting, 'dry-run': dryRun, protect } = options
  const reason = { because: 'named', by: 'cluster-name' } as const
  // The scan reads nothing until the first search, which runs under the lease.
  const scan = newScan()
  const check = async (aws: AwsClients) => {
    await assertOwner({ ...owned, aws })
    await assertSameCluster(aws, cluster, { asOf: io.asOf, mayLackMachines: true, scan })
  }
  if (dryRun) await reportAccount(context)
  const deletion = { ...context, scan, timeout, reason, protect, onlyOwn, keepExisting, dryRun }
  // A job that has asked for a cluster itself is no cleanup job: it runs beside the job that holds the lease,
  // and may just have been refused.
  const isCleanup = readJobId(io.env) === undefined
  const { residue, removed, doubtful } = await (dryRun
    ? check(context.aws).then(() => teardownUnlessKept(deletion))
    : teardownUnderLease(deletion, { onBusy: options['on-busy'], isCleanup }, check).catch(
        async (error: unknown) => {
          if (!(error instanceof ClusterReplacedError || error instanceof ClusterOwnedError))
            await warnAboutRemains(context, error)
          throw error
        },
      ))
  if (!listResidue(removed).length && !listResidue(residue).length)
    log.notice(await describeMissingCluster(context.aws, cluster, scan), OUTCOME)
  await reportSaves(context, cluster, scan)
  output('residue', JSON.stringify(residue))
  output('removed', JSON.stringify(removed))
  output('doubtful', JSON.stringify(doubtful))
  if (doubtful.length) await io.summary(doubtMarkdown(doubtful))
}

/** A teardown leaves saves alone, so this names the saves that the user may think are deleted. It also works if the role may not list them. */
async function reportSaves(
  { aws, log }: Pick<Context, 'aws' | 'log'>,
  cluster: string,
  scan: RegionScan,
): Promise<void> {
  const saves = await findSaves(optionalClients(aws), undefined, scan).catch((error: unknown) => {
    if (isUnexpectedRefusal(error))
      warnOfFallback({ aws, log }, 'saves are not listed, and none is deleted', describeFailedCall(error))
    return []
  })
  const advice = (name: string) =>
    `To delete all saves named ${name}, along with everything that has expired in the region, run ${step('sweep', { 'delete-saved': name })}.`
  if (saves.some(({ name }) => name === cluster))
    log.notice(`${cluster} is a saved cluster and was not deleted. ${advice(cluster)}`, OUTCOME)
  for (const { id, name } of saves.filter((save) => save.cluster === cluster && !save.complete))
    log.warning(
      `the save ${id} is incomplete and costs money. A sweep deletes it unless EC2 can still finish it. ${advice(name)}`,
    )
}
