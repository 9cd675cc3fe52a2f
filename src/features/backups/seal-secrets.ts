import { createCipheriv, randomBytes } from 'node:crypto'
import { gunzipSync, gzipSync } from 'node:zlib'
import { type BackupSecrets, backupSecrets, decrypt, digest } from './backup-secrets.ts'

/** Encrypts the secrets with AES-256-GCM. Returns the base64 of nonce, ciphertext and tag. */
export function sealSecrets(key: string, content: BackupSecrets): string {
  const nonce = randomBytes(12)
  const cipher = createCipheriv('aes-256-gcm', digest(key), nonce)
  return Buffer.concat([
    nonce,
    cipher.update(gzipSync(JSON.stringify(content))),
    cipher.final(),
    cipher.getAuthTag(),
  ]).toString('base64')
}

/** Decrypts the secrets. Undefined if they were sealed with another key, or changed. */
export function unsealSecrets(key: string, sealed: string): BackupSecrets | undefined {
  const packed = decrypt(digest(key), sealed)
  return packed && backupSecrets.parse(JSON.parse(gunzipSync(packed).toString()))
}
