import { verifyInputs, waitForInput } from '../actions/verify-ha/verify-inputs.ts'
import { cloudInput } from '../settings/table/cloud-input.ts'
import { settingNames } from '../settings/table/inputs.ts'
import { jobStatusInput } from '../settings/table/lifetime.ts'
import { confirmTtlInput } from './inputs-of.ts'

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
