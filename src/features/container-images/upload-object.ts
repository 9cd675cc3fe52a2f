import { Readable } from 'node:stream'
import type { S3Client } from '@aws-sdk/client-s3'
import { type S3Location, s3Url } from '../../decisions/values/s3-url.ts'
import {
  bucketInput,
  callS3,
  loadS3,
  type S3Command,
  type S3Context,
  s3Client,
} from '../../platform/aws/call-s3.ts'
import { awsCode, ignoreErrors, isRetryable } from '../../platform/aws/errors.ts'
import { canFallBack, describeFailedCall, warnOfFallback } from '../../platform/aws/fallback.ts'
import { headObject, objectInput } from '../../platform/aws/s3.ts'
import { firstLineOf } from '../../runtime/errors.ts'

// S3 takes 10,000 parts (S3 user guide, "Multipart upload limits").
const PART_BYTES = 8 << 20

/**
 * Uploads a stream of up to 80 GB, four parts at a time. The object appears whole or not at all.
 * @param onProgress gets the number of bytes that S3 has so far
 * @throws the error of `source`; UserError if S3 refuses, or keeps failing
 */
export async function uploadObject(
  context: S3Context,
  location: S3Location,
  source: AsyncIterable<Uint8Array>,
  { onProgress }: { onProgress?: (bytes: number) => void } = {},
): Promise<void> {
  const { Upload } = await loadS3()
  let bytes = 0
  // A stream throws its own errors into its generator. This one keeps them from `source`.
  async function* read() {
    for await (const chunk of source) {
      bytes += chunk.length
      yield chunk
    }
  }
  const encryption = await fetchEncryption(context, location)
  const upload = new Upload({
    client: await retryingClient(context, location),
    params: { ...objectInput(location), ...encryption, Body: Readable.from(read(), { objectMode: false }) },
    partSize: PART_BYTES,
  })
  upload.on('httpUploadProgress', ({ loaded = 0 }) => onProgress?.(loaded))
  try {
    await upload.done()
  } catch (error) {
    // An attempt whose response was lost may have completed the upload.
    const stored = awsCode(error) === 'NoSuchUpload' ? await headObject(context, location) : undefined
    if (stored?.bytes !== bytes) throw error
  }
}

/**
 * Gives each request of an `Upload` our retries and cancellation. A cancelled request fails, so the upload is aborted before `done` rejects.
 * `Upload.abort` doesn't wait for that, and S3 charges for parts that are left.
 */
async function retryingClient(context: S3Context, location: S3Location): Promise<S3Client> {
  const { AbortMultipartUploadCommand } = await loadS3()
  const isAbort = (command: object): boolean => command instanceof AbortMultipartUploadCommand
  const abort = (command: S3Command) =>
    ignoreErrors(
      ['NoSuchUpload', 'NoSuchBucket'],
      callS3({ ...context, signal: AbortSignal.timeout(5_000) }, location, command),
    ).catch((cause) => context.log.warning(`parts of ${s3Url(location)} may be left: ${firstLineOf(cause)}`))
  const send = (command: S3Command) =>
    isAbort(command) ? abort(command) : callS3(context, location, command)
  const { config } = await s3Client(context.aws, context.aws.region)
  return { config, send } as S3Client
}

/** Names the bucket's default encryption, because a policy may demand that. Empty if the default can't be read. */
async function fetchEncryption(context: S3Context, location: S3Location) {
  const { GetBucketEncryptionCommand } = await loadS3()
  const call = callS3(
    context,
    { ...location, key: '' },
    new GetBucketEncryptionCommand(bucketInput(location)),
  )
  const expected = ['AccessDenied', 'ServerSideEncryptionConfigurationNotFoundError']
  const found = await ignoreErrors(expected, call).catch((error: unknown) => {
    // The upload would fail in the same way.
    const isLasting = awsCode(error) === 'NoSuchBucket' || isRetryable(error)
    if (isLasting || !canFallBack(error, context.signal)) throw error
    warnOfFallback(context, 'uploads leave their encryption to the bucket', describeFailedCall(error))
    return undefined
  })
  const rule = found?.ServerSideEncryptionConfiguration?.Rules?.[0]?.ApplyServerSideEncryptionByDefault
  return { ServerSideEncryption: rule?.SSEAlgorithm, SSEKMSKeyId: rule?.KMSMasterKeyID || undefined }
}
