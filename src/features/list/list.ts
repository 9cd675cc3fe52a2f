import { findKeptVolumes } from '../../actions/teardown/doubtful.ts'
import type { Context } from '../../context/context.ts'
import { describeAccount, openAccount } from '../../context/open-context.ts'
import { HOURS_A_MONTH } from '../../decisions/price/price.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { parseS3Url, type S3Location, s3Url } from '../../decisions/values/s3-url.ts'
import { newScan, type RegionScan } from '../../platform/aws/region-scan.ts'
import { skipOutages } from '../../platform/aws/skip-outages.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import type { Settings } from '../../settings/table/settings.ts'
import { listBackups } from '../backups/list-backups.ts'
import { snapshotsOf } from '../machine-images/baked-image.ts'
import { findImageSnapshots } from '../machine-images/baked-images.ts'
import { snapshotCosts } from '../plan/estimate-cost.ts'
import { newestSave, type Save } from '../saves/saved-cluster.ts'
import { findSaves } from '../saves/saves.ts'
import { type ListContext, listClusters } from './list-clusters.ts'
import {
  backupLists,
  backupsOutput,
  type List,
  listLines,
  listMarkdown,
  listOutput,
  listsOf,
  savedOutput,
  volumeLists,
} from './tables.ts'

export async function runList(
  { 'aws-region': given, backups }: Pick<Settings, 'aws-region'> & { backups?: string | undefined },
  io: ActionIo<'clusters' | 'saved' | 'volumes' | 'backups'>,
): Promise<void> {
  const { log } = io
  const context = openAccount(given, io)
  const folder = parseS3Url(backups ?? '')
  const account = describeAccount(context.aws)
  const lists = folder
    ? await findBackupList(context, folder, io)
    : await findClusterLists(
        { ...context, aws: skipOutages(context.aws, ['elb', 'iam', 's3', 'ssm', 'sts']) },
        io,
      )
  log.info(await account)
  for (const line of lists.flatMap((list) => ['', ...listLines(list)])) log.info(line)
  if (lists.length) await io.summary([await account, ...lists.map(listMarkdown)].join('\n\n'))
}

async function findBackupList(
  context: ListContext,
  folder: S3Location,
  io: ActionIo<'backups'>,
): Promise<List[]> {
  const backups = await listBackups(context, folder)
  io.output('backups', JSON.stringify(backupsOutput(backups)))
  if (!backups.length) context.log.info(`${s3Url(folder)} has no backups`)
  return backupLists(backups, context.clock.now())
}

async function findClusterLists(
  context: ListContext,
  io: ActionIo<'clusters' | 'saved' | 'volumes'>,
): Promise<List[]> {
  const { aws, clock, log } = context
  const scan = newScan()
  const clusters = await listClusters(context, scan)
  const [saves, volumes] = await Promise.all([listSaves(context, scan), findKeptVolumes(context)])
  io.output('volumes', JSON.stringify(volumes))
  io.output('clusters', JSON.stringify(listOutput(clusters, aws.region)))
  io.output('saved', JSON.stringify(savedOutput(saves)))
  if (!clusters.length) log.info(`${aws.region} has no rke2-action clusters`)
  return [...listsOf(clusters, saves, clock.now()), ...volumeLists(volumes)]
}

export interface ListedSave extends Save {
  readonly status: 'ready' | 'expired' | 'replaced' | 'incomplete'
  /** Size of its snapshots; undefined if unknown, like their price. */
  readonly gib: number | undefined
  readonly usdPerMonth: number | undefined
}

/** Every save of the region. What the role may not read causes a warning. */
export async function listSaves(
  context: Pick<Context, 'aws' | 'clock' | 'log'>,
  scan?: RegionScan,
): Promise<ListedSave[]> {
  const { aws, clock, log } = context
  const warn = (what: string) => (error: unknown) =>
    void log.warning(`could not list ${what}: ${firstLineOf(error)}`)
  const saves = await findSaves(aws, undefined, scan).catch(warn('saved clusters'))
  if (!saves?.length) return []
  const now = clock.now()
  const [snapshots, spentOn] = await Promise.all([
    findImageSnapshots(aws.ec2, tagKeys.saved).catch(warn('the sizes of saved clusters')),
    snapshotCosts(context),
  ])
  return saves.map((save) => {
    const gib = snapshots && snapshotsOf(save.images, snapshots).reduce((sum, one) => sum + one.gib, 0)
    const month =
      gib === undefined ? undefined : spentOn([{ gib, createdAt: now - HOURS_A_MONTH * 3_600_000 }])
    return {
      ...save,
      status: statusOf(save, saves, now),
      gib,
      usdPerMonth: month && 'usd' in month ? month.usd : undefined,
    }
  })
}

function statusOf(save: Save, saves: readonly Save[], now: number): ListedSave['status'] {
  if (!save.complete) return 'incomplete'
  if (save.expiresAt <= now) return 'expired'
  return newestSave(saves, save.name) === save ? 'ready' : 'replaced'
}
