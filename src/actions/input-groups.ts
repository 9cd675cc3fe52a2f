import { accessSettings } from '../cluster/settings/access.ts'
import { accountSettings } from '../cluster/settings/account.ts'
import { backupSettings } from '../cluster/settings/backup-settings.ts'
import { containerImageSettings } from '../cluster/settings/container-images.ts'
import { jobStatusInput, lifetimeSettings } from '../cluster/settings/lifetime.ts'
import { machineSettings } from '../cluster/settings/machines.ts'
import { networkSettings } from '../cluster/settings/network.ts'
import { cloudInput } from '../cluster/settings/on-local-cloud.ts'
import { rke2Settings } from '../cluster/settings/rke2.ts'
import { verifyInputs, waitForInput } from '../verify/verify-inputs.ts'

/** Names of inputs by subject, the most important first: for docs/inputs.md and the help of the command line. */
export const inputGroups: Readonly<Record<string, readonly string[]>> = {
  'Cluster and machines': Object.keys({ ...cloudInput, ...machineSettings }),
  'Your container images': Object.keys(containerImageSettings),
  'Lifetime and cleanup': Object.keys({ ...lifetimeSettings, ...jobStatusInput }),
  'Access to the API': Object.keys(accessSettings),
  Verification: Object.keys({ ...waitForInput, ...verifyInputs }),
  Network: Object.keys(networkSettings),
  'AWS account': Object.keys(accountSettings),
  'RKE2 and Cilium': Object.keys(rke2Settings),
  'Backup and restore': Object.keys(backupSettings),
}
