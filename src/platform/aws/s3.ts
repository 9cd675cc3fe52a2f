import type { Readable } from 'node:stream'
import type { S3Location } from '../../decisions/values/s3-url.ts'
import { UserError } from '../../runtime/errors.ts'
import { bucketInput, bucketRegion, callS3, loadS3, regionIn, retryS3, type S3Context } from './call-s3.ts'
import { awsCode, ignoreErrors, isTransient } from './errors.ts'

// Each function throws a UserError if S3 refuses, or keeps failing.

/** Whether a policy forbids the request: that of the role, the bucket, its key, a VPC endpoint or the organization. */
export const isDenied = (error: unknown): boolean => awsCode(error) === 'AccessDenied'

export const objectInput = (location: S3Location) => ({ ...bucketInput(location), Key: location.key })

/** The files and folders whose keys begin with `key`, down to the next slash, or with `recursive` all files. */
export async function listObjects(
  context: S3Context,
  location: S3Location,
  { recursive = false } = {},
): Promise<{ files: StoredFile[]; folders: string[] }> {
  const { ListObjectsV2Command } = await loadS3()
  const input = { ...bucketInput(location), Prefix: location.key, Delimiter: recursive ? undefined : '/' }
  const files: StoredFile[] = []
  const folders: string[] = []
  let next: string | undefined
  do {
    const command = new ListObjectsV2Command({ ...input, ContinuationToken: next })
    const page = await callS3(context, { ...location, key: '' }, command)
    for (const { Key = '', LastModified, Size = 0 } of page.Contents ?? [])
      files.push({ key: Key, modifiedAt: Number(LastModified), bytes: Size })
    for (const { Prefix = '' } of page.CommonPrefixes ?? []) folders.push(Prefix)
    next = page.NextContinuationToken
  } while (next)
  return { files, folders }
}

/** The region of a bucket, which S3 also tells a caller who may not list it. */
export async function findBucketRegion(context: S3Context, bucket: string): Promise<string> {
  const { ListObjectsV2Command } = await loadS3()
  const command = new ListObjectsV2Command({ Bucket: bucket, MaxKeys: 1 })
  await callS3(context, { bucket, key: '' }, command).catch((error: unknown) => {
    // A proxy's refusal names no region.
    if (!(error instanceof UserError && isDenied(error) && regionIn(error.cause))) throw error
  })
  return bucketRegion(context.aws, bucket)
}

/** Passes an object to `consume`, and again if the connection breaks. */
export async function getObject<T>(
  context: S3Context,
  location: S3Location,
  consume: (body: Readable) => Promise<T>,
): Promise<T> {
  const { GetObjectCommand } = await loadS3()
  // The retry policy has no part in a response that has begun. Errors of the call itself are UserErrors.
  const isCutOff = (error: unknown) => !(error instanceof UserError) && isTransient(error)
  return retryS3(context, location, isCutOff, async () => {
    const { Body } = await callS3(context, location, new GetObjectCommand(objectInput(location)))
    return consume(Body as Readable)
  })
}

/** The size of an object; undefined if it does not exist. S3 says so only to callers that may list the bucket, and denies the others. */
export async function headObject(context: S3Context, location: S3Location) {
  const { HeadObjectCommand } = await loadS3()
  const call = callS3(context, location, new HeadObjectCommand(objectInput(location)))
  const found = await ignoreErrors(['NotFound'], call)
  return found && { bytes: found.ContentLength }
}

/** Also succeeds if the object does not exist. */
export async function deleteObject(context: S3Context, location: S3Location): Promise<void> {
  const { DeleteObjectCommand } = await loadS3()
  await callS3(context, location, new DeleteObjectCommand(objectInput(location)))
}

/**
 * A URL with which anybody reads the object with the caller's rights, for `seconds` or until the credentials expire. It is a secret, and is
 * masked. The bucket's region is known from an earlier request of this run. Nodes read the URL with lib/presigned.py.
 */
export async function presignGet({ aws, log }: S3Context, location: S3Location, seconds: number) {
  const { presign } = await loadS3()
  const url = await presign(aws, bucketRegion(aws, location.bucket), location, seconds)
  log.secret(url)
  return url
}

export interface StoredFile {
  readonly key: string
  /** Milliseconds since the epoch. */
  readonly modifiedAt: number
  readonly bytes: number
}
