import { verifyInputs, waitForInput } from '../actions/verify-ha/verify-inputs.ts'
import { cloudInput } from '../settings/table/cloud-input.ts'
import { settingNames } from '../settings/table/inputs.ts'
import { jobStatusInput } from '../settings/table/lifetime.ts'
import { confirmTtlInput } from './inputs-of.ts'

/** What most workflows set. These come first in action.yml, in docs/inputs.md and in the help. */
export const mainInputs: readonly string[] = [
  'cloud',
  'cluster-name',
  'config',
  'servers',
  'agents',
  'images',
  'teardown',
  'ttl',
  'logs-of',
  'rke2-version',
]

const rankOf = (name: string) => (mainInputs.includes(name) ? mainInputs.indexOf(name) : mainInputs.length)

/** Sorts the main inputs to the front, and leaves the others in their order. */
export const mainInputsFirst = (a: { name: string }, b: { name: string }): number =>
  rankOf(a.name) - rankOf(b.name)

/** Names of inputs by subject, the most important first: for docs/inputs.md and the help of the command line. */
export const inputGroups: Readonly<Record<string, readonly string[]>> = {
  'Cluster and machines': [...Object.keys(cloudInput), ...settingNames.machines],
  'Your container images': settingNames.images,
  'Lifetime and cleanup': [
    ...settingNames.lifetime,
    ...Object.keys({ ...confirmTtlInput, ...jobStatusInput }),
  ],
  'Access to the API': settingNames.access,
  Verification: Object.keys({ ...waitForInput, ...verifyInputs }),
  Network: settingNames.network,
  'AWS account': settingNames.account,
  'RKE2 and Cilium': settingNames.rke2,
  'Backup and restore': settingNames.backups,
}
