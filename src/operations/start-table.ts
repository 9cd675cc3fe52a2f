import {
  bootstrapBeside,
  bootstrapFirstServer,
} from '../actions/bootstrap-first-server/bootstrap-first-server.ts'
import { updateManifests } from '../actions/bootstrap-first-server/update-manifests.ts'
import { checkCilium } from '../actions/install-cilium/check-cilium.ts'
import { installCilium } from '../actions/install-cilium/install-cilium.ts'
import { ensureReclaimMarks } from '../actions/install-cilium/reclaim-marks.ts'
import { joinAgents } from '../actions/join-agents/join-agents.ts'
import { joinServers } from '../actions/join-servers/join-servers.ts'
import { ensureHopLimit } from '../actions/provision-nodes/ensure-hop-limit.ts'
import { provisionNodes } from '../actions/provision-nodes/provision-nodes.ts'
import { adoptCluster } from '../context/assert-owner.ts'
import type { Context, ResolvedContext } from '../context/context.ts'
import type { Copy } from '../context/copy.ts'
import type { Phases } from '../context/phase.ts'
import { markIfReplaced } from '../context/progress.ts'
import type { Restore } from '../features/backups/restore-faults.ts'
import { restoreFirstServer } from '../features/backups/restore-first-server.ts'
import { proveBackups, renewBackups, updateBackups } from '../features/backups/take-backup.ts'
import { passOnImages } from '../features/container-images/load-images.ts'
import type { ImagePhases } from '../features/container-images/with-images.ts'
import { endCordons, warnAboutEmptyVolumes } from '../features/drain/earlier-runs.ts'
import { createServicePool, publishPorts } from '../features/local/on-runner.ts'
import { estimateAndReportCost } from '../features/plan/report-cost.ts'
import { undoInterruptedSave } from '../features/saves/resume-original.ts'
import { startCopy } from '../features/saves/start-copy.ts'
import { finishRemovals } from '../features/scale/remove-nodes.ts'
import { watchHealthChecks } from '../phases/balancer/health-checks.ts'
import { confirmProtection } from '../phases/lifetime/ensure-protection.ts'
import { startOthers, tryStartOthers } from '../phases/nodes/start-others.ts'
import type { CostIo } from './outputs.ts'

// The start of a cluster. `up` runs every row, each of the six actions its own rows, and `scale` and `recover` the rows marked `isCore`.
// run-start.ts runs the table, and the one in docs/architecture.md is generated from it.

type ChainAction =
  | 'provision-nodes'
  | 'bootstrap-first-server'
  | 'join-servers'
  | 'join-agents'
  | 'install-cilium'
  | 'verify-ha'

/** Where the cluster's data comes from. `plain` is a new cluster, or a second run on one that exists. */
export type StartKind = 'plain' | 'restore' | 'copy'

/** What one run gives to the rows. A row does nothing if what it needs is missing. */
export interface Start {
  /** The one of the six actions that is running. Undefined if one process runs the whole start. */
  readonly action?: ChainAction
  readonly restore?: Restore | undefined
  readonly copy?: Copy | undefined
  readonly images?: ImagePhases | undefined
  /** Gets the estimated cost. Undefined in a step that has no such output. */
  readonly costIo?: CostIo
  /** Whether this job has started the cluster. */
  readonly isNew?: boolean
  /** Waits for kube-system. Undefined with `wait-for: nodes`. */
  readonly awaitSystem?: ((context: ResolvedContext) => Promise<unknown>) | undefined
  /** Whether all six actions run with the same settings, as in a reusable workflow. A step may then begin the work of later ones. */
  readonly isWholeChain?: boolean
  /** Creates the pods of the verification that follows. */
  readonly startTestPods?: (context: Context) => Promise<void>
  /** Whether the verification does the rows `health-checks` and `connect`, so that checks don't wait for the load balancer. */
  readonly endsInVerification?: boolean
  /** Connects the job's next steps to the API. */
  readonly connect?: (context: ResolvedContext) => Promise<unknown>
}

interface RowInOrder {
  readonly name: string
  /** The rows of the same list that must have ended or been skipped. Rows that don't wait for each other run at the same time. */
  readonly after: readonly string[]
  /** Default: every kind. */
  readonly when?: readonly StartKind[]
}

export interface StartRow extends RowInOrder {
  readonly description: string
  readonly action: ChainAction
  /** Whether it is skipped in an isolated restore, which runs no pods. */
  readonly needsPods?: true
  /** Whether it is part of getting the nodes to work. For a restore or a copy, provision-nodes runs all such rows. */
  readonly isCore?: true
  readonly phase: (start: Start) => Phases[number] | undefined
}

