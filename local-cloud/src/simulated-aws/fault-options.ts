import { parse } from 'yaml'
import * as z from 'zod'
import { UserError } from '../../../src/runtime/errors.ts'
import { readTextFile } from '../../../src/runtime/read-text-file.ts'
import { s3Operations } from './services/s3/answer-s3.ts'
import { models } from './wire/models.ts'
import { checkFaultMessage, checkFaultName, operationOf } from './world/fault.ts'

const OPERATIONS: ReadonlySet<string> = new Set([
  ...Object.values(models).flatMap(({ operations }) => Object.keys(operations)),
  ...Object.keys(s3Operations),
])

const seed = z.int().min(0)

const name = z.string().superRefine((text, context) => {
  const operation = operationOf(text)
  const problem = checkFaultName(text)
  if (problem !== undefined) context.addIssue(problem)
  else if (operation !== undefined && !OPERATIONS.has(operation))
    context.addIssue(`${text}: the local cloud does not implement the operation ${operation}`)
})

/** `NAME`, `NAME=COUNT`, `NAME=COUNT@SEED`: the short form of a fault. */
const SHORT = /^(?<name>[^=@]*)(=(?<count>\d+))?(@(?<seed>\d+))?$/

/** A fault, in the short form, as an object, or as an object in YAML. */
export const faultSchema = z.preprocess(
  (given) => (typeof given === 'string' ? fromText(given) : given),
  z
    .strictObject({
      name,
      count: z.int().min(1).default(1),
      seed: seed.optional(),
      message: z.string().optional(),
    })
    .superRefine((fault, context) => {
      const problem = checkFaultMessage(fault)
      if (problem !== undefined) context.addIssue(problem)
    }),
)

/** Invalid YAML is taken for a name, which is then reported. */
function fromText(text: string): unknown {
  if (!text.startsWith('{')) return fromShort(text)
  try {
    return parse(text)
  } catch {
    return { name: text }
  }
}

function fromShort(text: string) {
  const { name: named = text, count, seed: seeded } = SHORT.exec(text)?.groups ?? {}
  return {
    name: named,
    ...(count === undefined ? {} : { count: Number(count) }),
    ...(seeded === undefined ? {} : { seed: Number(seeded) }),
  }
}

const throttling = z.enum(['off', 'aws'])

/** Faults to inject from the start. A faults file has the same format. */
export const faultSettings = z.strictObject({
  faults: z.array(faultSchema).default([]),
  seed: seed.optional(),
  throttling: throttling.default('off'),
})
export type FaultSettings = z.output<typeof faultSettings>

export interface FaultFlags {
  fault: readonly string[]
  /** Path of a faults file. */
  faults: string | undefined
  'fault-seed': string | undefined
  throttling: string | undefined
}

/**
 * Merges the fault flags of `start` with the file given by `--faults`. The file's faults come first; for single values the flag wins.
 * @throws UserError listing all invalid values
 */
export function readFaultFlags(flags: FaultFlags): FaultSettings {
  const given = faultSettings.safeParse({
    faults: flags.fault,
    seed: flags['fault-seed'] === undefined ? undefined : Number(flags['fault-seed']),
    throttling: flags.throttling,
  })
  const file = flags.faults === undefined ? faultSettings.safeParse({}) : readFile(flags.faults)
  if (!given.success || !file.success)
    throw new UserError(
      [
        ...describeIssues(given, { faults: '--fault', seed: '--fault-seed', throttling: '--throttling' }),
        ...describeIssues(file, {}, flags.faults),
      ].join('\n'),
      { hint: 'The faults are listed in local-cloud/README.md#faults.' },
    )
  return {
    faults: [...file.data.faults, ...given.data.faults],
    seed: given.data.seed ?? file.data.seed,
    throttling: flags.throttling === undefined ? file.data.throttling : given.data.throttling,
  }
}

/** @throws UserError when the file can't be read or is not YAML (JSON is valid YAML) */
function readFile(path: string) {
  const read = readTextFile(path)
  if ('fault' in read) throw new UserError(`--faults: ${read.fault}`)
  try {
    return faultSettings.safeParse(parse(read.text) ?? {})
  } catch (error) {
    throw new UserError(`--faults ${path}: ${(error as Error).message}`)
  }
}

function describeIssues(
  { error }: { error?: z.ZodError | undefined },
  words: Readonly<Record<string, string>>,
  file?: string,
): string[] {
  const place = ([first, ...rest]: readonly PropertyKey[]) => {
    const where = [words[String(first)] ?? first, ...rest].filter((part) => part !== undefined).join('.')
    return [file, where].filter(Boolean).join(': ')
  }
  return (error?.issues ?? []).map(({ path, message }) => [place(path), message].filter(Boolean).join(': '))
}
