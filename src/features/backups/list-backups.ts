import { type S3Location, s3Url } from '../../decisions/values/s3-url.ts'
import type { S3Context } from '../../platform/aws/call-s3.ts'
import { listObjects } from '../../platform/aws/s3.ts'
import { UserError } from '../../runtime/errors.ts'
import { type StoredFile, snapshotsIn, takenAt } from './decisions/backup-record.ts'

export interface ListedBackup {
  /** What `restore-from` takes. */
  readonly url: string
  /** Milliseconds since the epoch. */
  readonly takenAt: number
  readonly bytes: number
}

// Each folder takes a request, and a bucket may hold anything.
const MOST_FOLDERS = 200

/**
 * The backups in a folder and in its direct subfolders, where `backup-to` puts those of each cluster. By folder, then the oldest first.
 * @throws UserError if S3 refuses, or there are too many subfolders
 */
export async function listBackups(context: S3Context, location: S3Location): Promise<ListedBackup[]> {
  const { bucket, key } = location
  const top = await listObjects(context, { bucket, key: key && `${key}/` })
  if (top.folders.length > MOST_FOLDERS)
    throw new UserError(`backups: ${s3Url(location)} has more than ${MOST_FOLDERS} subfolders`, {
      code: 'too-many-folders',
      hint: `Specify the folder of one cluster, such as ${s3Url(location)}/CLUSTER.`,
    })
  const toBackup = (file: StoredFile) => ({
    url: s3Url({ bucket, key: file.key }),
    takenAt: takenAt(file),
    bytes: file.bytes,
  })
  const found = [snapshotsIn(top.files)]
  for (const folder of top.folders)
    found.push(snapshotsIn((await listObjects(context, { bucket, key: folder })).files))
  return found.flat().map(toBackup)
}