/** Rows that a whole start logs as one phase, with their total time. */
export interface StartGroup extends RowInOrder {
  readonly rows: readonly StartRow[]
}

/** Ends every operation that may have changed a running cluster, also after a failure. */
export const AFTER_ANY_CHANGE: Phases = [adoptCluster, updateBackups]

export const START_TABLE: readonly (StartRow | StartGroup)[] = [
  {
    name: 'cost',
    description: 'estimates what the cluster costs',
    after: [],
    action: 'provision-nodes',
    phase: ({ costIo }) => costIo && ((context) => estimateAndReportCost(context, costIo)),
  },
  {
    name: 'undo-save',
    description: 'restarts machines that an interrupted `save` left stopped',
    after: [],
    when: ['plain'],
    action: 'provision-nodes',
    phase: () => undoInterruptedSave,
  },
  {
    name: 'mark-replaced',
    description: 'notes that the restore replaces a cluster that has run',
    after: [],
    when: ['restore'],
    action: 'provision-nodes',
    phase: () => markIfReplaced,
  },
  {
    name: 'provision',
    description: 'creates the network, roles, load balancer and machines',
    after: ['undo-save', 'mark-replaced'],
    action: 'provision-nodes',
    isCore: true,
    phase: () => provisionNodes,
  },
  {
    name: 'first-server',
    description:
      'starts the first server. `up` and the reusable workflows also start the other nodes as soon as it has created the CA',
    after: ['provision'],
    when: ['plain'],
    action: 'bootstrap-first-server',
    isCore: true,
    phase: ({ action, isWholeChain }) => {
      if (!action) return bootstrapBeside(startOthers)
      return isWholeChain ? bootstrapBeside(tryStartOthers) : bootstrapFirstServer
    },
  },
  {
    name: 'restore',
    description: 'starts the first server from a backup',
    after: ['provision'],
    when: ['restore'],
    action: 'provision-nodes',
    phase: ({ restore }) => restore && restoreFirstServer(restore),
  },
  {
    name: 'copy',
    description: 'starts all nodes from a save',
    after: ['provision'],
    when: ['copy'],
    action: 'provision-nodes',
    phase: ({ copy }) => copy && startCopy(copy),
  },
  {
    name: 'join',
    after: ['first-server', 'restore'],
    when: ['plain', 'restore'],
    rows: [
      {
        name: 'servers',
        description: 'joins the other servers',
        after: [],
        action: 'join-servers',
        isCore: true,
        phase: () => joinServers,
      },
      // A machine leaves only while all other servers are healthy.
      {
        name: 'finish-removals',
        description: 'removes the nodes that an interrupted run was removing',
        after: ['servers'],
        action: 'join-servers',
        isCore: true,
        phase: () => finishRemovals,
      },
      // Agents need only one API server, and Cilium rolls out to each as it registers.
      {
        name: 'agents',
        description: 'joins the agents',
        after: [],
        action: 'join-agents',
        needsPods: true,
        isCore: true,
        phase: () => joinAgents,
      },
      {
        name: 'uncordon',
        description: 'uncordons the nodes that an interrupted `scale` or `upgrade` had cordoned',
        after: ['finish-removals'],
        action: 'join-servers',
        needsPods: true,
        isCore: true,
        phase: () => endCordons,
      },
      {
        name: 'cilium',
        description: 'applies Cilium’s values, and waits for the rollout',
        after: ['finish-removals'],
        action: 'install-cilium',
        needsPods: true,
        isCore: true,
        phase: () => installCilium,
      },
    ],
  },
  {
    name: 'manifests',
    description: 'gives a running cluster the files of `manifests` that have changed',
    after: ['join'],
    when: ['plain'],
    action: 'bootstrap-first-server',
    phase: () => updateManifests,
  },
  // A whole start does this in load-images. A workflow may add nodes without install-cilium.
  {
    name: 'server-images',
    description: 'gives new servers the images that the others have, in the six actions',
    after: ['join'],
    action: 'join-servers',
    phase: ({ action }) => action && passOnImages('server'),
  },
  {
    name: 'agent-images',
    description: 'does the same for new agents',
    after: ['join'],
    action: 'join-agents',
    phase: ({ action }) => action && passOnImages('agent'),
  },
  {
    name: 'health-checks',
    description:
      'waits until the servers pass the load balancer’s HTTPS health checks, or else returns to TCP',
    after: ['join'],
    when: ['plain', 'restore'],
    action: 'install-cilium',
    isCore: true,
    phase: ({ endsInVerification }) => (endsInVerification ? undefined : watchHealthChecks),
  },
  // After the join, so that a role which may not protect machines can still repair the cluster.
  {
    name: 'protect',
    description: 'fails unless EC2 protects the machines as `protect` or a lifetime of over a day requires',
    after: ['join', 'copy'],
    action: 'provision-nodes',
    phase: () => confirmProtection,
  },
  {
    name: 'hop-limit',
    description: 'gives existing machines `metadata-hop-limit`, once the EBS driver works with it',
    after: ['protect'],
    action: 'provision-nodes',
    isCore: true,
    phase: () => ensureHopLimit,
  },
  {
    name: 'publish-ports',
    description: 'opens the ports of `expose` on the runner, with `cloud: local`',
    after: ['hop-limit'],
    action: 'provision-nodes',
    phase: () => publishPorts,
  },
  {
    name: 'backup-schedule',
    description: 'gives the servers the backup schedule',
    after: ['publish-ports'],
    action: 'install-cilium',
    needsPods: true,
    isCore: true,
    phase: () => renewBackups,
  },
  {
    name: 'empty-volumes',
    description: 'warns about volumes that a replaced machine has lost',
    after: ['backup-schedule'],
    action: 'install-cilium',
    needsPods: true,
    isCore: true,
    phase: () => warnAboutEmptyVolumes,
  },
  {
    name: 'reclaim-policies',
    description: 'makes servers note the reclaim policy on each EBS volume when they shut down',
    after: ['join', 'copy'],
    action: 'install-cilium',
    needsPods: true,
    isCore: true,
    phase: () => ensureReclaimMarks,
  },
  {
    name: 'upload-images',
    description: 'uploads `images` while a new cluster boots',
    after: [],
    action: 'install-cilium',
    phase: ({ images }) => images?.upload,
  },
  {
    name: 'load-images',
    description: 'loads `images` into the nodes',
    after: ['empty-volumes', 'upload-images'],
    action: 'install-cilium',
    phase: ({ images }) => images?.load,
  },
  {
    name: 'first-backup',
    description: 'takes a backup, unless one has succeeded with these settings',
    after: ['load-images'],
    action: 'install-cilium',
    phase: () => proveBackups,
  },
  // Only in a new cluster: in an older one, the user may have deleted our pool.
  {
    name: 'service-pool',
    description: 'creates the addresses for Services of type LoadBalancer, with `cloud: local`',
    after: ['first-backup'],
    action: 'install-cilium',
    needsPods: true,
    phase: ({ isNew }) => (isNew ? createServicePool : undefined),
  },
  {
    name: 'check-cilium',
    description: 'asks each node of an older cluster whether Cilium has its datapath and its settings',
    after: ['service-pool'],
    action: 'install-cilium',
    needsPods: true,
    phase: ({ isNew }) => (isNew ? undefined : (context) => checkCilium(context, false)),
  },
  // On busy cores, Cilium compiles its datapath for longer than the wait for DNS lasts.
  {
    name: 'first-datapath',
    description: 'does the same in a new cluster, where no pod can start until then',
    after: ['service-pool'],
    action: 'install-cilium',
    needsPods: true,
    phase: ({ isNew }) => (isNew ? (context) => checkCilium(context, true) : undefined),
  },
  {
    name: 'dns',
    description:
      'waits for DNS and the configured charts; with `cloud: local`, for all of `kube-system`. `wait-for: nodes` skips it',
    after: ['first-datapath', 'manifests'],
    action: 'install-cilium',
    needsPods: true,
    phase: ({ awaitSystem }) => awaitSystem,
  },
  {
    name: 'test-pods',
    description: 'creates the pods of the checks, in `up` and the reusable workflows, with `cloud: local`',
    after: ['service-pool'],
    when: ['plain'],
    action: 'install-cilium',
    phase: ({ isNew, startTestPods }) => (isNew ? startTestPods : undefined),
  },
  {
    name: 'connect',
    description:
      'sets `KUBECONFIG` for the job’s next steps. On AWS, install-cilium does that only with `api-access`',
    after: ['check-cilium', 'dns', 'health-checks'],
    action: 'install-cilium',
    phase: ({ connect, endsInVerification }) => (endsInVerification ? undefined : connect),
  },
  // It has no phase here: operate.ts verifies after all phases, because checks must not get the cached answers that phases share.
  {
    name: 'verify',
    description:
      'runs the checks and drills, and writes the report. In `up`, checks run at the same time as health-checks and connect, unless they need the load balancer',
    after: ['connect', 'test-pods', 'cost', 'server-images', 'agent-images', 'reclaim-policies'],
    action: 'verify-ha',
    phase: () => undefined,
  },
]
