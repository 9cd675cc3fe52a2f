import type { SSMClient } from '@aws-sdk/client-ssm'
import { mayLackNewer, newerPart, withNewer } from '../../compat/decisions/newer-settings.ts'
import { names } from '../../decisions/state/names.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import { readSecret, writeSecret } from './parameters.ts'

// The size limit of a free parameter in Parameter Store.
const LONGEST = 4096

interface Parts {
  readonly text: string
  readonly tags: Tags
  readonly kmsKey: string | undefined
  /** Waits between two parameters. */
  readonly pause?: () => Promise<void>
}

/** The stored settings of a cluster; undefined if it has none. */
export async function readSettings(ssm: SSMClient, cluster: string): Promise<string | undefined> {
  const text = await readParts(ssm, names.settings(cluster))
  if (text === undefined || !mayLackNewer(text)) return text
  const newer = await readParts(ssm, names.newerSettings(cluster))
  return newer === undefined ? text : withNewer(text, newer)
}

export async function writeSettings(ssm: SSMClient, cluster: string, settings: Parts): Promise<void> {
  const path = names.newerSettings(cluster)
  const text = newerPart(settings.text)
  if (text !== ((await readParts(ssm, path))?.trim() ?? '{}'))
    await writeParts(ssm, path, { ...settings, text })
  await writeParts(ssm, names.settings(cluster), settings)
}

/** What `writeParts` has stored; undefined if there is nothing. */
export async function readParts(ssm: SSMClient, path: string): Promise<string | undefined> {
  let text: string | undefined
  for (let number = 1; ; number++) {
    const part = await readSecret(ssm, `${path}/${number}`)
    if (part === undefined) return text
    text = `${text ?? ''}${part}`
    // Only the last part is shorter. Any parts after it are left from longer settings of an earlier run.
    if (part.length < LONGEST) return text
  }
}

/** Stores JSON in ASCII, in as many parameters below a path as it needs. */
export async function writeParts(
  ssm: SSMClient,
  path: string,
  { text, pause, ...options }: Parts,
): Promise<void> {
  const padded = text.length % LONGEST ? text : `${text} `
  for (let number = 1; (number - 1) * LONGEST < padded.length; number++) {
    if (number > 1) await pause?.()
    const name = `${path}/${number}`
    const value = padded.slice((number - 1) * LONGEST, number * LONGEST)
    await writeSecret(ssm, { name, value, description: 'Settings of an RKE2 cluster', ...options })
  }
}
