import * as z from 'zod'
import type { ScalarReader } from '../../decisions/values/read-yaml.ts'
import { yamlText } from '../../decisions/values/values.ts'
import { textForKubernetes } from '../../decisions/values/write-yaml.ts'
import { yamlObject } from '../../decisions/values/yaml-object.ts'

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

/** A file for the API server. Its text reaches the servers unchanged, if they can read it. */
export const policyText = (format: PolicyFormat) =>
  yamlText(`must be ${format.noun}, or the path of one`, (text) => readPolicy(text, format))
