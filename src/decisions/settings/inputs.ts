import { backupSettings } from '../../features/backups/decisions/backup-settings.ts'
import { containerImageSettings } from '../../features/container-images/decisions/image-settings.ts'
import { lifetimeSettings } from '../../features/expiry/decisions/lifetime-settings.ts'
import { accessSettings } from './access.ts'
import { accountSettings } from './account.ts'
import { machineSettings } from './machines.ts'
import { networkSettings } from './network.ts'
import { rke2Settings } from './rke2.ts'
import type { Action, Setting } from './setting.ts'

const all = {
  ...machineSettings,
  ...containerImageSettings,
  ...lifetimeSettings,
  ...accessSettings,
  ...networkSettings,
  ...accountSettings,
  ...rke2Settings,
  ...backupSettings,
}
type All = typeof all
export type InputName = keyof All

/** Every input of a cluster by its name, which means the same in each action. */
export const entries: Readonly<Record<InputName, Setting>> = all

const names = Object.keys(entries) as InputName[]

/** The schemas of all inputs. */
export const inputs = Object.fromEntries(
  names.map((name) => [name, entries[name].schema.describe(entries[name].description)]),
) as { [Name in InputName]: All[Name]['schema'] }

type NamesOf<Of extends Action> = {
  [Name in InputName]: Of extends All[Name]['actions'][number] ? Name : never
}[InputName]

/** The inputs of an action, as their entries say. */
export const inputsFor = <Of extends Action>(action: Of): Pick<typeof inputs, NamesOf<Of>> =>
  Object.fromEntries(
    names.filter((name) => entries[name].actions.includes(action)).map((name) => [name, inputs[name]]),
  ) as Pick<typeof inputs, NamesOf<Of>>
