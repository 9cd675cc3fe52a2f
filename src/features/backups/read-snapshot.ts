import { open, stat } from 'node:fs/promises'
import { resolve } from 'node:path'
import type { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import type { OpenedContext } from '../../context/context.ts'
import { parseS3Url, type S3Location, s3Url } from '../../decisions/values/s3-url.ts'
import { getObject, listObjects, type StoredFile } from '../../platform/aws/s3.ts'
import { messageOf, UserError } from '../../runtime/errors.ts'
import { parseJson } from '../../runtime/parse-json.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import {
  backupRecord,
  caOf,
  newestOfEachCluster,
  newestSnapshot,
  recordOf,
  snapshotsIn,
  takenAt,
} from './backup-record.ts'
import type { BackupSnapshot } from './restore-faults.ts'
import { inspectSnapshot } from './snapshot-file.ts'

/** A snapshot file, whose `key` is a URL or a path. */
type FoundSnapshot = StoredFile & { readonly hasRecord: boolean }

export const cannotRestore = (place: string, faults: readonly string[], hint = ''): UserError =>
  new UserError(`restore-from: ${place} can’t be restored: ${faults.join('\n  and ')}`, {
    code: 'snapshot-unusable',
    hint: `${hint} Nothing was created.`.trim(),
  })

/** Finds the snapshot that `restore-from` means, and reads all of it. @throws UserError if there is none, or it is damaged */
export async function readSnapshot(
  context: OpenedContext,
  source: string,
  findToken: (backup: Pick<BackupSnapshot, 'place' | 'record'>) => Promise<string>,
): Promise<BackupSnapshot> {
  const location = parseS3Url(source)
  const found = await (location ? findInS3(context, location) : findFile(resolve(source)))
  const place = found.key
  const refuse = (fault: string) =>
    cannotRestore(place, [fault], 'Copy the snapshot again, or choose an earlier one.')
  context.log.info(`checking ${place}`)
  const parsed = found.hasRecord
    ? backupRecord.safeParse(parseJson(await read(context, recordOf(place), text)))
    : undefined
  if (parsed?.error)
    throw refuse(`its record ${recordOf(place)} is corrupt, or from a newer release of rke2-action`)
  const record = parsed?.data
  const packing = { findToken: () => findToken({ place, record }) }
  const inspected = await read(context, place, (stream) => inspectSnapshot(stream, record?.revision, packing))
  if ('fault' in inspected) throw refuse(inspected.fault)
  if (!inspected.content.rke2Version)
    throw refuse('it is not from an RKE2 cluster, because none of its nodes runs RKE2')
  return { ...inspected, place, record, takenAt: record ? Date.parse(record.createdAt) : takenAt(found) }
}

async function read<T>(
  context: OpenedContext,
  place: string,
  consume: (stream: Readable) => Promise<T>,
): Promise<T> {
  const location = parseS3Url(place)
  try {
    if (location) return await getObject(context, location, consume)
    return await consume((await open(place)).createReadStream())
  } catch (error) {
    if (!(error as NodeJS.ErrnoException).syscall) throw error
    throw cannotRestore(
      place,
      [messageOf(error)],
      'The snapshot must be readable and fit in the temporary directory.',
    )
  }
}

async function findFile(path: string): Promise<FoundSnapshot> {
  const [file, record] = await Promise.all(
    [path, recordOf(path)].map((one) => stat(one).catch(() => undefined)),
  )
  if (!file?.isFile())
    throw cannotRestore(
      path,
      [file ? 'it is not a file' : 'there is no such file'],
      'Specify an etcd snapshot file, or s3://BUCKET/FOLDER.',
    )
  return { key: path, modifiedAt: file.mtimeMs, bytes: file.size, hasRecord: record !== undefined }
}

async function findInS3(context: OpenedContext, location: S3Location): Promise<FoundSnapshot> {
  const { bucket, key } = location
  const beside = await listObjects(context, { bucket, key: key.replace(/\.db$/, '') })
  const named = beside.files.find((file) => file.key === key)
  const { files, folders } = named || !key ? beside : await listObjects(context, { bucket, key: `${key}/` })
  const file = named ?? newestSnapshot(files)
  if (!named) assertOneCluster(location, files)
  if (file)
    return {
      ...file,
      key: s3Url({ bucket, key: file.key }),
      hasRecord: files.some((one) => one.key === recordOf(file.key)),
    }
  const below = folders.slice(0, 5).map((folder) => s3Url({ bucket, key: folder }))
  throw cannotRestore(
    s3Url(location),
    ['there is no snapshot'],
    below.length
      ? `Specify the folder of one cluster: ${below.join(', ')}.`
      : `To list the bucket, run aws s3 ls --recursive s3://${bucket}.`,
  )
}

/** The newest backup may be that of an empty cluster which has taken the name. @throws UserError if the folder has those of several clusters */
function assertOneCluster(folder: S3Location, files: readonly StoredFile[]): void {
  const newest = newestOfEachCluster(files)
  if (newest.length < 2) return
  const choices = newest.map((file) => {
    const count = snapshotsIn(files).filter((one) => caOf(one) === caOf(file)).length
    return `\n  ${s3Url({ ...folder, key: file.key })} (${(file.bytes / 1_000_000).toFixed(1)} MB, the newest of ${pluralize(count, 'backup')})`
  })
  throw new UserError(
    `restore-from: ${s3Url(folder)} has the backups of several clusters, so nothing was created`,
    {
      code: 'backups-ambiguous',
      hint: `To keep using the folder, move the other clusters’ files out of it: the last eight characters of a name identify the cluster. Or set restore-from to one backup:${choices.join('')}`,
    },
  )
}
