import { createHash, createHmac } from 'node:crypto'
import type { Authorization } from './authorization.ts'
import { encodeRfc3986 } from './scalar-text.ts'

/** The part of a request that is signed. */
export interface SignedRequest {
  method: string
  /** Path and query string. */
  url: string
  headers: Readonly<Record<string, string | string[] | undefined>>
  /** The raw body. */
  body: Uint8Array
}

const sha256 = (data: string | Uint8Array) => createHash('sha256').update(data).digest('hex')
const hmac = (key: string | Buffer, text: string) => createHmac('sha256', key).update(text).digest()

/** Computes the signature of a request (Signature Version 4), in lower-case hexadecimal. */
export function signatureOf(
  request: SignedRequest,
  authorization: Authorization,
  secretAccessKey: string,
): string {
  const { date, region, signingName, time } = authorization
  const scope = `${date}/${region}/${signingName}/aws4_request`
  const canonical = sha256(canonicalRequest(request, authorization))
  const text = ['AWS4-HMAC-SHA256', time, scope, canonical].join('\n')
  return hmac(signingKey(secretAccessKey, scope), text).toString('hex')
}

/** Cached signing keys: four of the five HMACs of a signature depend only on key, day and scope. */
const signingKeys = new Map<string, Buffer>()
const MOST_SIGNING_KEYS = 1000

function signingKey(secretAccessKey: string, scope: string): Buffer {
  const name = `${secretAccessKey}/${scope}`
  const known = signingKeys.get(name)
  if (known) return known
  const key = scope.split('/').reduce<Buffer | string>(hmac, `AWS4${secretAccessKey}`) as Buffer
  if (signingKeys.size >= MOST_SIGNING_KEYS) signingKeys.clear()
  signingKeys.set(name, key)
  return key
}

function canonicalRequest({ method, url, headers, body }: SignedRequest, authorization: Authorization) {
  const [path = '/', query = ''] = url.split(/\?(.*)/s)
  const lines = authorization.signedHeaders.map((name) => `${name}:${canonicalValue(headers[name])}\n`)
  // S3 does not encode the path a second time, and has the hash of the body in a header, unless the URL is presigned.
  const isS3 = authorization.signingName === 's3'
  return [
    method,
    isS3 ? path : path.split('/').map(encodeRfc3986).join('/'),
    canonicalQuery(new URLSearchParams(query)),
    lines.join(''),
    authorization.signedHeaders.join(';'),
    isS3 ? (headers['x-amz-content-sha256'] ?? 'UNSIGNED-PAYLOAD') : sha256(body),
  ].join('\n')
}

const canonicalValue = (value: string | string[] | undefined) =>
  (Array.isArray(value) ? value : [value ?? '']).map((one) => one.trim().replace(/ +/g, ' ')).join(',')

function canonicalQuery(parameters: URLSearchParams): string {
  return [...parameters]
    .filter(([name]) => name !== 'X-Amz-Signature')
    .map(([name, value]): [string, string] => [encodeRfc3986(name), encodeRfc3986(value)])
    .sort(([name, value], [otherName, otherValue]) => compare(name, otherName) || compare(value, otherValue))
    .map(([name, value]) => `${name}=${value}`)
    .join('&')
}

/** Compares by code point, as AWS does, unlike localeCompare. */
const compare = (one: string, other: string) => (one < other ? -1 : Number(one > other))
