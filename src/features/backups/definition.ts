import { inputsFor } from '../../decisions/settings/inputs.ts'
import { inputsOf } from '../../entry/inputs-of.ts'
import { endJob, runs } from '../../entry/runs.ts'
import { defineAction } from '../../runtime/define-action.ts'

/** Backs up a running cluster. */
export const backup = defineAction({
  id: 'backup',
  name: 'Back up an RKE2 cluster',
  description:
    'Backs up etcd to S3 with everything a restore needs, now and on a schedule, and verifies the backup.',
  icon: 'archive',
  inputs: inputsOf(inputsFor('on-cluster', 'backup')),
  outputs: {
    backup: 'URL of the snapshot, for restore-from. Without backup-to, its path on the server.',
    objects: 'Number of Kubernetes objects in the snapshot.',
  },
  run: (given, kit): Promise<unknown> => runs().then((all) => all.operate(all.backup, given, kit)),
  post: endJob,
})
