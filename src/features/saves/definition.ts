import { choice, duration } from '../../decisions/values/values.ts'
import { defineOperation } from '../../entry/define-operation.ts'
import { inputsOf } from '../../entry/inputs-of.ts'
import { step } from '../../runtime/next-step.ts'
import { inputs, inputsFor } from '../../settings/table/inputs.ts'

export const save = defineOperation({
  id: 'save',
  name: 'Save an RKE2 cluster',
  description:
    'Stops a cluster and saves it with its applications and data, so that copies of it can be started.',
  icon: 'save',
  inputs: inputsOf({
    ...inputsFor('on-cluster', 'save'),
    as: inputs['cluster-name']
      .meta({ valueName: 'NAME' })
      .describe(
        'Name of the saved cluster, for use with `from`. A completed save replaces any earlier save of that name.',
      ),
    // biome-ignore lint/suspicious/noThenProperty: it is no function, so nothing takes the inputs for a promise
    then: choice('start', 'delete')
      .prefault('start')
      .describe(
        'Whether to `start` or `delete` the cluster after saving it. If the save fails, the cluster is started again.',
      ),
    ttl: duration
      .refine((seconds) => seconds >= 3600, {
        error: 'must be at least 1h, because the save itself takes minutes',
      })
      .prefault('7d')
      .describe(
        'How long to keep the saved cluster before a sweep deletes it. If unset, it gets at least the lifetime of the save that it replaces, and with `then: delete` the time that the cluster had left. The original cluster’s `ttl` doesn’t change.',
      ),
  }),
  outputs: {
    saved: 'The id of this save, such as shop/20261121T190000Z-demo.',
    'image-ids': 'The image of each machine, as a JSON list.',
    'expires-at': 'The saved cluster’s expiry in UTC, such as 2026-11-28T19:00:00Z.',
  },
  run: async (given, io): Promise<unknown> => (await import('./save.ts')).runSave(given, io),
  post: async (io, step): Promise<void> => (await import('./save.ts')).endSave(io, step),
  command: {
    name: 'save',
    summary: 'Save a cluster with its applications and data. Copy it with up --from.',
    examples: ['save demo --as shop', 'save demo --as shop --then delete'],
    word: 'cluster-name',
    onCancel: (name): [string, string] => [
      `Starting ${name} again, if it is stopped. Press Ctrl-C again to skip this.`,
      `${name} may be stopped. Run the same command again to finish the save, or ${step('cluster')} to start it.`,
    ],
  },
})
