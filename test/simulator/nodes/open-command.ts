import {
  createCipheriv,
  createDecipheriv,
  createPublicKey,
  diffieHellman,
  generateKeyPairSync,
  hash,
  randomBytes,
} from 'node:crypto'
import { deflateSync, inflateSync } from 'node:zlib'
import { attempt } from '../../../src/runtime/attempt.ts'
import { scriptOf } from './script-settings.ts'

// What run-encrypted.py does on a real node.

const WRAPPED_BYTES = 40

function createNodeKey() {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const secrets = new Map<string, Buffer>()
  return {
    printed: `${JSON.stringify({ nodeKey: publicKey.export({ type: 'spki', format: 'der' }).toString('base64') })}\n`,
    derive(sender: string, algorithm: string): Buffer {
      const der = { key: Buffer.from(sender, 'base64'), type: 'spki', format: 'der' } as const
      const secret = secrets.get(sender) ?? diffieHellman({ privateKey, publicKey: createPublicKey(der) })
      secrets.set(sender, secret)
      const about = `\0\0\0${String.fromCharCode(algorithm.length)}${algorithm}${'\0'.repeat(10)}\x01\0`
      return hash('sha256', Buffer.concat([Buffer.from([0, 0, 0, 1]), secret, Buffer.from(about)]), 'buffer')
    },
  }
}

const keys = new WeakMap<object, ReturnType<typeof createNodeKey>>()

/** A machine loses its key when it boots. */
export const forgetKey = (machine: object) => keys.delete(machine)

function unwrap(key: Buffer, wrapped: Buffer): Buffer | undefined {
  for (let at = 0; at < wrapped.length; at += WRAPPED_BYTES) {
    const cipher = createDecipheriv('id-aes256-wrap', key, Buffer.alloc(8, 0xa6))
    const found = attempt(() => cipher.update(wrapped.subarray(at, at + WRAPPED_BYTES)))
    if (found) return found
  }
  return undefined
}

/** The script in a line of Run Command, and how the machine prints its output. If it can't read the script, it prints only its `key`. */
export function openCommand(
  machine: object,
  line: string,
): { key: string } | { text: string; print(output: string): string } {
  if (!line.startsWith('python=')) return { text: scriptOf(line), print: (output) => output }
  const own = keys.get(machine) ?? createNodeKey()
  keys.set(machine, own)
  const [sender, wrapped, encrypted] = line.slice(line.lastIndexOf('"') + 2).split(' ')
  const key = sender && unwrap(own.derive(sender, 'ECDH-ES+A256KW'), Buffer.from(wrapped, 'base64'))
  if (!key) return { key: own.printed }
  const message = Buffer.from(encrypted, 'base64')
  const decipher = createDecipheriv('aes-256-gcm', key, message.subarray(0, 12)).setAuthTag(
    message.subarray(-16),
  )
  return {
    text: inflateSync(
      Buffer.concat([decipher.update(message.subarray(12, -16)), decipher.final()]),
    ).toString(),
    print(output) {
      const iv = randomBytes(12)
      const cipher = createCipheriv('aes-256-gcm', own.derive(sender, 'A256GCM'), iv).setAAD(
        message.subarray(0, 12),
      )
      const reply = Buffer.concat([
        iv,
        cipher.update(deflateSync(output)),
        cipher.final(),
        cipher.getAuthTag(),
      ])
      return `encrypted:${reply.toString('base64')}\n`
    },
  }
}
