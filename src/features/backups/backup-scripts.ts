import { gzipSync } from 'node:zlib'
import * as z from 'zod'
import { defineScript, end } from '../../platform/nodes/define-script.ts'
import { linkPython } from '../../platform/nodes/lib/link.ts'
import signRequest from '../../platform/nodes/scripts/shared/sign-request.py'
import snapshots from '../../platform/nodes/scripts/shared/snapshots.py'
import ssmEndpoint from '../../platform/nodes/scripts/shared/ssm-endpoint.py'
import backupFiles from './scripts/backup-files.py'
import installBody from './scripts/install-backup.sh'
import removeBody from './scripts/remove-backup.sh'
import s3Client from './scripts/s3-client.py'
import saveSnapshotBody from './scripts/save-snapshot.sh'
import takeBackupBody from './scripts/take-backup.py'

export const backupProgram = () =>
  linkPython([ssmEndpoint, signRequest, s3Client, backupFiles, snapshots, takeBackupBody].join('\n'))

const packedProgram = () => gzipSync(backupProgram()).toString('base64')

/** Long enough for a database of several gigabytes. */
export const SNAPSHOT_SECONDS = 3600

interface BackupConfig {
  /** Empty if backups stay on the server. */
  readonly bucket: string
  readonly folder: string
  readonly keep: number
  /** 0 without a schedule. */
  readonly everySeconds: number
  /** Instance ids, in the order in which they take a backup that is due. */
  readonly servers: readonly string[]
  /** etcd has this key as long as the sealed token is the cluster's. */
  readonly bootstrapKey: string
  /** Encrypts the snapshots that go to the bucket. */
  readonly snapshotKey: string
  /** The fields that all backup records share. */
  readonly record: object
}

/** Prepares a server for backups. A scheduled backup in progress starts over. */
export const installBackup = (config: BackupConfig) =>
  defineScript({
    name: 'install-backup',
    body: installBody,
    answer: z.object({}),
    settings: {
      PROGRAM: packedProgram(),
      BACKUP_CONFIG: JSON.stringify(config),
      SCHEDULED: String(config.everySeconds > 0),
    },
  })

/** Ends a server's schedule, and makes it forget its destination. Deletes no backup. */
export const removeBackupProgram = () =>
  defineScript({ name: 'remove-backup', body: removeBody, answer: z.object({}) })

const bucketContent = z.object({
  /** The newest whole backup of this cluster; null if there is none. */
  newest: z.object({ place: z.string(), ageSeconds: z.number() }).nullable(),
})
export type BucketContent = z.output<typeof bucketContent>

/** Lists the bucket with the server's role. The answer is null if it has no bucket. It brings the program along, as the installed one may be older. */
export const findNewestBackup = () =>
  defineScript({
    name: 'find-newest-backup',
    body: 'cd "$OWN_DATA/backups"\npython3 -IS -c "$(base64 -d <<<"$PROGRAM" | gunzip)" newest >&3',
    answer: bucketContent.nullable(),
    settings: { PROGRAM: packedProgram() },
  })

const takenBackup = z.object({
  // Validated strictly, because `place` becomes an output, which a workflow may insert into a script.
  place: z.string().regex(/^(s3:\/)?\/[\w.+=@:/-]+\.db$/),
  objects: z.int(),
  bytes: z.int(),
  /** Why older files were not deleted. */
  tidyError: z.string().optional(),
})
export type TakenBackup = z.output<typeof takenBackup>

/** Takes a backup and reads it back. */
export const backUpNow = () =>
  defineScript({
    name: 'take-backup',
    body: 'python3 -IS "$OWN_DATA/backups/backup.py" now >&3',
    answer: takenBackup,
    timeoutSeconds: SNAPSHOT_SECONDS,
  })

/** Saves a snapshot of etcd. Its file name begins with `name`, and it replaces the earlier snapshot of that name. Runs on a server. */
export const saveSnapshotScript = (name: string) =>
  defineScript({
    name: 'save-snapshot',
    body: saveSnapshotBody,
    settings: { NAME: name },
    answer: z.object({ end }),
    timeoutSeconds: 300,
  })
