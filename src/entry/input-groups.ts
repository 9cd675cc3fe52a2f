import { accessSettings } from '../decisions/settings/access.ts'
import { accountSettings } from '../decisions/settings/account.ts'
import { backupSettings } from '../decisions/settings/backups.ts'
import { jobStatusInput, lifetimeSettings } from '../decisions/settings/lifetime.ts'
import { machineSettings } from '../decisions/settings/machines.ts'
import { networkSettings } from '../decisions/settings/network.ts'
import { rke2Settings } from '../decisions/settings/rke2.ts'
import { containerImageSettings } from '../features/container-images/decisions/image-settings.ts'
import { cloudInput } from '../features/local/decisions/local-settings.ts'
import { verifyInputs, waitForInput } from '../verify/verify-inputs.ts'
import { confirmTtlInput } from './inputs-of.ts'

/** Names of inputs by subject, the most important first: for docs/inputs.md and the help of the command line. */
export const inputGroups: Readonly<Record<string, readonly string[]>> = {
  'Cluster and machines': Object.keys({ ...cloudInput, ...machineSettings }),
  'Your container images': Object.keys(containerImageSettings),
  'Lifetime and cleanup': Object.keys({ ...lifetimeSettings, ...confirmTtlInput, ...jobStatusInput }),
  'Access to the API': Object.keys(accessSettings),
  Verification: Object.keys({ ...waitForInput, ...verifyInputs }),
  Network: Object.keys(networkSettings),
  'AWS account': Object.keys(accountSettings),
  'RKE2 and Cilium': Object.keys(rke2Settings),
  'Backup and restore': Object.keys(backupSettings),
}
