import { flag } from '../../decisions/values/values.ts'
import { defineOperation, endJob, runInFrame } from '../../entry/define-operation.ts'
import { inputsOf } from '../../entry/inputs-of.ts'
import { inputsFor } from '../../settings/table/inputs.ts'

/** Backs up a running cluster. */
export const backup = defineOperation({
  id: 'backup',
  name: 'Back up an RKE2 cluster',
  description:
    'Backs up etcd to S3 with everything a restore needs, now and on a schedule, and verifies the backup.',
  icon: 'archive',
  inputs: inputsOf({
    ...inputsFor('on-cluster', 'backup'),
    'on-server': flag
      .prefault('false')
      .describe(
        'For a cluster without `backup-to`: store the backup on a server’s disk, where it is lost with that machine.',
      ),
  }),
  outputs: {
    backup: 'URL of the snapshot, for `restore-from`. With `on-server`, its path on the server.',
    objects: 'Number of Kubernetes objects in the snapshot.',
  },
  run: async (given, io): Promise<unknown> => runInFrame((await import('./backup.ts')).backup, given, io),
  post: endJob,
  command: {
    name: 'backup',
    summary: 'Back up a cluster to S3, now and on a schedule. Restore with up --restore-from.',
    examples: ['backup prod --backup-to s3://acme-backups', 'backup prod --backup-every 6h'],
    word: 'cluster-name',
  },
})
