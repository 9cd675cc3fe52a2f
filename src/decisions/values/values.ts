import * as z from 'zod'
import { textOrFile } from '../../runtime/read-text-file.ts'
import { cidrFault, leadingZeros } from './cidr.ts'
import { labelFault, taintFault } from './labels.ts'
import { valueKinds } from './value-kinds.ts'
import { writeYaml } from './write-yaml.ts'
import { isObject, yamlValue } from './yaml-object.ts'

// Building blocks for inputs. Each accepts the text of an action's input, the lists and mappings of a YAML file, and the typed values of stored settings.

/** Text that matches a pattern. `expected` is the error message. */
export function text(form: RegExp, expected: string, maxLength?: number) {
  const schema = z.string({ error: expected })
  const limited = maxLength ? schema.max(maxLength, { error: tooLongFault(maxLength), abort: true }) : schema
  return limited.regex(form, expected)
}

export const tooLongFault = (maxLength: number): string =>
  `is too long: it can have at most ${maxLength} characters`

/** For a number with a unit, such as `90s`. */
export const hasSixDigitsAtMost = z.refine<string>((time) => !/^[1-9]\d{6,}[a-z]+$/.test(time), {
  error: 'is too large: the number before the unit can be at most 999999',
})

/** A whole number. */
export const count = (min: number, max: number, unit: string) => {
  const error = `must be a whole number of ${unit} from ${min} to ${max}`
  return (
    z
      .union([z.number(), z.string()], { error })
      // Number makes 0 of an empty text, as a template's unset variable leaves it.
      .transform((given) => (String(given).trim() ? Number(given) : Number.NaN))
      .refine((value) => Number.isInteger(value) && value >= min && value <= max, { error })
  )
}

/** One of a fixed list of values. */
export const choice = <const Words extends readonly string[]>(...words: Words) =>
  z.enum(words, { error: `must be ${words.slice(0, -1).join(', ')} or ${words.at(-1)}` })

/** A boolean, as GitHub and YAML write it. */
export const flag = z
  .union([z.boolean(), z.string()], { error: 'must be true or false' })
  .transform((value) => String(value).toLowerCase())
  .refine((value) => value === 'true' || value === 'false', { error: 'must be true or false' })
  .transform((value) => value === 'true')
  .register(valueKinds, { kind: 'flag' })

const SECONDS = { s: 1, m: 60, h: 3600, d: 86_400 } as const

const durationMatching = (form: RegExp) =>
  text(form, 'must be a number with s, m, h or d, such as 90s, 15m, 2h')
    .check(hasSixDigitsAtMost)
    .transform((time) =>
      time === 'none' ? 0 : Number(time.slice(0, -1)) * SECONDS[time.at(-1) as keyof typeof SECONDS],
    )
    .register(valueKinds, { kind: 'duration' })

/** `90s`, `15m`, `2h`, `1d` → seconds. `0s` and `none` are 0. */
export const durationOrNone = durationMatching(/^((0|[1-9]\d*)[smhd]|none)$/)

/** A duration longer than 0, in seconds. */
export const duration = durationMatching(/^(0|[1-9]\d*)[smhd]$/).refine((seconds) => seconds > 0, {
  error: 'must be longer than 0, such as 90s, 15m, 2h',
})

