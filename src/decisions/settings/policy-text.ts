import * as z from 'zod'
import { textOrFile } from '../../runtime/read-text-file.ts'
import type { ScalarReader } from '../values/read-yaml.ts'
import { textForKubernetes, writeYaml } from '../values/write-yaml.ts'
import { yamlObject } from '../values/yaml-object.ts'

export const texts = z.array(z.string(), { error: 'must be a list of strings' }).optional()
export const oneOf = <const Words extends readonly string[]>(...words: Words) =>
  z.enum(words, { error: `must be one of ${words.join(', ')}` })

// The policy travels in a command, which also needs room for the script.
const MAX_BYTES = 28_000

interface PolicyFormat {
  readonly schema: z.ZodType
  readonly readScalar: ScalarReader
  /** What it is, with its article. */
  readonly noun: string
}

function readPolicy(given: string, { schema, readScalar, noun }: PolicyFormat) {
  const read = yamlObject(given, readScalar)
  if ('fault' in read) return { text: '', faults: [read.fault] }
  const text = textForKubernetes(given, read)
  const size = Buffer.byteLength(text)
  if (size > MAX_BYTES) return { text, faults: [`has ${size} bytes, but at most ${MAX_BYTES} are allowed`] }
  const faults = (schema.safeParse(read.value).error?.issues ?? []).map((issue) =>
    [
      ...issue.path.map((part) => (typeof part === 'number' ? part + 1 : part)),
      issue.code === 'unrecognized_keys' ? `${noun} has no ${issue.keys.join(', ')} here` : issue.message,
    ].join(': '),
  )
  return { text, faults }
}

/** A file for the API server: its path, YAML, or a mapping in a config file. Its text reaches the servers unchanged, if they can read it. */
export const policyText = (format: PolicyFormat) =>
  z
    .union([z.string(), z.record(z.string(), z.unknown())], {
      error: `must be ${format.noun}, or the path of one`,
    })
    .transform((given, context): string => {
      if (given === '') return ''
      const file = typeof given === 'string' ? textOrFile(given) : { text: writeYaml(given) }
      const read = 'fault' in file ? { text: '', faults: [file.fault] } : readPolicy(file.text, format)
      for (const fault of read.faults) context.addIssue(fault)
      return read.text
    })
