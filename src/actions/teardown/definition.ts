import { flag } from '../../decisions/values/values.ts'
import { describeUnknown } from '../../entry/cli/kept-cluster.ts'
import { defineOperation } from '../../entry/define-operation.ts'
import { confirmInput, dryRunInput, inputsOf } from '../../entry/inputs-of.ts'
import { doubtfulOutput, failureOutput } from '../../entry/outputs.ts'
import { inputs, inputsFor } from '../../settings/table/inputs.ts'
import { jobStatusInput } from '../../settings/table/lifetime.ts'

export const teardown = defineOperation({
  id: 'teardown',
  name: 'Tear an RKE2 cluster down',
  description: 'Deletes a cluster with all its resources, and checks that nothing is left.',
  icon: 'trash-2',
  inputs: inputsOf({
    ...inputsFor('on-cluster', 'teardown'),
    timeout: inputs.timeout.describe('Timeout for the whole deletion.'),
    protect: inputs.protect.describe('Set to `false` to delete a protected cluster.'),
    confirm: confirmInput.describe(
      'The cluster’s name. At a terminal, the command asks for it before it erases volumes or your own machines. Workflows and scripts without a terminal don’t need it.',
    ),
    'dry-run': dryRunInput.describe('Only show what would be deleted.'),
    'keep-existing': flag
      .prefault('false')
      .describe('Don’t delete a cluster that worked before this run. For cleanup jobs.'),
    'only-own': flag
      .prefault('false')
      .describe(
        'Don’t delete a cluster that another run created, unless this run has taken it over. For cleanup jobs, which run even if the main job created nothing.',
      ),
    'job-status': jobStatusInput['job-status'].describe(
      'Don’t set this. GitHub fills it in, so that a cancelled job doesn’t wait for a background verification.',
    ),
  }).refine((given) => [undefined, given['cluster-name']].includes(given.confirm), {
    path: ['confirm'],
    error: 'must be the name of the cluster',
  }),
  outputs: {
    residue:
      'The resources that are left, as JSON by kind. The step fails if there are any, unless `hold-on-failure`, `only-own` or `keep-existing` kept the cluster.',
    removed: 'What was deleted (or would be, in a dry run), as JSON by kind.',
    ...doubtfulOutput,
    ...failureOutput,
  },
  run: async (given, io): Promise<unknown> => (await import('./operation.ts')).runTeardown(given, io),
  command: {
    name: 'down',
    summary: 'Delete a cluster, and check that nothing is left.',
    examples: ['down demo --dry-run', 'down demo'],
    word: 'cluster-name',
    run: async (call): Promise<number> => (await import('./command.ts')).downCommand(teardown, call),
    onCancel: (name): [string] => [describeUnknown(name)],
  },
})
