import * as z from 'zod'
import { type Definition, defineScript, end, pythonFunction } from './define-script.ts'
import type { NodeAddress, Outcome } from './node-runner.ts'
import { describeFailure } from './outcome.ts'
import packFiles from './scripts/shared/pack-files.sh'

/** The answer of scripts that end with `file-part.sh`. */
export const filePart = z.object({
  /** How many parts the packed file has. */
  parts: z.number(),
  part: z.base64(),
  end,
})

/** The script for one part of the file `id`. For part 0, its body, which is Python, writes that file. */
export const packScript = (id: string, part: number, script: Omit<Definition<unknown>, 'answer'>) =>
  defineScript({
    ...script,
    body: `${part ? '' : pythonFunction('pack_files', script.body)}${packFiles}`,
    settings: { ...script.settings, ID: id, PART: String(part) },
    answer: filePart,
  })

/** A packed file of one node. */
export interface NodeFile {
  readonly node: NodeAddress
  /** The whole file, or only its first parts if there is a fault. */
  readonly packed: Buffer
  /** Why parts are missing, or undefined. */
  readonly fault: string | undefined
}

/** Runs the script for one part, counted from 0, and returns an outcome for each node. */
type RunPart = (
  part: number,
  nodes: readonly NodeAddress[],
) => Promise<readonly Outcome<z.output<typeof filePart>>[]>

// The SSM agent runs up to five commands at once, and other steps may need one.
const AT_ONCE = 4
// 34 MB. The number of parts comes from the node.
const MAX_PARTS = 2_000

/**
 * Copies one file from each node through Run Command, whose answers are too short for a whole one. The first part comes alone, since its
 * script may create the file.
 * @param isLate whether no further parts should be read
 */
export async function readFileParts(
  run: RunPart,
  nodes: readonly NodeAddress[],
  isLate: () => boolean = () => false,
): Promise<NodeFile[]> {
  const files = (await run(0, nodes)).map((outcome) => ({
    node: outcome.node,
    parts: outcome.ok ? [outcome.answer.part] : [],
    count: outcome.ok ? outcome.answer.parts : 0,
    fault: outcome.ok ? undefined : describeFailure(outcome),
  }))
  for (const file of files)
    if (file.count > MAX_PARTS) file.fault = `the file has ${file.count} parts, and the limit is ${MAX_PARTS}`
  for (let next = 1; ; next += AT_ONCE) {
    const open = files.filter(({ count, fault }) => next < count && !fault)
    if (!open.length) break
    if (isLate())
      for (const file of open) file.fault = `only ${next} of ${file.count} parts were copied in time`
    else await Promise.all(Array.from({ length: AT_ONCE }, (_, at) => readPart(next + at, open)))
  }
  return files.map(({ node, parts, fault }) => ({ node, packed: joinParts(parts), fault }))

  async function readPart(part: number, open: typeof files) {
    const wanted = open.filter(({ count }) => part < count)
    if (!wanted.length) return
    const outcomes = await run(
      part,
      wanted.map(({ node }) => node),
    )
    for (const [at, file] of wanted.entries()) {
      const outcome = outcomes[at]
      if (outcome?.ok) file.parts[part] = outcome.answer.part
      else file.fault = outcome ? describeFailure(outcome) : 'no answer'
    }
  }
}

/** Joins the parts up to the first missing one, since the rest is useless. */
function joinParts(parts: readonly (string | undefined)[]): Buffer {
  const missing = Array.from(parts).indexOf(undefined)
  const whole = missing < 0 ? parts : parts.slice(0, missing)
  return Buffer.concat(whole.map((part = '') => Buffer.from(part, 'base64')))
}