/** What a text in brackets or braces stands for, such as the JSON that Terraform prints. Undefined for any other text. */
function inBrackets(text: string): unknown {
  const read = /^\s*[[{]/.test(text) ? yamlValue(text) : undefined
  return read && 'value' in read ? read.value : undefined
}

/** More faults of one list would bury those of the other inputs. */
const MAX_FAULTS = 20

/** The items of a text: separated by commas or new lines, or a list in brackets. */
export const itemsOf = (text: string): string[] =>
  z.array(z.string()).safeParse(inBrackets(text)).data ?? text.split(/[,\n]/)

/**
 * Items separated by commas or new lines, or a YAML list. `none` is an empty list, since an empty input means the default.
 * @param faultOf returns what is wrong with one item, or undefined
 * @param other another way to write it in a YAML file
 */
export const list = (faultOf: (item: string) => string | undefined, other: z.ZodType<string[]> = z.never()) =>
  z
    .union([z.string(), z.array(z.string()), other], { error: ({ input }) => shapeFault(input, other) })
    .transform((value) =>
      typeof value === 'string' ? (other.safeParse(inBrackets(value)).data ?? itemsOf(value)) : value,
    )
    .transform((items) => items.map((item) => item.trim()).filter((item) => item && item !== 'none'))
    .superRefine((items, context) => {
      const faults = items.flatMap((item) => faultOf(item) ?? [])
      for (const fault of faults.slice(0, MAX_FAULTS)) context.addIssue(fault)
      if (faults.length > MAX_FAULTS) context.addIssue(`and ${faults.length - MAX_FAULTS} more`)
    })

/** Why a value is no list: a mapping of pairs may have an entry that is at fault. */
function shapeFault(given: unknown, other: z.ZodType): string {
  const [key] = (isObject(given) && other.safeParse(given).error?.issues[0]?.path) || []
  if (key === undefined) return 'must be a list, separated by commas'
  return String(key).includes('=')
    ? `"${String(key)}" is not a key, because it has a =`
    : `"${String(key)}" needs one value. For an empty one, write ""`
}

/** Text that is validated by `faultOf`, which returns what is wrong with it, or undefined. */
export const checked = (faultOf: (value: string) => string | undefined) =>
  z
    .string({ error: ({ input }) => faultOf(JSON.stringify(input) ?? '') ?? 'must be text, in quotes' })
    .superRefine((value, context) => {
      const fault = faultOf(value)
      if (fault) context.addIssue(fault)
    })

const INSTANCE_TYPE = /^[a-z][a-z0-9-]*\.(nano|micro|small|medium|large|xlarge|\d+xlarge|metal(-\d+xl)?)$/

/** EC2 instance types in order of preference, each once. */
export const instanceTypes = list((type) =>
  INSTANCE_TYPE.test(type)
    ? undefined
    : `"${type}" is not an EC2 instance type, such as t3.large or m7g.xlarge`,
)
  .transform((types) => [...new Set(types)])
  .refine((types) => types.length > 0, { error: 'needs at least one instance type' })

// The reader leaves `1.10` as text. Editors, which validate with the JSON schema, see a number.
const scalar = z.union([z.string(), z.number(), z.boolean()])

/** `{ team: web }`, as most tools write labels and tags in YAML. */
const pairs = z
  .record(z.string().regex(/^[^=]*$/), scalar)
  .transform((values) => Object.entries(values).map(([key, value]) => `${key}=${value}`))

/** A taint as in a Node. */
const taint = z
  .strictObject({ key: z.string(), value: scalar.optional(), effect: z.string() })
  .transform(({ key, value, effect }) => `${key}${value === undefined ? '' : `=${value}`}:${effect}`)

/** Pairs `key=value`, or a mapping in a YAML file. */
export const pairList = (faultOf: (item: string) => string | undefined) => list(faultOf, pairs)

// Labels and taints are in the script that configures a node, and Run Command allows 60 kB for it.
const MAX_BYTES = 12_000
const isShort = (items: readonly string[]) => Buffer.byteLength(items.join()) <= MAX_BYTES
const tooLong = { error: `must not have more than ${MAX_BYTES} bytes in total` }

export const labels = pairList(labelFault).refine(isShort, tooLong)
export const taints = list(taintFault, z.array(z.union([z.string(), taint]))).refine(isShort, tooLong)

/** What is wrong with a name or address in the API server's certificate, or undefined. */
export const serverNameFault = (name: string): string | undefined =>
  /^[A-Za-z0-9.:*-]+$/.test(name)
    ? leadingZeros(name)
    : `"${name}" is not a DNS name or address: use one such as api.example.com`

/** One IPv4 range in CIDR notation. */
export const cidr = checked(cidrFault)

/** An http(s) address without a trailing slash. */
export const httpUrl = text(
  /^https?:\/\/[^\s/]+/,
  'must be a URL that starts with https:// (or http:// for your own mirror)',
  2000,
).transform((url) => url.replace(/\/+$/, ''))

/** YAML, the path of a file, or a mapping in a config file. */
export const textOrMapping = (error: string) =>
  z.union([z.string(), z.record(z.string(), z.unknown())], { error })

type ReadText = (text: string, isOwnText: boolean) => { text: string; faults: readonly string[] }

/** The same as text, for a file that nodes get. */
export const yamlText = (error: string, readText: ReadText) =>
  textOrMapping(error).transform((given, context): string => {
    if (given === '') return ''
    const isOwnText = typeof given === 'string'
    const file = isOwnText ? textOrFile(given) : { text: writeYaml(given) }
    const read = 'fault' in file ? { text: '', faults: [file.fault] } : readText(file.text, isOwnText)
    for (const fault of read.faults) context.addIssue(fault)
    return read.text
  })
