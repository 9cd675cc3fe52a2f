import {
  BUCKET_FOLDER,
  BUCKET_PREFIX,
  bucketName,
  clusterOfBucket,
} from '../../decisions/state/bucket-name.ts'
import { type Tags, tagKeys, timeTag } from '../../decisions/state/tags.ts'
import type { S3Location } from '../../decisions/values/s3-url.ts'
import { withoutAwsCommands } from '../../runtime/advice.ts'
import { UserError } from '../../runtime/errors.ts'
import { silentLog } from '../../runtime/log.ts'
import { step } from '../../runtime/next-step.ts'
import { withCallOptions } from './call-options.ts'
import { bucketInput, callS3, loadS3, markBucketNew, type S3Context } from './call-s3.ts'
import { awsCode, ignoreErrors } from './errors.ts'
import { canFallBack, describeFailedCall, warnOfFallback } from './fallback.ts'
import { callerIdentity } from './identity.ts'
import { retry } from './retry.ts'
import { deleteObject, listObjects } from './s3.ts'
import { tagList, tagsOf } from './tag-list.ts'

/** Where a cluster's bucket is, if it has one. */
export async function locateBucket(
  { aws, optionalSeconds }: S3Context,
  cluster: string,
): Promise<S3Location> {
  const sts = optionalSeconds === undefined ? aws.sts : withCallOptions(aws.sts, { optionalSeconds })
  const { account } = await callerIdentity(sts)
  return { bucket: bucketName(cluster, { account, region: aws.region }), key: '', owner: account }
}

/**
 * The tags of a bucket; undefined if it does not exist, which S3 reveals even to callers without any rights.
 * @throws UserError, with AccessDenied if the caller may not read the tags
 */
export async function fetchBucketTags(context: S3Context, bucket: S3Location): Promise<Tags | undefined> {
  const { GetBucketTaggingCommand } = await loadS3()
  const call = callS3(context, bucket, new GetBucketTaggingCommand(bucketInput(bucket)))
  const tags = ignoreErrors(['NoSuchTagSet'], call).then((found) => tagsOf(found?.TagSet))
  return ignoreErrors(['NoSuchBucket'], tags)
}

/**
 * Finds or creates the bucket of a cluster. S3 blocks public access to new buckets, and encrypts them.
 * @returns the folder for objects, or why there is none: not every role, account and region allows such a bucket
 * @throws UserError only after a cancellation, or for bad credentials
 */
export async function ensureClusterBucket(
  context: S3Context & { readonly signal: AbortSignal },
  cluster: string,
  tags: Tags,
): Promise<{ folder: S3Location } | { refused: string; error?: unknown }> {
  try {
    const bucket = await locateBucket(context, cluster)
    const found = (await fetchBucketTags(context, bucket)) ?? (await createTagged(context, bucket, tags))
    if (found[tagKeys.cluster] === cluster) return { folder: { ...bucket, key: BUCKET_FOLDER } }
    return { refused: `the bucket ${bucket.bucket} exists, but lacks the tag ${tagKeys.cluster}=${cluster}` }
  } catch (error) {
    if (!canFallBack(error, context.signal)) throw error
    return { refused: describeFailedCall(error), error }
  }
}

const VISIBLE_SECONDS = 60

/** Creates a bucket, and deletes it again if its tag never appears, because no teardown would. S3 deletes only an empty bucket. */
async function createTagged(
  context: S3Context & { readonly signal: AbortSignal },
  bucket: S3Location,
  tags: Tags,
): Promise<Tags> {
  await createBucket(context, bucket, tags)
  markBucketNew(context, bucket.bucket)
  const fetchVisible = async () => {
    const visible = await fetchBucketTags(context, bucket)
    if (!visible?.[tagKeys.cluster]) throw new NotVisibleError('S3 does not show its tags')
    return visible
  }
  try {
    const isLate = (error: unknown) => error instanceof NotVisibleError
    const wait = { what: `the new bucket ${bucket.bucket}`, withinSeconds: VISIBLE_SECONDS, next: '' }
    return await retry({ ...context, ...wait, log: silentLog }, isLate, fetchVisible)
  } catch (error) {
    if (!canFallBack(error, context.signal)) throw error
    await ignoreErrors(['NoSuchBucket'], deleteEmptyBucket(context, bucket)).catch((cause: unknown) =>
      context.log.warning(
        withoutAwsCommands(
          `the empty bucket ${bucket.bucket} may lack its tags, and could not be deleted: ${describeFailedCall(cause)}. Run aws s3 rb s3://${bucket.bucket}`,
        ),
      ),
    )
    throw error
  }
}

