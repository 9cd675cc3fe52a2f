import { excludes } from '../../decisions/values/version.ts'
import { type KnownSettings, parseSettings } from '../stored/kept-settings.ts'
import { findEntry } from '../table/inputs.ts'
import type { InputError } from '../table/settings.ts'
import { defaults } from '../table/spec.ts'
import { withoutBucket } from './without-bucket.ts'

const inCopy = (name: string) => findEntry(name)?.inCopy

/** What a copy starts with. */
interface Saved {
  readonly name: string
  /** In the form in which a cluster stores them. */
  readonly settings: string
  readonly rke2Version: string
}

/** The settings of the copies of a cluster. */
export function settingsForCopies(
  original: KnownSettings,
  own: { from: string; 'vpc-cidr': string },
): KnownSettings {
  const inherited = Object.entries(withoutBucket(original)).filter(
    ([name]) => inCopy(name) === 'same' || inCopy(name) === 'free',
  )
  return { ...Object.fromEntries(inherited), ...own, 'create-vpc': true }
}

/** The chosen settings that a new copy can't have. */
export function copyFaults(chosen: KnownSettings, source: Saved): InputError[] {
  const saved = { ...defaults(), ...parseSettings(source.settings) }
  const differs = (name: string) =>
    name === 'rke2-version'
      ? excludes(String(chosen[name]), source.rke2Version)
      : JSON.stringify(chosen[name]) !== JSON.stringify(saved[name])
  return Object.keys(chosen)
    .filter((name) => inCopy(name) !== 'free' && inCopy(name) !== 'own' && differs(name))
    .map((input) => ({ input, message: `${reasonOf(input, source)}: remove it` }))
}

function reasonOf(input: string, { name, rke2Version }: Saved): string {
  if (inCopy(input) === 'public')
    return `all copies of ${name} share their keys, so copies can’t be opened to other networks`
  if (inCopy(input) === 'backups')
    return `a copy starts with the data of ${name}, and can be backed up afterwards`
  if (inCopy(input) === 'network') return `a copy gets a VPC of its own, with the addresses of ${name}`
  if (input === 'rke2-version')
    return `a copy starts with RKE2 ${rke2Version}, and can be upgraded afterwards`
  if (input === 'servers' || input === 'agents')
    return `a copy starts with the machines of ${name}, and can be scaled afterwards`
  return `a copy starts with the value that ${name} was saved with`
}
