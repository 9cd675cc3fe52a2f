import * as z from 'zod'
import { type InputError, UserError } from '../../runtime/errors.ts'
import { inputs } from './inputs.ts'

const { 'cluster-name': name, config: _, ...optional } = inputs

/** The inputs that describe a cluster, which are also the keys of a config file. */
export const settings = { 'cluster-name': name, ...optional }
export const allSettings = z.object(settings)
export type Settings = z.output<typeof allSettings>

export type { InputError }

/** An error with all faults. */
export const settingsError = (faults: readonly InputError[]): UserError =>
  new UserError(
    `Invalid settings:\n${faults.map(({ input, message }) => `  ${input}: ${message}`).join('\n')}`,
    { code: 'settings-invalid', faults, hint: 'Nothing was changed. Fix the settings above and try again.' },
  )
