import { AwsFault } from '../../wire/service.ts'
import { element, escapeXml } from '../../wire/write-xml.ts'
import type { Bucket, Encryption, Piece, StoredObject } from '../../world/bucket.ts'
import type { World } from '../../world/world.ts'

export interface S3Request {
  readonly world: World
  /** Of the bucket. */
  readonly name: string
  readonly key: string
  readonly query: URLSearchParams
  readonly headers: Readonly<Record<string, string | string[] | undefined>>
  readonly body: Piece
  /** Of the body, in hexadecimal. */
  readonly sha256: string
}

export interface S3Reply {
  readonly status?: number
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: string
  /** Bytes of an object, instead of `body`. `end` is excluded. */
  readonly slice?: { readonly content: StoredObject['body']; readonly start: number; readonly end: number }
}

export interface S3Operation {
  /** Method, level and subresource. */
  readonly route: string
  /** The IAM action, without `s3:`. */
  readonly action: string
  readonly parameters?: readonly string[]
  handle(request: S3Request): S3Reply
}

/** Codes, statuses and messages: S3 API reference, "Error responses". */
export const s3Fault = (code: string, status: number, message: string) =>
  new AwsFault(code, message, { status })

export const notImplemented = (what: string) =>
  s3Fault('NotImplemented', 501, `the local cloud does not support ${what} in S3`)

export const xmlFields = (fields: Readonly<Record<string, string | number | boolean>>): string =>
  Object.entries(fields)
    .map(([tag, value]) => element(tag, escapeXml(String(value))))
    .join('')

export const xmlReply = (tag: string, inner: string): S3Reply => ({
  body: `<${tag} xmlns="http://s3.amazonaws.com/doc/2006-03-01/">${inner}</${tag}>`,
})

/** The inner XML of each element with this tag. */
export const elementsOf = (xml: Piece | string, tag: string): string[] =>
  [...String(xml).matchAll(new RegExp(`<${tag}>(.*?)</${tag}>`, 'gs'))].map(([, inner = '']) => inner)

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" }

/** The text of the first element with this tag. */
export const textOf = (xml: Piece | string, tag: string): string | undefined =>
  elementsOf(xml, tag)[0]?.replace(/&(?:#(\d+)|(\w+));/g, (all, code, name) =>
    code ? String.fromCharCode(Number(code)) : (ENTITIES[name] ?? all),
  )

export function bucketOf({ world, name, query }: S3Request): Bucket {
  const bucket = world.buckets.get(name)
  const isLate = world.clock.now() < (bucket?.missingUntil ?? 0) && !query.has('tagging')
  if (!bucket || isLate) throw s3Fault('NoSuchBucket', 404, 'The specified bucket does not exist')
  return bucket
}

/** The encryption that the headers name. */
export function requestedEncryption({ headers }: S3Request): Encryption | undefined {
  const algorithm = headers['x-amz-server-side-encryption']?.toString()
  const keyId = headers['x-amz-server-side-encryption-aws-kms-key-id']?.toString()
  return algorithm ? { algorithm, keyId } : undefined
}

/** Every bucket encrypts, by default with a key of S3 (S3 user guide, "Default encryption FAQ"). */
export const defaultEncryption = (bucket: Bucket): Encryption => bucket.encryption ?? { algorithm: 'AES256' }
