import * as z from 'zod'
import type { StoredFile } from '../../platform/aws/s3.ts'

const kinds = z.record(z.string(), z.object({ count: z.int(), hash: z.string() }))
/** The objects of a cluster by kind: how many, and one hash of their keys and values. */
export type Kinds = z.output<typeof kinds>

/** NAME.json, which a server writes beside NAME.db after it has read the snapshot back. */
export const backupRecord = z.object({
  format: z.literal(1),
  cluster: z.string().optional(),
  region: z.string().regex(/^[a-z0-9-]+$/),
  createdAt: z.iso.datetime(),
  sha256: z.string(),
  /** The revision of etcd at which the objects were listed. */
  revision: z.int(),
  kinds,
  /** Token and settings, encrypted. */
  sealed: z.base64(),
})
export type BackupRecord = z.output<typeof backupRecord>

export const recordOf = (snapshot: string): string => `${snapshot.replace(/\.db$/, '')}.json`

export const countObjects = (all: Kinds): number =>
  Object.values(all).reduce((sum, { count }) => sum + count, 0)

const OWN_NAME = /(\d{8}T\d\d)(\d\d)(\d\dZ)-([0-9a-f]{8})\.db$/
// NAME-NODE-SECONDS (k3s-io/k3s, pkg/etcd/snapshot.go)
const RKE2_NAME = /-(\d{10})(\.zip)?$/

/** When a snapshot was taken, in milliseconds since the epoch. The time in its name comes first, because copying a file changes its date. */
export function takenAt({ key, modifiedAt }: StoredFile): number {
  const own = OWN_NAME.exec(key)
    ?.slice(1, 4)
    .join(':')
    .replace(/^(....)(..)/, '$1-$2-')
  return Date.parse(own ?? '') || Number(RKE2_NAME.exec(key)?.[1]) * 1000 || modifiedAt
}

/** The snapshots of a folder, the oldest first. A backup without its record was interrupted, and does not count. */
export function snapshotsIn(files: readonly StoredFile[]): StoredFile[] {
  const keys = new Set(files.map(({ key }) => key))
  return files
    .filter(({ key }) => RKE2_NAME.test(key) || (OWN_NAME.test(key) && keys.has(recordOf(key))))
    .toSorted((one, other) => takenAt(one) - takenAt(other))
}

export const newestSnapshot = (files: readonly StoredFile[]): StoredFile | undefined =>
  snapshotsIn(files).at(-1)

/** The end of a backup's name identifies its cluster's CA. Undefined for a snapshot of RKE2's own. */
export const caOf = ({ key }: StoredFile) => OWN_NAME.exec(key)?.[4]

// Each takes a request, and a name that is used for each pull request has many.
const MOST_CLUSTERS = 20

/** The newest backup of each of the last clusters that have used a folder, the newest first. */
export const newestOfEachCluster = (files: readonly StoredFile[]): StoredFile[] =>
  [
    ...new Map(
      snapshotsIn(files).flatMap((file) => (caOf(file) ? [[caOf(file), file] as const] : [])),
    ).values(),
  ]
    .toSorted((one, other) => takenAt(other) - takenAt(one))
    .slice(0, MOST_CLUSTERS)

/** The warning for a successful backup after which the server could not delete older files. */
export const tidyWarning = (error: string) => ({
  detail: `older backups or snapshots could not be deleted: ${error}`,
  remedy:
    'If the bucket intentionally denies deletion, let a lifecycle rule remove old backups, and raise backup-keep above the number that the rule keeps. Otherwise fix the cause, and the next backup will delete them.',
})
