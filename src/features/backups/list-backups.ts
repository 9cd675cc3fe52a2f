import { type S3Location, s3Url } from '../../decisions/values/s3-url.ts'
import type { S3Context } from '../../platform/aws/call-s3.ts'
import { listObjects, type StoredFile } from '../../platform/aws/s3.ts'
import { batches } from '../../runtime/batches.ts'
import { snapshotsIn, takenAt } from './backup-record.ts'

export interface ListedBackup {
  /** What `restore-from` takes. */
  readonly url: string
  /** Milliseconds since the epoch. */
  readonly takenAt: number
  readonly bytes: number
}

// Each folder takes a request. A recursive listing would go through whatever else the bucket holds.
const FOLDERS_AT_ONCE = 25

/**
 * The backups in a folder and in its direct subfolders, where `backup-to` puts those of each cluster. By folder, then the oldest first.
 * @throws UserError if S3 refuses
 */
export async function listBackups(context: S3Context, location: S3Location): Promise<ListedBackup[]> {
  const { bucket, key } = location
  const top = await listObjects(context, { bucket, key: key && `${key}/` })
  const toBackup = (file: StoredFile) => ({
    url: s3Url({ bucket, key: file.key }),
    takenAt: takenAt(file),
    bytes: file.bytes,
  })
  const found = [snapshotsIn(top.files)]
  const listFolder = async (folder: string) =>
    snapshotsIn((await listObjects(context, { bucket, key: folder })).files)
  for (const folders of batches(top.folders, FOLDERS_AT_ONCE))
    found.push(...(await Promise.all(folders.map(listFolder))))
  return found.flat().map(toBackup)
}
