import { entries } from '../../decisions/settings/inputs.ts'
import { type KnownSettings, parseSettings } from '../../decisions/settings/kept-settings.ts'
import type { Setting } from '../../decisions/settings/setting.ts'
import type { InputError } from '../../decisions/settings/settings.ts'
import { defaults } from '../../decisions/settings/spec.ts'
import { withoutBucket } from '../../decisions/settings/without-bucket.ts'
import { excludes } from '../../decisions/values/version.ts'
import { backupSettings } from '../backups/backup-settings.ts'
import type { CopySource } from './saved-cluster.ts'

const settingsThatAre = (kind: Setting['inCopy']) =>
  Object.entries(entries).flatMap(([name, { inCopy }]) => (inCopy === kind ? name : []))

const NETWORK = settingsThatAre('network')
const PUBLIC = settingsThatAre('public')
const FREE = settingsThatAre('free')

/** They belong to the original: its network, who may reach it, its backups, and its end. */
const NOT_INHERITED: readonly string[] = [...NETWORK, ...PUBLIC, ...Object.keys(backupSettings), 'ttl']

/** The settings of the copies of a cluster. */
export function settingsForCopies(
  original: KnownSettings,
  own: { from: string; 'vpc-cidr': string },
): KnownSettings {
  const inherited = Object.entries(withoutBucket(original)).filter(([name]) => !NOT_INHERITED.includes(name))
  return { ...Object.fromEntries(inherited), ...own, 'create-vpc': true }
}

/** The chosen settings that a new copy can't have. */
export function copyFaults(
  chosen: KnownSettings,
  source: Pick<CopySource, 'name' | 'settings' | 'rke2Version'>,
): InputError[] {
  const saved = { ...defaults(), ...parseSettings(source.settings) }
  const differs = (name: string) =>
    name === 'rke2-version'
      ? excludes(String(chosen[name]), source.rke2Version)
      : JSON.stringify(chosen[name]) !== JSON.stringify(saved[name])
  return Object.keys(chosen)
    .filter((name) => !FREE.includes(name) && differs(name))
    .map((input) => ({ input, message: `${reasonOf(input, source)}: remove it` }))
}

function reasonOf(input: string, { name, rke2Version }: Pick<CopySource, 'name' | 'rke2Version'>): string {
  if (PUBLIC.includes(input))
    return `all copies of ${name} share their keys, so copies can’t be opened to other networks`
  if (input in backupSettings)
    return `a copy starts with the data of ${name}, and can be backed up afterwards`
  if (NETWORK.includes(input)) return `a copy gets a VPC of its own, with the addresses of ${name}`
  if (input === 'rke2-version')
    return `a copy starts with RKE2 ${rke2Version}, and can be upgraded afterwards`
  if (input === 'servers' || input === 'agents')
    return `a copy starts with the machines of ${name}, and can be scaled afterwards`
  return `a copy starts with the value that ${name} was saved with`
}
