import { s3UrlFault } from '../../decisions/values/s3-url.ts'
import { checked } from '../../decisions/values/values.ts'
import { defineOperation } from '../../entry/define-operation.ts'
import { inputsOf } from '../../entry/inputs-of.ts'
import { inputsFor } from '../../settings/table/inputs.ts'

export const list = defineOperation({
  id: 'list',
  name: 'List RKE2 clusters',
  description:
    'Lists the region’s clusters and saved clusters, with size, version, age, expiry and cost, or the backups in S3. Changes nothing.',
  icon: 'list',
  inputs: inputsOf({
    ...inputsFor('list'),
    backups: checked((text) => s3UrlFault(text)?.concat('. To list the clusters, omit this value'))
      .optional()
      .meta({ valueName: 'S3-URL' })
      .describe('List the backups in s3://BUCKET/FOLDER and its direct subfolders, instead of the clusters.'),
  }),
  outputs: {
    clusters:
      'The clusters as a JSON list: name, region, topology, servers, agents, notRunning (nodes that are down), missing (machines that it lacks), pending (settings that it lacks), rke2Version (the newest), rke2Versions (several during an unfinished upgrade), createdAt, expiresAt, protected, usd (cost so far), run and repository (which created it). Unknown values are null.',
    volumes:
      'Volumes that have outlived their clusters, as a JSON list: cluster, id, name, usdPerMonth, and the command that deletes each.',
    saved:
      'The saved clusters as a JSON list: id, name, cluster (the original), servers, agents, status (ready, expired, replaced, incomplete), rke2Version, savedAt, expiresAt, gib and usdPerMonth.',
    backups:
      'With the input `backups`, a JSON list: url (for `restore-from`), takenAt and bytes. Sorted by folder, oldest first.',
  },
  run: async (given, io): Promise<unknown> => (await import('./list.ts')).runList(given, io),
  command: {
    name: 'list',
    summary: 'List a region’s clusters with their expiry and cost so far, or the backups in S3.',
    examples: ['list s3://acme-backups', 'list'],
    word: 'backups',
    run: async (call): Promise<number> =>
      (await import('../../entry/cli/run-command.ts')).runCommand(list, {
        ...call,
        output: call.output === 'json' ? 'json' : 'bare',
      }),
  },
})
