import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import type { Credentials } from './sign.ts'

const SECTION = /^\[default\][^[]*/m

/**
 * Stores a hybrid node's credentials as the profile `default`, where other programs of the machine find them; other profiles stay. The real
 * agent does this unless Profile.ShareCreds is off (amazon-ssm-agent 3.3, shared_Credentials.go).
 */
export async function shareCredentials(file: string, credentials: Credentials): Promise<void> {
  const { accessKeyId, secretAccessKey, sessionToken } = credentials
  const before = await readFile(file, 'utf8').catch(() => '')
  const section = [
    '[default]',
    `aws_access_key_id     = ${accessKeyId}`,
    `aws_secret_access_key = ${secretAccessKey}`,
    `aws_session_token     = ${sessionToken}`,
    '',
  ].join('\n')
  await mkdir(dirname(file), { recursive: true })
  await writeFile(file, `${section}\n${before.replace(SECTION, '')}`.trimEnd().concat('\n'), { mode: 0o600 })
}
