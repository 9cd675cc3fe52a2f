import { BUCKET_FOLDER, BUCKET_PREFIX } from '../state/bucket-name.ts'
import { anywhere, type IamCondition, on, type Permission, remove, sweep, TAGGED } from './permission.ts'

const images = ['images'] as const
const imagesAndRemove = [...images, ...remove] as const

// Conditions on a bucket's tags work only after ABAC is enabled for it, so name, folder and account are the limits.
const BUCKET = `s3:::${BUCKET_PREFIX}*-an`
const OBJECTS = `${BUCKET}/${BUCKET_FOLDER}/*`
// biome-ignore lint/suspicious/noTemplateCurlyInString: a policy variable
export const OWN_ACCOUNT: IamCondition = { StringEquals: { 's3:ResourceAccount': '${aws:PrincipalAccount}' } }

const onOwn = (resource: string, roles: Permission['roles'], why: string, ...actions: string[]) =>
  on(resource, roles, why, actions, OWN_ACCOUNT)

/** The bucket that belongs to a cluster. */
export const clusterBucket: readonly Permission[] = [
  ...on(BUCKET, images, 'create the cluster’s bucket', ['s3:CreateBucket', 's3:TagResource'], TAGGED),
  ...onOwn(
    BUCKET,
    imagesAndRemove,
    'find the bucket, and its objects',
    's3:GetBucketTagging',
    's3:ListBucket',
  ),
  ...onOwn(BUCKET, images, 'name the encryption in uploads', 's3:GetEncryptionConfiguration'),
  ...onOwn(OBJECTS, images, 'upload images, and let nodes download them', 's3:PutObject', 's3:GetObject'),
  ...onOwn(OBJECTS, imagesAndRemove, 'delete images', 's3:DeleteObject', 's3:AbortMultipartUpload'),
  ...onOwn(BUCKET, remove, 'delete the empty bucket', 's3:ListBucketMultipartUploads', 's3:DeleteBucket'),
  ...anywhere(sweep, 'find a bucket that is all that is left of a cluster', 's3:ListAllMyBuckets'),
]
