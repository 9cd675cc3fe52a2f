import { list } from '../../decisions/values/values.ts'
import { defineOperation } from '../../entry/define-operation.ts'
import { dryRunInput, inputsOf } from '../../entry/inputs-of.ts'
import { doubtfulOutput } from '../../entry/outputs.ts'
import { inputs, inputsFor } from '../../settings/table/inputs.ts'

export const sweep = defineOperation({
  id: 'sweep',
  name: 'Sweep expired RKE2 clusters',
  description: 'Deletes the region’s expired clusters, saved clusters and images. Run it on a schedule.',
  icon: 'wind',
  inputs: inputsOf({
    ...inputsFor('sweep'),
    timeout: inputs.timeout.describe('Timeout for deleting each cluster. All are deleted at the same time.'),
    'delete-saved': list((name) => inputs['cluster-name'].safeParse(name).error?.issues[0]?.message)
      .prefault('')
      .meta({ valueName: 'NAMES' })
      .describe(
        'Names of saved clusters to delete now, even if they have not expired. Their copies keep running. The sweep then deletes nothing else.',
      ),
    'dry-run': dryRunInput.describe('Only show what would be deleted.'),
  }),
  outputs: {
    swept: 'Names of the clusters that were (or, in a dry run, would be) deleted, as a JSON list.',
    kept: 'Names of the clusters that were kept, as a JSON list.',
    ...doubtfulOutput,
    images:
      'Every baked image and saved cluster that was found, as a JSON list: id, content, decision (keep, remove), why, removed, gib (of its snapshots) and usd (their cost so far).',
    report:
      'Every cluster that was found, as a JSON list: name, decision (keep, mark, remove), why, removed, expiresAt, run, repository, resources, usd (its cost so far) and found (its resources by kind).',
  },
  run: async (given, io): Promise<unknown> => (await import('./sweep.ts')).runSweep(given, io),
  command: {
    name: 'sweep',
    summary: 'Delete a region’s expired clusters.',
    examples: ['sweep --dry-run'],
  },
})
