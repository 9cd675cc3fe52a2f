import type * as z from 'zod'
import { backup } from '../../features/backups/definition.ts'
import { loadImages } from '../../features/container-images/definition.ts'
import { bakeImage } from '../../features/machine-images/definition.ts'
import { save } from '../../features/saves/definition.ts'
import { teardown } from '../../operations/down/definition.ts'
import { execInputs } from '../../operations/exec/definition.ts'
import { kubeconfig } from '../../operations/kubeconfig/definition.ts'
import { list } from '../../operations/list/definition.ts'
import { nodeLogs } from '../../operations/logs/definition.ts'
import { plan } from '../../operations/plan/definition.ts'
import { recover } from '../../operations/recover/definition.ts'
import { scale } from '../../operations/scale/definition.ts'
import { inviteMachines } from '../../operations/single-phase/definition.ts'
import { sweep } from '../../operations/sweep/definition.ts'
import { cluster } from '../../operations/up/definition.ts'
import { upgrade } from '../../operations/upgrade/definition.ts'
import { verifyHa } from '../../operations/verify/definition.ts'
import type { ActionDefinition, WithoutName } from '../../runtime/define-action.ts'
import type { CommandLine } from './command-line.ts'
import { localInputs } from './local-inputs.ts'
import { reportInputs } from './report-inputs.ts'
import { setupInputs } from './setup-inputs.ts'

/** The arguments of a command, and its output format. */
export interface Call extends CommandLine {
  readonly output: 'json' | 'plain' | 'live' | 'quiet' | 'bare'
}

export interface Command {
  readonly name: string
  readonly summary: string
  readonly examples: readonly string[]
  /** Its options, described like the inputs of an action. */
  readonly inputs: z.ZodRawShape
  /** The option that an argument without dashes sets. */
  readonly word?: string
  /** The option that further arguments fill, as a list. */
  readonly moreWords?: string
  readonly withoutName?: WithoutName | undefined
  /** Whether it runs a user's command, after `--`, with access to the cluster. */
  readonly takesCommand: boolean
  /** Resolves to the exit code. */
  run(call: Call): Promise<number>
}

// Imported on demand, to keep --help fast.
const runs = () => import('./run-commands.ts')

const actionCommand = (
  name: string,
  action: ActionDefinition,
  own: Pick<Command, 'summary' | 'examples'> & Partial<Command>,
): Command => ({
  name,
  inputs: action.inputs.shape,
  withoutName: action.withoutName,
  takesCommand: false,
  run: async (call) => (await runs()).runCommand(action, call),
  ...own,
})

// Only GitHub sets this input. Here the exit code of the user's command replaces it.
// The command `local` is the command line's `cloud: local`.
const { 'job-status': _, cloud: _cloud, ...upInputs } = cluster.inputs.shape
// Here it is written after `--`.
const { run: __, ...upgradeInputs } = upgrade.inputs.shape

