import { verifyInputs } from '../../actions/verify-ha/verify-inputs.ts'
import { duration } from '../../decisions/values/values.ts'
import { RESUME } from '../../entry/cli/cancel.ts'
import { defineOperation, endJob, runInFrame } from '../../entry/define-operation.ts'
import { confirmInput, dryRunInput, inputsOf } from '../../entry/inputs-of.ts'
import { clusterOutputs, reportOutputs } from '../../entry/outputs.ts'
import { inputs, inputsFor } from '../../settings/table/inputs.ts'
import { changeLimitInputs } from '../drills/change-limits.ts'
import { trafficInputs } from '../drills/traffic-inputs.ts'

/** What you don't set stays. */
const KEPT = 'Default: the cluster’s current setting.'

/** Adds and removes machines of a running cluster. */
export const scale = defineOperation({
  id: 'scale',
  name: 'Scale an RKE2 cluster',
  description:
    'Adds or removes servers and agents of a running cluster. Nodes are drained first, and servers are removed from etcd.',
  icon: 'maximize-2',
  inputs: inputsOf(
    {
      ...inputsFor('on-cluster', 'scale'),
      servers: inputs.servers.describe(`Number of servers: 1, 3, 5 or 7. ${KEPT}`),
      agents: inputs.agents.describe(`Number of agents. ${KEPT}`),
      'drain-timeout': duration
        .prefault('5m')
        .describe(
          'How long draining a node may take. If a PodDisruptionBudget blocks it for longer, the run fails without removing the node.',
        ),
      confirm: confirmInput.describe(
        'The cluster’s name, to confirm removing nodes whose local volumes would be lost, whose pods fit nowhere else, or whose group is missing from `node-groups`. Without it, such a run changes nothing.',
      ),
      'dry-run': dryRunInput.describe('Only show the plan.'),
      ...trafficInputs,
      ...changeLimitInputs,
      'report-path': verifyInputs['report-path'].describe(
        'Path of the availability report. Default: scale-report.json in RUNNER_TEMP.',
      ),
    },
    { measuresChange: true },
  ),
  outputs: {
    ...clusterOutputs,
    ...reportOutputs,
    steps:
      'What was done (or planned, in a dry run), as a JSON list of sentences. Empty if the size is already right.',
  },
  run: async (given, io): Promise<unknown> => runInFrame((await import('./scale.ts')).scale, given, io),
  post: endJob,
  command: {
    name: 'scale',
    summary: 'Add or remove servers and agents. Nodes are drained before removal.',
    examples: ['scale demo --agents 2 --dry-run', 'scale demo --servers 5 --agents 2'],
    word: 'cluster-name',
    onCancel: () => [RESUME, `A node may be partly removed. ${RESUME}`],
  },
})
