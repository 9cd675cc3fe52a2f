import { createDecipheriv, createHash, pbkdf2Sync, X509Certificate } from 'node:crypto'
import * as z from 'zod'
import { BACKUP_KEY } from '../../decisions/state/names.ts'
import { parseJson } from '../../runtime/parse-json.ts'

export const LOST_KEY = `the parameter ${BACKUP_KEY} was deleted or replaced, so it no longer opens this cluster’s backups`
export const RESCUE =
  'To restore an earlier backup, you need your copy of that key, or the cluster’s token as restore-token-file.'

export const backupSecrets = z.object({
  token: z.string(),
  settings: z.string(),
  registries: z.string(),
  isProtected: z.boolean().optional(),
})
export type BackupSecrets = z.output<typeof backupSecrets>

export const digest = (text: string) => createHash('sha256').update(text).digest()

/** Decrypts AES-256-GCM. Undefined if the key is wrong or the text was changed. */
export function decrypt(key: Buffer, encoded: string): Buffer | undefined {
  const sealed = Buffer.from(encoded, 'base64')
  try {
    const decipher = createDecipheriv('aes-256-gcm', key, sealed.subarray(0, 12), { authTagLength: 16 })
    decipher.setAuthTag(sealed.subarray(-16))
    return Buffer.concat([decipher.update(sealed.subarray(12, -16)), decipher.final()])
  } catch {
    return undefined
  }
}

/** The etcd key under which RKE2 keeps its CAs. The key and their encryption follow k3s-io/k3s, pkg/cluster/encrypt.go. */
export const bootstrapKeyOf = (token: string): string =>
  `/bootstrap/${digest(token).toString('hex').slice(0, 12)}`

const bootstrapFiles = z.record(z.string(), z.object({ Content: z.string().nullable() }))

type Bootstrap = Readonly<Record<string, string>>

function readFiles(bootstrap: Bootstrap, token: string) {
  const [salt = '', sealed = ''] = bootstrap[bootstrapKeyOf(token)]?.split(':') ?? []
  const text = decrypt(pbkdf2Sync(token, salt, 4096, 32, 'sha1'), sealed)
  return text && bootstrapFiles.parse(parseJson(text.toString()))
}

/** The CAs of a snapshot, with their expiry in milliseconds since the epoch. Undefined if the token does not belong to the snapshot. */
export function readAuthorities(
  bootstrap: Bootstrap,
  token: string,
): { name: string; endsAt: number }[] | undefined {
  const files = readFiles(bootstrap, token)
  if (!files) return undefined
  return Object.entries(files).flatMap(([name, { Content }]) =>
    name.endsWith('CA') && Content
      ? { name, endsAt: Date.parse(new X509Certificate(Buffer.from(Content, 'base64')).validTo) }
      : [],
  )
}

/**
 * The token of a snapshot's agents: the password of the user `node` in cred/passwd, a CSV file of password, user, user and role
 * (k3s-io/k3s, pkg/passwd/passwd.go). A restored server starts with no other agent token.
 */
export function readAgentToken(bootstrap: Bootstrap, token: string): string {
  const passwd = Buffer.from(readFiles(bootstrap, token)?.['PasswdFile']?.Content ?? '', 'base64').toString()
  const [, quoted, plain] = /^(?:"((?:[^"]|"")*)"|([^,\n]*)),node,/m.exec(passwd) ?? []
  return quoted?.replaceAll('""', '"') || plain || token
}
