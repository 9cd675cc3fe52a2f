import * as z from 'zod'
import { verifyInputs } from '../../actions/verify-ha/verify-inputs.ts'
import { duration, flag } from '../../decisions/values/values.ts'
import { RESUME } from '../../entry/cli/cancel.ts'
import { defineOperation, endJob, runInFrame } from '../../entry/define-operation.ts'
import { confirmInput, dryRunInput, inputsOf } from '../../entry/inputs-of.ts'
import { clusterOutputs, reportOutputs } from '../../entry/outputs.ts'
import { inputs, inputsFor } from '../../settings/table/inputs.ts'
import { changeLimitInputs } from '../drills/change-limits.ts'

/** Brings a cluster to another version of RKE2, one node after another. */
export const upgrade = defineOperation({
  id: 'upgrade',
  name: 'Upgrade an RKE2 cluster',
  description:
    'Upgrades RKE2 on a running cluster, restarting its nodes in turn, and stops if a node does not come back.',
  icon: 'chevrons-up',
  inputs: inputsOf(
    {
      ...inputsFor('on-cluster', 'upgrade'),
      'rke2-version': inputs['rke2-version'].describe(
        'Target version: stable, latest, a minor version (v1.36), or an exact one. Default: the newest version on any server, which resumes an interrupted upgrade.',
      ),
      run: z
        .string()
        .optional()
        .describe(
          'Bash command, such as your tests, to run against the cluster during the upgrade. It runs with -e -o pipefail, and fails the step if it fails.',
        ),
      restart: flag
        .prefault('false')
        .meta({ shortHelp: 14 })
        .describe(
          'Restart RKE2 on the nodes in turn, even if there is nothing to upgrade. This renews certificates that expire within 120 days.',
        ),
      'replace-outdated': flag
        .prefault('false')
        .describe(
          'Replace the machines whose image is out of date, one at a time and each new one first. This is how EC2 machines get a patched operating system.',
        ),
      confirm: confirmInput.describe(
        'The cluster’s name, to confirm replacing the only server, a node with local volumes, or one whose pods can’t move.',
      ),
      'drain-timeout': duration
        .optional()
        .describe(
          'How long draining an agent may take before the upgrade stops. Default: 10m, or `timeout` if that is shorter.',
        ),
      'dry-run': dryRunInput.describe('Only show the plan.'),
      ...verifyInputs,
      ...changeLimitInputs,
    },
    { measuresChange: true },
  ),
  outputs: {
    ...clusterOutputs,
    'kubeconfig-path': 'Path of the admin kubeconfig, readable in this job only.',
    ...reportOutputs,
    steps: 'What was done (or planned, in a dry run), as a JSON list of sentences.',
    'exit-code': 'Exit code of the command in `run`.',
  },
  run: async (given, io): Promise<unknown> => runInFrame((await import('./upgrade.ts')).upgrade, given, io),
  post: endJob,
  command: {
    name: 'upgrade',
    summary: 'Upgrade RKE2 on the nodes in turn, optionally while your tests run.',
    examples: [
      'upgrade demo --rke2-version latest --dry-run',
      'upgrade demo --rke2-version latest -- npm test',
    ],
    // The user's command stands after `--`.
    omit: ['run'],
    word: 'cluster-name',
    takesCommand: true,
    run: async (call): Promise<number> => (await import('./command.ts')).upgradeCommand(upgrade, call),
    onCancel: () => [RESUME, `A node may be in the middle of its upgrade. ${RESUME}`],
  },
})
