import { backupFaults } from '../../features/backups/backup-faults.ts'
import { backupSettings } from '../../features/backups/backup-settings.ts'
import { containerImageSettings } from '../../features/container-images/image-settings.ts'
import { meshFaults } from '../../features/own-machines/mesh-faults.ts'
import { unsetByNone } from '../../runtime/inputs.ts'
import { accessSettings } from './access.ts'
import { accountSettings } from './account.ts'
import { lifetimeSettings } from './lifetime.ts'
import { machineSettings } from './machines.ts'
import { networkSettings } from './network.ts'
import { rke2Settings } from './rke2.ts'
import type { Setting } from './setting.ts'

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
/** The names of the settings by subject, for the reference and the help. */
export const settingNames = {
  machines: Object.keys(machineSettings),
  images: Object.keys(containerImageSettings),
  lifetime: Object.keys(lifetimeSettings),
  access: Object.keys(accessSettings),
  network: Object.keys(networkSettings),
  account: Object.keys(accountSettings),
  rke2: Object.keys(rke2Settings),
  backups: Object.keys(backupSettings),
}

/** The rules of features for combinations of settings. Those under `withStored` also need the settings that the cluster has stored. */
export const featureRules = { given: [meshFaults], withStored: [backupFaults] }

type All = typeof all
export type InputName = keyof All

/** The names of the inputs that a cluster doesn't store. */
export type RunInputName = {
  [Name in InputName]: All[Name]['onChange'] extends 'not-kept' ? Name : never
}[InputName]

/** Every input of a cluster by its name, which means the same in each action. */
export const entries: Readonly<Record<InputName, Setting>> = all

const isInputName = (name: string): name is InputName => Object.hasOwn(entries, name)

/** Undefined if a cluster has no input of this name. */
export const findEntry = (name: string): Setting | undefined =>
  isInputName(name) ? entries[name] : undefined

const names = Object.keys(entries).filter(isInputName)

function schemaOf({ schema, description, unset }: Setting) {
  const described = schema.describe(description)
  if (unset === 'none') unsetByNone.add(described, { isUnset: true })
  return described
}

/** The schemas of all inputs. */
export const inputs = Object.fromEntries(names.map((name) => [name, schemaOf(entries[name])])) as {
  [Name in InputName]: All[Name]['schema']
}

type NamesOf<Of extends string> = {
  [Name in InputName]: [Of & All[Name]['actions'][number]] extends [never] ? never : Name
}[InputName]

/**
 * The inputs whose entries name one of these actions. `on-cluster` stands for any action that works on a cluster by its name, and may have to
 * wait for it.
 */
export const inputsFor = <Of extends string>(...actions: Of[]): Pick<typeof inputs, NamesOf<Of>> =>
  Object.fromEntries(
    names
      .filter((name) => actions.some((action) => entries[name].actions.includes(action)))
      .map((name) => [name, inputs[name]]),
  ) as Pick<typeof inputs, NamesOf<Of>>
