import type { IncomingMessage } from 'node:http'
import { text } from 'node:stream/consumers'
import type { S3Location } from '../../decisions/values/s3-url.ts'
import type { StoredFile } from '../../features/backups/decisions/backup-record.ts'
import { awsCode, ignoreErrors } from './errors.ts'
import { callS3, elements, presign, type S3Context, textOf } from './s3-request.ts'

// Each function throws a UserError if S3 refuses, or keeps failing.

/** Whether a policy forbids the request: that of the role, the bucket, its key, a VPC endpoint or the organization. */
export const isDenied = (error: unknown): boolean => awsCode(error) === 'AccessDenied'

/** The files and folders whose keys begin with `key`, down to the next slash, or with `recursive` all files. */
export async function listObjects(
  context: S3Context,
  location: S3Location,
  { recursive = false } = {},
): Promise<{ files: StoredFile[]; folders: string[] }> {
  let pages = ''
  let next = ''
  do {
    const query = {
      'list-type': '2',
      prefix: location.key,
      ...(!recursive && { delimiter: '/' }),
      ...(next && { 'continuation-token': next }),
    }
    const page = await callS3(context, { ...location, key: '' }, { query }, text)
    pages += page
    next = textOf(page, 'NextContinuationToken')
  } while (next)
  return {
    files: elements(pages, 'Contents').map((item) => ({
      key: textOf(item, 'Key'),
      modifiedAt: Date.parse(textOf(item, 'LastModified')),
      bytes: Number(textOf(item, 'Size')),
    })),
    folders: elements(pages, 'CommonPrefixes').map((item) => textOf(item, 'Prefix')),
  }
}

/** Passes an object to `consume`, and again if the connection breaks. */
export const getObject = <T>(
  context: S3Context,
  location: S3Location,
  consume: (body: IncomingMessage) => Promise<T>,
): Promise<T> => callS3(context, location, {}, consume)

/** The size of an object; undefined if it does not exist. S3 says so only to callers that may list the bucket, and denies the others. */
export const headObject = (
  context: S3Context,
  location: S3Location,
): Promise<{ bytes: number } | undefined> =>
  ignoreErrors(
    ['NotFound'],
    callS3(context, location, { method: 'HEAD' }, async (response) => {
      response.resume()
      return { bytes: Number(response.headers['content-length']) }
    }),
  )

/** Also succeeds if the object does not exist. */
export async function deleteObject(context: S3Context, location: S3Location): Promise<void> {
  await callS3(context, location, { method: 'DELETE' }, text)
}

/**
 * A URL with which anybody reads the object with the caller's rights, for `seconds` or until the credentials expire. It is a secret, and is
 * masked. The bucket's region is known from an earlier request of this run. Nodes read the URL with lib/presigned.py.
 */
export async function presignGet(context: S3Context, location: S3Location, seconds: number): Promise<string> {
  const url = await presign(context.aws, location, seconds)
  context.log.secret(url)
  return url
}
