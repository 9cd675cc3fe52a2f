import type { SSMClient } from '@aws-sdk/client-ssm'
import type { Tags } from '../../decisions/state/tags.ts'
import { readSecret, writeSecret } from './parameters.ts'

// A document is the parameters 1, 2 … below a path. Parameter Store has no transactions, and a deployment may not delete a parameter.

/** The size limit of a free parameter in Parameter Store, in characters. */
const PART_SIZE = 4096

/** While several parts are overwritten, the first one has this value, and the folder `draft` has a whole copy of the new text. */
const SEE_DRAFT = '@draft'

export interface Parts {
  /** In ASCII. */
  readonly text: string
  readonly tags: Tags
  readonly kmsKey: string | undefined
  /** Waits between two parameters. */
  readonly pause?: () => Promise<void>
}

async function fetchParts(ssm: SSMClient, path: string): Promise<string[]> {
  const parts: string[] = []
  // Only the last part is shorter. Any parts after it are left from a longer text.
  while ((parts.at(-1)?.length ?? PART_SIZE) >= PART_SIZE) {
    const part = await readSecret(ssm, `${path}/${parts.length + 1}`)
    if (part === undefined) break
    parts.push(part)
  }
  return parts
}

/** What `writeParts` has stored; undefined if there is nothing. */
export async function readParts(ssm: SSMClient, path: string): Promise<string | undefined> {
  const stored = await fetchParts(ssm, path)
  const parts = stored[0] === SEE_DRAFT ? await fetchParts(ssm, `${path}/draft`) : stored
  return parts.length ? parts.join('') : undefined
}

/** Stores a text in as many parameters as it needs. Wherever this is interrupted, `readParts` returns the old text or the new one. */
export async function writeParts(ssm: SSMClient, path: string, { text, pause, ...options }: Parts) {
  const parts = split(text)
  const writes = planWrites(path, parts.length > 1 ? await fetchParts(ssm, path) : [], parts)
  for (const [at, [name, value]] of writes.entries()) {
    if (at) await pause?.()
    await writeSecret(ssm, { name, value, description: 'Settings of an RKE2 cluster', ...options })
  }
}

function split(text: string): string[] {
  const padded = text.length % PART_SIZE ? text : `${text} `
  return Array.from({ length: Math.ceil(padded.length / PART_SIZE) }, (_, at) =>
    padded.slice(at * PART_SIZE, (at + 1) * PART_SIZE),
  )
}

/** The names and values to write, in their order. The last part comes first, so that no reader gets as far as a part that is missing. */
function planWrites(path: string, stored: readonly string[], parts: readonly string[]) {
  const inFolder = (folder: string) =>
    parts.map((part, at) => [`${folder}/${at + 1}`, part] as const).reverse()
  // A single write is atomic. That includes the one that replaces SEE_DRAFT, so a draft is never overwritten while it counts.
  if (parts.filter((part, at) => at < stored.length && part !== stored[at]).length <= 1) return inFolder(path)
  return [...inFolder(`${path}/draft`), [`${path}/1`, SEE_DRAFT] as const, ...inFolder(path)]
}
