import { createCipheriv, createDecipheriv, createHash, pbkdf2Sync, randomBytes } from 'node:crypto'
import type { Etcd } from '../etcd/gateway.ts'
import { FatalError } from '../log.ts'
import { paths } from '../paths.ts'
import { type BootstrapData, bootstrapData, readBootstrapData } from './bootstrap-data.ts'

// The cluster's CAs and keys are also in etcd, encrypted with the token, so that a snapshot and the token are all that a restore needs
// (k3s-io/k3s, pkg/cluster/storage.go and encrypt.go).

export const bootstrapKey = (secret: string) =>
  `/bootstrap/${createHash('sha256').update(secret).digest('hex').slice(0, 12)}`

const deriveKey = (secret: string, salt: string) => pbkdf2Sync(secret, salt, 4096, 32, 'sha1')

export function encryptBootstrap(secret: string, data: BootstrapData): string {
  const [salt, nonce] = [randomBytes(8).toString('hex'), randomBytes(12)]
  const cipher = createCipheriv('aes-256-gcm', deriveKey(secret, salt), nonce)
  const sealed = Buffer.concat([
    nonce,
    cipher.update(JSON.stringify(data)),
    cipher.final(),
    cipher.getAuthTag(),
  ])
  return `${salt}:${sealed.toString('base64')}`
}

/** Stores this server's files, unless etcd has them. */
export async function storeBootstrap(etcd: Etcd, secret: string): Promise<void> {
  const key = bootstrapKey(secret)
  if (!(await etcd.get(key)))
    await etcd.put(key, encryptBootstrap(secret, await readBootstrapData(paths.server)))
}

/** @throws FatalError if etcd has none for this token */
export async function fetchBootstrap(etcd: Etcd, secret: string): Promise<BootstrapData> {
  const [salt = '', encoded] = (await etcd.get(bootstrapKey(secret)))?.split(':') ?? []
  if (!encoded) throw new FatalError('Error: bootstrap data already found and encrypted with different token')
  const sealed = Buffer.from(encoded, 'base64')
  const decipher = createDecipheriv('aes-256-gcm', deriveKey(secret, salt), sealed.subarray(0, 12))
  decipher.setAuthTag(sealed.subarray(-16))
  return bootstrapData.parse(JSON.parse(`${decipher.update(sealed.subarray(12, -16))}${decipher.final()}`))
}
