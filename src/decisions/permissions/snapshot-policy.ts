import type { ClusterSpec } from '../../settings/table/spec.ts'
import { mergeSettings } from '../rke2/rke2-settings.ts'
import { parseS3Url } from '../values/s3-url.ts'
import { allow, type IamCondition } from './permission.ts'
import type { SimulatedRequest } from './simulated-request.ts'

/** Where RKE2 uploads snapshots of etcd. */
interface Destination {
  readonly bucket: string
  /** Without slashes at its ends; empty for the whole bucket. */
  readonly folder: string
}

/** The bucket in the settings of RKE2. Undefined if there is none, or if a Kubernetes Secret names it. */
export function snapshotBucket({
  rke2Config = {},
  rke2ServerConfig = {},
}: Partial<Pick<ClusterSpec, 'rke2Config' | 'rke2ServerConfig'>>): Destination | undefined {
  const settings = mergeSettings(rke2Config, rke2ServerConfig)
  const { 'etcd-s3-bucket': bucket, 'etcd-s3-folder': folder } = settings
  return bucket
    ? { bucket: String(bucket), folder: String(folder ?? '').replace(/^\/+|\/+$/g, '') }
    : undefined
}

/** Where a cluster's backups go; undefined without `backup-to`. */
export const backupFolder = (backupTo: string | undefined, cluster: string) =>
  backupTo ? parseS3Url(`${backupTo.replace(/\/$/, '')}/${cluster}`) : undefined

// RKE2 looks for the bucket, uploads in parts, reads snapshots to restore and to delete them, and deletes old ones (k3s-io/k3s, pkg/etcd/s3/s3.go).
const ON_BUCKET = ['s3:ListBucket']
const ON_OBJECTS = ['s3:AbortMultipartUpload', 's3:DeleteObject', 's3:GetObject', 's3:PutObject']

const resourcesOf = ({ bucket, folder }: Destination, partition: string) => {
  const arn = `arn:${partition}:s3:::${bucket}`
  return { bucket: arn, objects: [arn, ...(folder ? [folder] : []), '*'].join('/') }
}

/** A bucket's KMS key is not known in advance. The key's own policy decides too, and S3 uses it only for objects that the caller may read or write. */
export const ANY_KEY = 'kms:*:*:key/*'
export const VIA_S3: IamCondition = { StringLike: { 'kms:ViaService': 's3.*' } }

/** What RKE2 and backups need on the servers’ role to keep snapshots in a bucket, also with its own KMS key. */
export function snapshotStatements(destination: Destination, partition: string): object[] {
  const { bucket, objects } = resourcesOf(destination, partition)
  return [
    allow([...ON_BUCKET, 's3:GetEncryptionConfiguration'], bucket),
    allow(ON_OBJECTS, objects),
    allow(['kms:Decrypt', 'kms:GenerateDataKey'], `arn:${partition}:${ANY_KEY}`, VIA_S3),
  ]
}

/** Requests that every bucket needs, to check the user’s own role. */
export function snapshotRequests(destination: Destination, partition: string): SimulatedRequest[] {
  const { bucket, objects } = resourcesOf(destination, partition)
  return [
    { actions: ON_BUCKET, resources: [bucket], context: {} },
    { actions: ON_OBJECTS, resources: [objects.replace(/\*$/, 'snapshot')], context: {} },
  ]
}
