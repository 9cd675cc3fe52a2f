import type { SSMClient } from '@aws-sdk/client-ssm'
import { names } from '../cluster/state/names.ts'
import type { Tags } from '../cluster/state/tags.ts'
import { readSecret, writeSecret } from './parameters.ts'

// The largest parameter without a charge.
const LONGEST = 4096

interface Parts {
  readonly text: string
  readonly tags: Tags
  readonly kmsKey: string | undefined
}

/** The stored settings of a cluster; undefined if it has none. */
export const readSettings = (ssm: SSMClient, cluster: string) => readParts(ssm, names.settings(cluster))

export const writeSettings = (ssm: SSMClient, cluster: string, settings: Parts) =>
  writeParts(ssm, names.settings(cluster), settings)

/** What `writeParts` has stored; undefined if there is nothing. */
export async function readParts(ssm: SSMClient, path: string): Promise<string | undefined> {
  let text: string | undefined
  for (let number = 1; ; number++) {
    const part = await readSecret(ssm, `${path}/${number}`)
    if (part === undefined) return text
    text = `${text ?? ''}${part}`
    // Only the last part is shorter. Those after it are from longer settings of an earlier run.
    if (part.length < LONGEST) return text
  }
}

/** Stores JSON in ASCII, in as many parameters below a path as it needs. */
export async function writeParts(ssm: SSMClient, path: string, { text, ...options }: Parts): Promise<void> {
  const padded = text.length % LONGEST ? text : `${text} `
  for (let number = 1; (number - 1) * LONGEST < padded.length; number++) {
    const name = `${path}/${number}`
    const value = padded.slice((number - 1) * LONGEST, number * LONGEST)
    await writeSecret(ssm, { name, value, description: 'Settings of an RKE2 cluster', ...options })
  }
}