export const commands: readonly Command[] = [
  actionCommand('up', cluster, {
    summary: 'Create and verify a cluster, and optionally run a command against it.',
    examples: ['up pr-42 --agents 2', 'up pr-42 --teardown always -- npm test'],
    inputs: upInputs,
    // It could mean the job's cluster as well as a new one.
    withoutName: 'refuse',
    word: 'cluster-name',
    takesCommand: true,
    run: async (call) => (await runs()).runUp(call),
  }),
  actionCommand('load', loadImages, {
    summary: 'Load container images from Docker, Podman or archives into every node.',
    examples: ['load pr-42 shop:pr app.tar'],
    word: 'cluster-name',
    moreWords: 'images',
  }),
  actionCommand('verify', verifyHa, {
    summary: 'Verify that a cluster is highly available, and report the evidence.',
    examples: ['verify pr-42', 'verify pr-42 --drills lose-one-server'],
    word: 'cluster-name',
  }),
  actionCommand('upgrade', upgrade, {
    summary: 'Upgrade RKE2 one node at a time, optionally while your tests run.',
    examples: [
      'upgrade pr-42 --rke2-version v1.36 --dry-run',
      'upgrade pr-42 --rke2-version v1.36 -- npm test',
    ],
    inputs: upgradeInputs,
    word: 'cluster-name',
    takesCommand: true,
    run: async (call) => (await runs()).runUpgrade(call),
  }),
  actionCommand('backup', backup, {
    summary: 'Back up a cluster to S3, now and on a schedule. Restore with up --restore-from.',
    examples: ['backup prod --backup-to s3://acme-backups', 'backup prod --backup-every 6h'],
    word: 'cluster-name',
  }),
  {
    name: 'report',
    summary: 'Show a report from verify, and convert it to HTML.',
    examples: ['report ha-report.json'],
    inputs: reportInputs,
    word: 'report',
    takesCommand: false,
    run: async (call) => (await import('./run-report.ts')).runReport(call),
  },
  actionCommand('kubeconfig', kubeconfig, {
    summary: 'Connect to a cluster’s API, for one command or until Ctrl-C.',
    examples: ['kubeconfig pr-42 -- kubectl get nodes', 'kubeconfig pr-42'],
    word: 'cluster-name',
    takesCommand: true,
    run: async (call) => (await runs()).runKubeconfig(call),
  }),
  {
    name: 'exec',
    summary: 'Run a command as root on nodes.',
    examples: ['exec pr-42 --on agents -- df -h', 'exec pr-42 --on server-1 -- crictl ps'],
    inputs: execInputs,
    word: 'cluster-name',
    takesCommand: true,
    run: async (call) => (await import('./exec-command.ts')).execCommand(call),
  },
  actionCommand('scale', scale, {
    summary: 'Add or remove servers and agents. Nodes are drained before removal.',
    examples: ['scale pr-42 --agents 2 --dry-run', 'scale pr-42 --servers 5 --agents 2'],
    word: 'cluster-name',
  }),
  actionCommand('recover', recover, {
    summary: 'Recover from the loss of most servers. Shows what would be lost, and asks first.',
    examples: ['recover pr-42 --confirm pr-42', 'recover pr-42'],
    word: 'cluster-name',
    run: async (call) => (await import('./recover-command.ts')).recoverCommand(call),
  }),
  actionCommand('list', list, {
    summary: 'List a region’s clusters with their expiry and cost so far, or the backups in S3.',
    examples: ['list s3://acme-backups', 'list'],
    word: 'backups',
    run: async (call) =>
      (await runs()).runCommand(list, { ...call, output: call.output === 'json' ? 'json' : 'bare' }),
  }),
  actionCommand('logs', nodeLogs, {
    summary: 'Fetch every node’s logs and state.',
    examples: ['logs pr-42'],
    word: 'cluster-name',
  }),
  actionCommand('plan', plan, {
    summary: 'Show what up would create, and what it would cost.',
    examples: ['plan pr-42 --servers 5'],
    word: 'cluster-name',
  }),
  actionCommand('invite', inviteMachines, {
    summary: 'Print the commands that join your own machines to a cluster.',
    examples: ['invite berlin --servers 3 --agents 2 --ttl 30d'],
    word: 'cluster-name',
  }),
  actionCommand('down', teardown, {
    summary: 'Delete a cluster, and check that nothing is left.',
    examples: ['down pr-42 --dry-run', 'down pr-42'],
    word: 'cluster-name',
    run: async (call) => (await import('./down-command.ts')).downCommand(call),
  }),
  actionCommand('sweep', sweep, {
    summary: 'Delete a region’s expired clusters.',
    examples: ['sweep --dry-run'],
  }),
  actionCommand('bake-image', bakeImage, {
    summary: 'Build a machine image with RKE2, so that new clusters start faster.',
    examples: ['bake-image --rke2-version v1.35'],
  }),
  actionCommand('save', save, {
    summary: 'Save a cluster with its applications and data. Copy it with up --from.',
    examples: ['save demo --as shop', 'save demo --as shop --then delete'],
    word: 'cluster-name',
  }),
  {
    name: 'setup',
    summary: 'Write a CloudFormation template with a repository’s AWS roles.',
    examples: ['setup acme/shop', 'setup acme/shop --branch master'],
    inputs: setupInputs,
    word: 'repository',
    takesCommand: false,
    run: async (call) => (await import('./run-setup.ts')).runSetup(call),
  },
  {
    name: 'local',
    summary: 'Create, verify and delete a cluster on this machine, without AWS.',
    examples: ['local', 'local --keep --rke2'],
    inputs: localInputs,
    word: 'name',
    takesCommand: false,
    run: async (call) => (await import('./run-local.ts')).runLocal(call),
  },
]
