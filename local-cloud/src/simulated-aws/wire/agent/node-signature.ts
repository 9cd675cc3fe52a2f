import { constants, createPublicKey, verify } from 'node:crypto'
import { stringToSign } from '../../../machines/agent/string-to-sign.ts'
import type { SignedRequest } from '../signature.ts'

const AUTHORIZATION =
  /^AWS4-HMAC-SHA256 Credential=mi-[^/]+\/(?<scope>[^,\s]+), *SignedHeaders=(?<names>[^,\s]+), *Signature=(?<signature>\S+)$/

/**
 * Whether a request was signed with this RSA key. A node outside EC2 has no secret access key when it requests its first credentials: it uses the Signature
 * Version 4 header with its node id as the access key, and an RSA-PSS signature of the string to sign (amazon-ssm-agent 3.3).
 * @param publicKey SubjectPublicKeyInfo, DER in base64
 */
export function isSignedByNode(
  { headers, body }: { headers: SignedRequest['headers']; body: string },
  publicKey: string,
): boolean {
  const { scope, names, signature } = AUTHORIZATION.exec(String(headers['authorization']))?.groups ?? {}
  if (scope === undefined || names === undefined || signature === undefined) return false
  const signed = names.split(';').map((name) => [name, String(headers[name] ?? '')] as const)
  const text = stringToSign({ time: String(headers['x-amz-date']), scope, headers: signed, body })
  try {
    const key = createPublicKey({ key: Buffer.from(publicKey, 'base64'), format: 'der', type: 'spki' })
    const pss = { key, padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: constants.RSA_PSS_SALTLEN_AUTO }
    return verify('sha256', Buffer.from(text), pss, Buffer.from(signature, 'base64'))
  } catch {
    // An invalid key.
    return false
  }
}
