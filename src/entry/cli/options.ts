import type * as z from 'zod'
import { entries, type InputName } from '../../decisions/settings/inputs.ts'
import type { HelpFields } from '../../decisions/settings/setting.ts'
import { durationOrNone, flag } from '../../decisions/values/values.ts'
import { terminalDescription } from './terminal-description.ts'

/** An action's input as a command line option. */
export interface Option extends HelpFields {
  readonly name: string
  readonly description: string
  /** The default, as a user would type it; undefined if there is none. */
  readonly fallback: string | undefined
  readonly isRequired: boolean
  /** Takes no value: `--hubble`, `--no-hubble`. */
  readonly isSwitch: boolean
  /** Its value is written like `90s`. */
  readonly isDuration?: boolean
  /** Its value when it is given without one; undefined if it always needs one. */
  readonly bare?: string | undefined
  /** The valid values; empty if there is no fixed list. */
  readonly choices: readonly string[]
}

interface Definition {
  readonly type: string
  readonly innerType?: z.core.$ZodType
  /** The schema of what a user types, before a transformation. */
  readonly in?: z.core.$ZodType
  readonly defaultValue?: unknown
  readonly entries?: Readonly<Record<string, string>>
}

const globalSwitch = (name: string, description: string): Option => ({
  name,
  description,
  fallback: undefined,
  isRequired: false,
  isSwitch: true,
  choices: [],
})

/** Options of every command. */
export const globalOptions: readonly Option[] = [
  globalSwitch('json', 'Print JSON lines: events, then the result.'),
  globalSwitch('plain', 'Print plain log lines, even on a terminal.'),
  globalSwitch('help', 'Print this help.'),
]

/** Generates the options from the schema of the inputs, so that both always agree, without the one that GitHub fills in. `.meta({ bare: 'x' })` makes the value optional. */
export const optionsOf = ({ 'job-status': _, ...inputs }: z.ZodRawShape): Option[] =>
  Object.entries(inputs).map(([name, schema]) => {
    const layers = layersOf(schema)
    // A schema whose outer layer is optional has no default, even if an inner layer has one.
    const outer = layers.find((layer) => layer.def.type === 'prefault' || layer.def.type === 'optional')
    const fallback = outer?.def.defaultValue
    const { description = '', bare } = (schema as z.ZodType).meta() ?? {}
    const { valueName, shortHelp }: HelpFields = Object.assign(
      { ...entries[name as InputName] },
      ...layers.map((layer) => (layer.schema as z.ZodType).meta()),
    )
    return {
      name,
      ...(valueName && { valueName }),
      ...(shortHelp && { shortHelp }),
      description: terminalDescription(name, description),
      fallback: fallback === undefined || fallback === '' ? undefined : String(fallback),
      isRequired: fallback === undefined && !layers.some((layer) => layer.def.type === 'optional'),
      isSwitch: layers.some((layer) => layer.schema === flag),
      isDuration: layers.some((layer) => layer.schema === durationOrNone.in),
      ...(typeof bare === 'string' ? { bare } : {}),
      choices: layers.flatMap((layer) => Object.values(layer.def.entries ?? {})),
    }
  })

/** A schema and all schemas inside it, since defaults and descriptions wrap the schema of the value. */
function layersOf(schema: z.core.$ZodType): { schema: z.core.$ZodType; def: Definition }[] {
  const def = schema._zod.def as Definition
  const inner = def.innerType ?? def.in
  return [{ schema, def }, ...(inner ? layersOf(inner) : [])]
}
