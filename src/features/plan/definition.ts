import { defineOperation } from '../../entry/define-operation.ts'
import { confirmChangeInput, inputsOf } from '../../entry/inputs-of.ts'
import { costOutput } from '../../entry/outputs.ts'
import { inputs } from '../../settings/table/inputs.ts'

export const plan = defineOperation({
  id: 'plan',
  name: 'Plan an RKE2 cluster',
  description:
    'Shows what a run would create or change in your AWS account, and what it would cost. Changes nothing.',
  icon: 'map',
  inputs: inputsOf({ ...inputs, ...confirmChangeInput }),
  withoutName: 'plan',
  outputs: {
    'plan-path':
      'Path of the plan as JSON: every resource, the launches by zone, the expected time, the cost, quotas, and missing permissions.',
    changes:
      'How many resources a run would create, plus its steps on those that exist: 0 when the cluster matches the settings.',
    ...costOutput,
    obstacles:
      'What would make a run fail, as a JSON list of sentences: missing permissions, quotas that would be exceeded.',
  },
  run: async (given, io): Promise<unknown> => (await import('./plan.ts')).runPlan(given, io),
  command: {
    name: 'plan',
    summary: 'Show what up would create or change, and what it would cost.',
    examples: ['plan demo --servers 5 --ttl 4h'],
    word: 'cluster-name',
  },
})
