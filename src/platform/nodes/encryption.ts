import {
  createCipheriv,
  createDecipheriv,
  createPublicKey,
  diffieHellman,
  generateKeyPairSync,
  hash,
  type KeyObject,
  randomBytes,
} from 'node:crypto'
import { constants, deflateSync, inflateSync } from 'node:zlib'

// The algorithms are those of JSON Web Encryption (RFC 7518), on the curve P-256. A script uses ECDH-ES+A256KW with A256GCM, so that one
// command serves many nodes. A reply uses ECDH-ES with A256GCM. run-encrypted.py is the other side.

const IV_BYTES = 12
const TAG_BYTES = 16
// The default of RFC 3394.
const WRAP_IV = Buffer.alloc(8, 0xa6)
// A node may be compromised, and could reply with something that inflates to gigabytes.
const MAX_REPLY_BYTES = 1_000_000

/** A run's own key, which never leaves its memory. */
export interface RunKey {
  readonly privateKey: KeyObject
  /** In DER. */
  readonly publicKey: Buffer
}

/** The keys that a run shares with one node, and with nobody else. */
export interface SharedKeys {
  readonly toNode: Buffer
  readonly fromNode: Buffer
}

export function generateRunKey(): RunKey {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  return { privateKey, publicKey: publicKey.export({ type: 'spki', format: 'der' }) }
}

/** @throws Error unless `nodeKey` is a public key on P-256, in DER */
export function agreeOnKeys({ privateKey }: RunKey, nodeKey: Buffer): SharedKeys {
  const publicKey = createPublicKey({ key: nodeKey, type: 'spki', format: 'der' })
  const secret = diffieHellman({ privateKey, publicKey })
  return { toNode: derive(secret, 'ECDH-ES+A256KW'), fromNode: derive(secret, 'A256GCM') }
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4)
  bytes.writeUInt32BE(value)
  return bytes
}

/** The Concat KDF of RFC 7518, section 4.6.2, for a key of 256 bits. */
function derive(secret: Buffer, algorithm: string): Buffer {
  const about = [uint32(algorithm.length), Buffer.from(algorithm), uint32(0), uint32(0), uint32(256)]
  return hash('sha256', Buffer.concat([uint32(1), secret, ...about]), 'buffer')
}

export interface EncryptedScript {
  /** The key of the script, once for each node. */
  readonly wrappedKeys: Buffer
  /** The IV, the compressed script, and the tag. */
  readonly message: Buffer
}

export function encryptScript(text: string, recipients: readonly SharedKeys[]): EncryptedScript {
  const [key, iv] = [randomBytes(32), randomBytes(IV_BYTES)]
  const cipher = createCipheriv('aes-256-gcm', key, iv)
  const compressed = deflateSync(text, { level: constants.Z_BEST_SPEED })
  const wrapped = recipients.flatMap(({ toNode }) => {
    const wrap = createCipheriv('id-aes256-wrap', toNode, WRAP_IV)
    return [wrap.update(key), wrap.final()]
  })
  return {
    wrappedKeys: Buffer.concat(wrapped),
    message: Buffer.concat([iv, cipher.update(compressed), cipher.final(), cipher.getAuthTag()]),
  }
}

/** @throws Error unless this is the node's whole and unchanged reply to this script */
export function decryptReply(reply: Buffer, { fromNode }: SharedKeys, { message }: EncryptedScript): string {
  const decipher = createDecipheriv('aes-256-gcm', fromNode, reply.subarray(0, IV_BYTES), {
    authTagLength: TAG_BYTES,
  })
  decipher.setAAD(message.subarray(0, IV_BYTES)).setAuthTag(reply.subarray(-TAG_BYTES))
  const compressed = Buffer.concat([decipher.update(reply.subarray(IV_BYTES, -TAG_BYTES)), decipher.final()])
  return inflateSync(compressed, { maxOutputLength: MAX_REPLY_BYTES }).toString()
}
