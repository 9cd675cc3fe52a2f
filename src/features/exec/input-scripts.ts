import { createCipheriv, createPublicKey, pbkdf2Sync, publicEncrypt, randomBytes } from 'node:crypto'
import { gzipSync } from 'node:zlib'
import * as z from 'zod'
import { defineScript } from '../../platform/nodes/define-script.ts'
import type { NodeAddress } from '../../platform/nodes/node-runner.ts'
import { attempt } from '../../runtime/attempt.ts'
import body from './scripts/exec-input.sh'

// The input of a command may be secret, and Run Command keeps its parameters. So the input is encrypted with a random password, and the password
// with a key that each node creates for this command.

// A part of this size fits into a command after it is encoded in base64 twice.
const PART_BYTES = 30_000

function isRsaKey(text: string): boolean {
  const key = attempt(() => createPublicKey(text))
  return key?.asymmetricKeyType === 'rsa' && key.asymmetricKeyDetails?.modulusLength === 2048
}

const step = <Answer>(name: string, id: string, answer: z.ZodType<Answer>, settings = {}) =>
  defineScript({
    name,
    body: `${body}\n${name.replaceAll('-', '_')}`,
    answer,
    settings: { COMMAND_ID: id, ...settings },
  })

/** Answers with the node's public key. */
export const createInputKey = (id: string) =>
  step('create-input-key', id, z.object({ key: z.string().refine(isRsaKey, 'is not an RSA key') }))

export const writeInputPart = (id: string, at: number, part: Buffer) =>
  step('write-input-part', id, z.object({}), { PART: String(at), DATA: part.toString('base64') })

/** Decrypts the input on at most 50 nodes. The command gets its input only if all parts are there. */
export const decryptInput = (
  id: string,
  parts: number,
  nodes: readonly (NodeAddress & { password: string })[],
) =>
  step('decrypt-input', id, z.object({}), {
    PARTS: String(parts),
    PASSWORDS: nodes.map(({ instanceId, password }) => `${instanceId} ${password}`).join('\n'),
  })

/** Encrypts like `gzip | openssl enc -aes-256-cbc -pbkdf2 -iter 1`. More rounds would add nothing to a random password. */
export function encryptInput(bytes: Buffer) {
  const [password, salt] = [Buffer.from(randomBytes(32).toString('hex')), randomBytes(8)]
  const derived = pbkdf2Sync(password, salt, 1, 48, 'sha256')
  const cipher = createCipheriv('aes-256-cbc', derived.subarray(0, 32), derived.subarray(32))
  const all = Buffer.concat([Buffer.from('Salted__'), salt, cipher.update(gzipSync(bytes)), cipher.final()])
  return {
    parts: Array.from({ length: Math.ceil(all.length / PART_BYTES) }, (_, at) =>
      all.subarray(at * PART_BYTES, (at + 1) * PART_BYTES),
    ),
    /** Encrypts the password for a node's public key, with RSA-OAEP. */
    passwordFor: (key: string) => publicEncrypt(key, password).toString('base64'),
  }
}
