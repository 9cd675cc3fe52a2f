import { stringify } from 'yaml'
import * as z from 'zod'
import { textOrFile } from '../../runtime/read-text-file.ts'
import { yamlObject } from '../values/yaml-object.ts'

export const texts = z.array(z.string(), { error: 'must be a list of strings' }).optional()
export const oneOf = <const Words extends readonly string[]>(...words: Words) =>
  z.enum(words, { error: `must be one of ${words.join(', ')}` })

// The policy travels in a command, which also needs room for the script.
const MAX_BYTES = 28_000

function faultsIn(text: string, schema: z.ZodType, noun: string): string[] {
  const size = Buffer.byteLength(text)
  if (size > MAX_BYTES) return [`has ${size} bytes, but at most ${MAX_BYTES} are allowed`]
  const read = yamlObject(text)
  if ('fault' in read) return [read.fault]
  return (schema.safeParse(read.value).error?.issues ?? []).map((issue) =>
    [
      ...issue.path.map((part) => (typeof part === 'number' ? part + 1 : part)),
      issue.code === 'unrecognized_keys' ? `${noun} has no ${issue.keys.join(', ')} here` : issue.message,
    ].join(': '),
  )
}

/**
 * A file for the API server: its path, YAML, or a mapping in a config file. Its text reaches the servers unchanged.
 * @param noun what it is, with its article
 */
export const policyText = (schema: z.ZodType, noun: string) =>
  z
    .union([z.string(), z.record(z.string(), z.unknown())], { error: `must be ${noun}, or the path of one` })
    .transform((given, context): string => {
      if (given === '') return ''
      const file = typeof given === 'string' ? textOrFile(given) : { text: stringify(given) }
      for (const fault of 'fault' in file ? [file.fault] : faultsIn(file.text, schema, noun))
        context.addIssue(fault)
      return 'text' in file ? file.text : ''
    })
