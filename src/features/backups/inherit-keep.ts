import { text } from 'node:stream/consumers'
import type { OpenedContext } from '../../context/context.ts'
import { backupFolder } from '../../decisions/permissions/snapshot-policy.ts'
import { names } from '../../decisions/state/names.ts'
import { type S3Location, s3Url } from '../../decisions/values/s3-url.ts'
import { canFallBack } from '../../platform/aws/fallback.ts'
import { readSecret } from '../../platform/aws/parameters.ts'
import { getObject, listObjects } from '../../platform/aws/s3.ts'
import { readSettings } from '../../platform/aws/settings.ts'
import { settingOf } from '../../runtime/next-step.ts'
import { parseJson } from '../../runtime/parse-json.ts'
import type { Requested } from '../../settings/resolve/request.ts'
import { parseSettings } from '../../settings/stored/kept-settings.ts'
import type { Settings } from '../../settings/table/settings.ts'
import { unsealRecord } from './backup-key.ts'
import { backupRecord, newestOfEachCluster, recordOf } from './backup-record.ts'
import { MOST_BACKUPS } from './backup-settings.ts'

/**
 * A restored cluster and a copy have the CA of their original, so their servers prune its backups as their own. When such a cluster first gets
 * `backup-to`, and the user gives no `backup-keep`, this adds the number of the original's newest backup in that folder.
 * @throws UserError if the folder that the user gave can't be listed
 */
export async function inheritBackupKeep(context: OpenedContext, requested: Requested): Promise<Requested> {
  const { aws, log, spec } = context
  const given: Partial<Settings> = requested.chosen
  const inherited: Partial<Settings> = (given.isolate === false && requested.restore?.original.settings) || {}
  const folder = backupFolder({ ...inherited, ...given }['backup-to'], spec.clusterName)
  if (!folder || 'backup-keep' in given) return requested
  const stored = parseSettings((await readSettings(aws.ssm, spec.clusterName)) ?? '{}')
  if (stored['backup-to'] || !(requested.restore || stored['restore-from'] || stored['from']))
    return requested
  const token = requested.restore?.token ?? (await readSecret(aws.ssm, names.token(spec.clusterName)))
  const newest = await readNewestSecrets(context, folder).catch((error: unknown) => {
    // A bucket that only the backup names may be gone, which must not stop the restore.
    if (given['backup-to'] || !canFallBack(error, context.signal)) throw error
    return [undefined]
  })
  const own = newest.find((secrets) => secrets && secrets.token === token)
  const keep = own && parseSettings(own.settings)['backup-keep']
  if (keep) return { ...requested, backupKeep: Number(keep) }
  if (!newest.includes(undefined)) return requested
  log.warning(
    `${s3Url(folder)} has backups whose settings can’t be read, so it is unknown how many you keep. The last ${MOST_BACKUPS} are kept until you set another number, such as ${settingOf('backup-keep', 14)}`,
  )
  return { ...requested, backupKeep: MOST_BACKUPS }
}

/** The secrets in the newest backup of each cluster that has used a folder, the newest first; undefined for one that can't be read. */
async function readNewestSecrets(context: OpenedContext, { bucket, key }: S3Location) {
  const { files } = await listObjects(context, { bucket, key: `${key}/` })
  const read = async (snapshot: string) => {
    const json = await getObject(context, { bucket, key: recordOf(snapshot) }, text)
    return await unsealRecord(context, backupRecord.parse(parseJson(json)))
  }
  return await Promise.all(newestOfEachCluster(files).map((file) => read(file.key).catch(() => undefined)))
}
