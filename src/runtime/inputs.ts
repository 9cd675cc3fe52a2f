import * as z from 'zod'
import { normalText } from './decode-text.ts'
import { type InputError, UserError } from './errors.ts'
import { inputNoun } from './next-step.ts'
import { isOrAre, pluralize } from './pluralize.ts'
import { unicodeEscape } from './printable-text.ts'

/** The value of an input that the user left out. It is not the default, which nobody has asked for. */
export const NOT_GIVEN = Symbol('not given')

/** Every input of an action by name: what the user wrote, or NOT_GIVEN. */
export type Given = Readonly<Record<string, unknown>>

/** Inputs with their defaults. Only `given` may decide what changes in a cluster. */
export type Parsed<Inputs = object> = Inputs & { readonly given: Given }

/** Finds faults across inputs. `values` has the defaults too, and may lack the `invalid` inputs. */
export type InputRules = (
  values: Given,
  names: { readonly typed: readonly string[]; readonly invalid: readonly string[] },
) => readonly InputError[]

/** The rules that `parseInputs` applies with a schema. A refinement of the schema itself can't tell a default from a typed value. */
export const inputRules = z.registry<{ rules: InputRules }, z.ZodObject>()

/** Inputs whose faults have line numbers. They keep the empty lines at their start. */
export const withLineNumbers = z.registry()

/** Inputs that the word `none` returns to their default. They then count as given, although that default may be undefined. */
export const unsetByNone = z.registry<{ isUnset: true }>()

/** What `schema` gets for a value that the user has written. */
export const withoutNone = <Value>(schema: z.ZodType | undefined, value: Value): Value | undefined =>
  value === 'none' && schema && unsetByNone.get(schema) ? undefined : value

function withRules<Inputs extends z.ZodObject>(inputs: Inputs, typed: readonly string[]): Inputs {
  const { rules } = inputRules.get<z.ZodObject>(inputs) ?? {}
  if (!rules) return inputs
  return inputs.superRefine(
    (values, context) => {
      const invalid = context.issues.map((issue) => String(issue.path?.[0]))
      for (const { input, message, inConfig } of rules(values, { typed, invalid }))
        context.addIssue({ code: 'custom', path: [input], message, params: { inConfig } })
    },
    { when: () => true },
  )
}

/** The environment variable by which the runner passes an input: upper case, dashes kept. */
const variableOf = (input: string) => `INPUT_${input.replaceAll(' ', '_').toUpperCase()}`

type InputEnv = Readonly<Record<string, string | undefined>>

/** One input as the runner passes it, also if the action doesn't declare it. */
export const inputValue = (name: string, env: InputEnv): string => env[variableOf(name)] ?? ''

/** The inputs as the runner passes them. An empty string means "not set", as GitHub passes both in the same way. */
export const inputValues = (inputs: z.ZodObject, env: InputEnv): Record<string, string> =>
  Object.fromEntries(Object.keys(inputs.shape).map((name) => [name, inputValue(name, env)]))

/** Reads and validates the inputs that the runner passes. */
export const readInputs = <Inputs extends z.ZodObject>(
  inputs: Inputs,
  env: InputEnv,
): Parsed<z.output<Inputs>> => parseInputs(inputs, inputValues(inputs, env))

/** Validates every input at once. @throws UserError with all errors, a line for each with the name of its input */
export function parseInputs<Inputs extends z.ZodObject>(
  inputs: Inputs,
  values: Readonly<Record<string, string>>,
): Parsed<z.output<Inputs>> {
  const given: Record<string, string | undefined> = {}
  for (const [name, text] of Object.entries(values)) {
    const schema = inputs.shape[name]
    const value = normalText(schema && withLineNumbers.has(schema) ? text : text.trimStart()).trimEnd()
    if (value) given[name] = withoutNone(schema, value)
  }
  const parsed = withRules(inputs, Object.keys(given)).safeParse(given, { reportInput: true })
  if (parsed.success) {
    const data: Given = parsed.data
    const all = Object.keys(inputs.shape).map((name) => [name, name in given ? data[name] : NOT_GIVEN])
    return { ...parsed.data, given: Object.fromEntries(all) }
  }
  const faults = parsed.error.issues.map(faultOf)
  throw new UserError(describeFaults(faults), {
    faults,
    code: 'inputs-invalid',
    hint: `Nothing was changed. Fix the ${inputNoun()}s above and try again.`,
  })
}

/** For a missing input zod's own message would be about types. */
const messageOf = (issue: z.core.$ZodIssue) =>
  issue.code === 'invalid_type' && issue.input === undefined ? 'is required' : issue.message

/**
 * A message may quote the value. A huge one would bury the reason, and a control character may be the reason. No part of a huge value is
 * kept, because the runner masks a secret only if it is whole.
 */
const readable = (message: string) =>
  message
    .replaceAll(/[^\s"]{500,}/g, ({ length }) => `<${length} characters>`)
    .replaceAll(/[^\P{Cc}\t\n]/gu, unicodeEscape)

const faultOf = (issue: z.core.$ZodIssue): InputError => ({
  input: issue.path.join('.'),
  message: readable(messageOf(issue)),
  inConfig: issue.code === 'custom' ? issue.params?.['inConfig'] : undefined,
})

/** A line for each error: `servers: 4 servers tolerate no more than 3 … choose 3 or 5`. */
function describeFaults(faults: readonly InputError[]): string {
  const lines = faults.map(({ input, message }) => `  ${input ? `${input}: ` : ''}${message}`)
  return `${pluralize(lines.length, inputNoun())} ${isOrAre(lines.length)} invalid:\n${lines.join('\n')}`
}