class NotVisibleError extends Error {}

async function createBucket(context: S3Context, bucket: S3Location, given: Tags): Promise<void> {
  const { CreateBucketCommand } = await loadS3()
  // A cluster expires with the last of its resources. So the bucket keeps no cluster alive, and its tag needs no update.
  const tags = { ...given, [tagKeys.expiresAt]: timeTag(context.clock.now()) }
  // The SDK adds the region.
  const command = new CreateBucketCommand({
    Bucket: bucket.bucket,
    BucketNamespace: 'account-regional',
    CreateBucketConfiguration: { Tags: tagList(tags) },
  })
  await ignoreErrors(['BucketAlreadyOwnedByYou'], callS3(context, bucket, command))
}

async function deleteEmptyBucket(context: S3Context, bucket: S3Location): Promise<void> {
  const { DeleteBucketCommand } = await loadS3()
  await callS3(context, bucket, new DeleteBucketCommand(bucketInput(bucket)))
}

/** A bucket that is named after a cluster, with the time of its creation in milliseconds since the epoch. */
export interface ListedBucket {
  readonly cluster: string
  readonly createdAt: number
}

/** The buckets of this account and region that are named after a cluster. @throws UserError */
export async function listBuckets(context: S3Context): Promise<ListedBucket[]> {
  const { region, sts } = context.aws
  const { account } = await callerIdentity(sts)
  const { ListBucketsCommand } = await loadS3()
  // One page has 10,000 buckets.
  const command = new ListBucketsCommand({ Prefix: BUCKET_PREFIX, BucketRegion: region })
  const { Buckets = [] } = await callS3(context, { bucket: '', key: '' }, command)
  return Buckets.flatMap(({ Name = '', CreationDate }) => {
    const cluster = clusterOfBucket(Name, { account, region })
    return cluster ? { cluster, createdAt: Number(CreationDate) } : []
  })
}

/** Aborts the unfinished uploads whose keys begin with `key`, at most 1,000. */
async function abortUploads(context: S3Context, folder: S3Location): Promise<void> {
  const { AbortMultipartUploadCommand, ListMultipartUploadsCommand } = await loadS3()
  const list = new ListMultipartUploadsCommand({ ...bucketInput(folder), Prefix: folder.key })
  const { Uploads = [] } = await callS3(context, { ...folder, key: '' }, list)
  for (const { Key = '', UploadId } of Uploads) {
    const abort = new AbortMultipartUploadCommand({ ...bucketInput(folder), Key, UploadId })
    await ignoreErrors(['NoSuchUpload'], callS3(context, { ...folder, key: Key }, abort))
  }
}

/**
 * Deletes the bucket of a cluster, with the objects and unfinished uploads in its folder. Leaves a bucket without the cluster's tag alone.
 * @param force whatever its tags and keys, which a pull request can choose
 * @returns false if an upload has ended meanwhile
 * @throws UserError if the bucket has other objects
 */
export async function deleteClusterBucket(
  context: S3Context,
  cluster: string,
  force = false,
): Promise<boolean> {
  const bucket = await locateBucket(context, cluster)
  if (!force && (await fetchBucketTags(context, bucket))?.[tagKeys.cluster] !== cluster) return true
  const folder = { ...bucket, key: force ? '' : `${BUCKET_FOLDER}/` }
  const listFiles = async () => (await listObjects(context, folder, { recursive: true })).files
  try {
    // Unfinished uploads don't keep S3 from deleting a bucket.
    await abortUploads(context, folder).catch((error: unknown) => {
      if (awsCode(error) === 'NoSuchBucket' || !canFallBack(error, context.signal)) throw error
      warnOfFallback(context, 'unfinished uploads are deleted with their bucket', describeFailedCall(error))
    })
    for (const { key } of await listFiles()) await deleteObject(context, { ...bucket, key })
    await deleteEmptyBucket(context, bucket)
    return true
  } catch (error) {
    if (awsCode(error) === 'NoSuchBucket') return true
    if (awsCode(error) !== 'BucketNotEmpty') throw error
    if ((await listFiles()).length) return false
    throw new UserError(`${bucket.bucket} has old versions, or objects that rke2-action did not upload`, {
      code: 'bucket-not-empty',
      hint: `They were not deleted. To see them: aws s3api list-object-versions --bucket ${bucket.bucket}. Move or delete them, and run ${step('teardown')} again.`,
    })
  }
}
