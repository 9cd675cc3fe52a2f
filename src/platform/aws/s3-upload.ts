import { text } from 'node:stream/consumers'
import { type S3Location, s3Url } from '../../decisions/values/s3-url.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import { firstLineOf, UserError } from '../../runtime/errors.ts'
import { required } from '../../runtime/required.ts'
import { awsCode, ignoreErrors, isRetryable } from './errors.ts'
import { canFallBack, describeFailedCall, warnOfFallback } from './fallback.ts'
import { headObject } from './s3.ts'
import { callS3, elements, type S3Context, textOf, toS3Error, toXml } from './s3-request.ts'

// S3 takes 10,000 parts, each but the last of at least 5 MiB (S3 user guide, "Multipart upload limits").
const PART_BYTES = 8 << 20
const MAX_PARTS = 10_000
const CONCURRENCY = 4

interface S3Upload {
  readonly location: S3Location
  readonly uploadId: string
}

/**
 * Uploads a stream of up to 80 GB in parallel parts, with 32 MiB of memory. The object appears whole or not at all.
 * @param onProgress gets the number of bytes that S3 has so far
 * @returns the size in bytes
 * @throws the error of `source`; UserError if S3 refuses, or keeps failing
 */
export async function uploadObject(
  context: S3Context,
  location: S3Location,
  source: AsyncIterable<Uint8Array>,
  { onProgress }: { onProgress?: (bytes: number) => void } = {},
): Promise<number> {
  const headers = await fetchEncryptionHeaders(context, location)
  const request = { method: 'POST', query: { uploads: '' }, headers, body: '' } as const
  const upload = { location, uploadId: textOf(await callS3(context, location, request, text), 'UploadId') }
  try {
    const { etags, bytes } = await uploadParts(context, upload, source, onProgress)
    await completeUpload(context, upload, etags, bytes)
    return bytes
  } catch (error) {
    // Abort the upload even after a cancellation, because S3 charges for the parts.
    await abortUpload({ ...context, signal: AbortSignal.timeout(5_000) }, upload).catch((cause: unknown) =>
      context.log.warning(`parts of ${s3Url(location)} may be left: ${firstLineOf(cause)}`),
    )
    throw error
  }
}

/** Names the bucket's default encryption, because a policy may demand that. Empty if the default can't be read. */
async function fetchEncryptionHeaders(context: S3Context, location: S3Location) {
  const call = callS3(context, { ...location, key: '' }, { query: { encryption: '' } }, text)
  const expected = ['AccessDenied', 'ServerSideEncryptionConfigurationNotFoundError']
  const found = await ignoreErrors(expected, call).catch((error: unknown) => {
    // The upload would fail in the same way.
    const isLasting = awsCode(error) === 'NoSuchBucket' || isRetryable(error)
    if (isLasting || !canFallBack(error, context.signal)) throw error
    warnOfFallback(context, 'uploads leave their encryption to the bucket', describeFailedCall(error))
  })
  const rule = found ?? ''
  const [algorithm, key] = [textOf(rule, 'SSEAlgorithm'), textOf(rule, 'KMSMasterKeyID')]
  return {
    ...(algorithm && { 'x-amz-server-side-encryption': algorithm }),
    ...(key && { 'x-amz-server-side-encryption-aws-kms-key-id': key }),
  }
}

async function uploadParts(
  context: S3Context,
  { location, uploadId }: S3Upload,
  source: AsyncIterable<Uint8Array>,
  onProgress: ((bytes: number) => void) | undefined,
) {
  const failed = new AbortController()
  const signal = context.signal ? anySignal(context.signal, failed.signal) : failed.signal
  const free: Buffer[] = []
  const parts = splitIntoParts(source, () => free.pop() ?? Buffer.allocUnsafe(PART_BYTES))
  const etags: string[] = []
  let bytes = 0
  const work = async () => {
    for await (const { number, body } of parts) {
      const query = { partNumber: String(number), uploadId }
      await callS3({ ...context, signal }, location, { method: 'PUT', query, body }, async (response) => {
        etags[number - 1] = required(response.resume().headers.etag, `the ETag of part ${number}`)
      })
      bytes += body.length
      onProgress?.(bytes)
      free.push(body)
    }
  }
  // No part may still be on its way when the upload is aborted: S3 would keep it.
  await Promise.all(Array.from({ length: CONCURRENCY }, () => work().catch((error) => failed.abort(error))))
  failed.signal.throwIfAborted()
  return { etags, bytes }
}

/** An empty source has one empty part. */
async function* splitIntoParts(source: AsyncIterable<Uint8Array>, allocate: () => Buffer) {
  let [number, filled] = [1, 0]
  let body: Buffer | undefined
  for await (let chunk of source)
    while (chunk.length) {
      if (number > MAX_PARTS)
        throw new UserError('the upload exceeds the limit of 80 GB', { code: 'upload-too-large' })
      body ??= allocate()
      const taken = chunk.subarray(0, PART_BYTES - filled)
      body.set(taken, filled)
      filled += taken.length
      chunk = chunk.subarray(taken.length)
      if (filled < PART_BYTES) break
      yield { number: number++, body }
      body = undefined
      filled = 0
    }
  if (body || number === 1) yield { number, body: body?.subarray(0, filled) ?? Buffer.alloc(0) }
}

async function completeUpload(context: S3Context, upload: S3Upload, etags: readonly string[], bytes: number) {
  const { location, uploadId } = upload
  const parts = etags.map((ETag, at) => `<Part>${toXml({ PartNumber: at + 1, ETag })}</Part>`)
  const body = `<CompleteMultipartUpload>${parts.join('')}</CompleteMultipartUpload>`
  try {
    await callS3(context, location, { method: 'POST', query: { uploadId }, body }, async (response) => {
      // S3 sends the status 200 before it knows the result.
      const result = await text(response)
      if (result.includes('<Error>')) throw toS3Error(location, 500, result, 'POST ?uploadId')
    })
  } catch (error) {
    // An attempt whose response was lost may have completed the upload.
    const stored = awsCode(error) === 'NoSuchUpload' ? await headObject(context, location) : undefined
    if (stored?.bytes !== bytes) throw error
  }
}

async function abortUpload(context: S3Context, { location, uploadId }: S3Upload): Promise<void> {
  const call = callS3(context, location, { method: 'DELETE', query: { uploadId } }, text)
  await ignoreErrors(['NoSuchUpload', 'NoSuchBucket'], call)
}

/** Aborts the unfinished uploads whose keys begin with `key`, at most 1,000. */
export async function abortUploads(context: S3Context, folder: S3Location): Promise<void> {
  const query = { uploads: '', prefix: folder.key }
  const listed = await callS3(context, { ...folder, key: '' }, { query }, text)
  for (const upload of elements(listed, 'Upload'))
    await abortUpload(context, {
      location: { ...folder, key: textOf(upload, 'Key') },
      uploadId: textOf(upload, 'UploadId'),
    })
}
