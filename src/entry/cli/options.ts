import * as z from 'zod'
import { isOfKind, layersOf } from '../../decisions/values/value-kinds.ts'
import { findEntry } from '../../settings/table/inputs.ts'
import type { HelpFields } from '../../settings/table/setting.ts'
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

declare module 'zod' {
  /** What an input may say in `.meta()`. */
  interface GlobalMeta extends HelpFields, Pick<Option, 'bare'> {}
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

/** Generates the options from the schemas of the inputs, so that both agree. GitHub fills in `job-status`. */
export const optionsOf = ({ 'job-status': _, ...inputs }: z.ZodRawShape): Option[] =>
  Object.entries(inputs).map(([name, schema]) => optionOf(name, schema))

function optionOf(name: string, schema: z.core.$ZodType): Option {
  const layers = layersOf(schema)
  // A schema whose outer layer is optional has no default, even if an inner layer has one.
  const outer = layers.find((layer) => layer instanceof z.ZodPrefault || layer instanceof z.ZodOptional)
  const fallback = outer instanceof z.ZodPrefault ? outer.def.defaultValue : undefined
  const { description = '', bare } = z.globalRegistry.get(schema) ?? {}
  const help = [findEntry(name), ...layers.map((layer) => z.globalRegistry.get(layer))]
  const valueName = help.findLast((fields) => fields?.valueName)?.valueName
  const shortHelp = help.findLast((fields) => fields?.shortHelp)?.shortHelp
  return {
    name,
    ...(valueName && { valueName }),
    ...(shortHelp && { shortHelp }),
    description: terminalDescription(name, description),
    fallback: fallback === undefined || fallback === '' ? undefined : String(fallback),
    isRequired: !outer,
    isSwitch: isOfKind(schema, 'flag'),
    isDuration: isOfKind(schema, 'duration'),
    bare,
    choices: layers.flatMap((layer) => (layer instanceof z.ZodEnum ? layer.options.map(String) : [])),
  }
}
