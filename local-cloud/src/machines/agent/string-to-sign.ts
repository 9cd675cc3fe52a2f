import { createHash } from 'node:crypto'

/** What a signature covers: Signature Version 4's "string to sign" of a `POST /`. */
interface SignedText {
  /** `20260131T120000Z` */
  time: string
  /** `20260131/eu-west-1/ssm/aws4_request` */
  scope: string
  /** Lower-case names, sorted. */
  headers: readonly (readonly [name: string, value: string])[]
  body: string
}

const sha256 = (text: string) => createHash('sha256').update(text).digest('hex')

export function stringToSign({ time, scope, headers, body }: SignedText): string {
  const lines = headers.map(([name, value]) => `${name}:${value}\n`).join('')
  const canonical = ['POST', '/', '', lines, headers.map(([name]) => name).join(';'), sha256(body)].join('\n')
  return ['AWS4-HMAC-SHA256', time, scope, sha256(canonical)].join('\n')
}
