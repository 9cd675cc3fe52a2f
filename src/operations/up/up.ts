import type { Context } from '../../context/context.ts'
import { protectedCluster } from '../../context/destroy.ts'
import type { Phases } from '../../context/phase.ts'
import { markReplaced } from '../../context/progress.ts'
import type { KnownSettings } from '../../decisions/settings/kept-settings.ts'
import { names } from '../../decisions/state/names.ts'
import type { ClusterNodes } from '../../decisions/state/nodes.ts'
import { isTypoOf } from '../../decisions/values/did-you-mean.ts'
import { isIsolated } from '../../features/backups/decisions/backup-settings.ts'
import type { Restore } from '../../features/backups/decisions/restore-faults.ts'
import { assertBucketExists } from '../../features/backups/phases/configure-backups.ts'
import { prepareRestore } from '../../features/backups/phases/prepare-restore.ts'
import { restoreFirstServer } from '../../features/backups/phases/restore-first-server.ts'
import { proveBackups } from '../../features/backups/phases/take-backup.ts'
import { withImagesLoaded } from '../../features/container-images/phases/with-images.ts'
import { clustersIn, NEVER } from '../../features/expiry/decisions/expiry.ts'
import { assertEnoughStay } from '../../features/own-machines/phases/registered-machines.ts'
import { undoInterruptedSave } from '../../features/saves/phases/resume-original.ts'
import { startCopy } from '../../features/saves/phases/start-copy.ts'
import { clusterPhases, joinAll } from '../../phases/cluster.ts'
import { readSurvivingNodes } from '../../phases/known-clusters.ts'
import { assertGroupsDefined } from '../../phases/nodes/start-joining.ts'
import { provisionNodes } from '../../phases/provision-nodes.ts'
import { assertRoomForPods } from '../../phases/remove-nodes.ts'
import { currentAccount } from '../../platform/aws/account.ts'
import { findInstances } from '../../platform/aws/instances.ts'
import { isByHand } from '../../platform/github/run-identity.ts'
import { UserError } from '../../runtime/errors.ts'
import { nodesAre } from '../../runtime/events.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import { settingOf } from '../../runtime/next-step.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { outlivesCredentials, verifyOptions } from '../../verify/verify-inputs.ts'
import type { Verification } from '../../verify/verify-run.ts'
import { openApiAccess } from '../frame/api-access.ts'
import type { Operation, Plan, Planner } from '../frame/operation.ts'
import { type CostOutput, estimateAndReportCost } from '../frame/outputs.ts'
import { awaitSystemPods } from './await-system.ts'
import { createServicePool, publishPorts, reportReady } from './on-runner.ts'

interface UpPlan extends Plan {
  readonly phases: Phases
  readonly restored: boolean
  readonly mayDelete: boolean
}

/** Chooses once among a restore, a copy, and a cluster that is new or gets repaired. */
export const upPlanner: Planner<unknown, UpPlan> = {
  name: 'cluster',
  mayBeMissing: true,
  prepare: prepareRestore,
  async plan(context, _, { restore, chosen }) {
    const { changes, copy, log, spec } = context
    const nodes = await (restore ? context.nodes() : readSurvivingNodes(context))
    await assertMachinesFit(context, nodes)
    if (spec.teardown === 'always' && spec.protect)
      throw new UserError(
        `${settingOf('protect', true)} keeps ${spec.clusterName}, but ${settingOf('teardown', 'always')} would delete it`,
        { hint: 'Nothing was changed. Remove one of them.' },
      )
    if (spec.teardown === 'always' && (changes?.expiresAt ?? changes?.formerExpiry) === NEVER)
      throw protectedCluster(spec.clusterName)
    if (changes?.progress === 'new' && !changes.stored && !nodes.servers.length)
      await checkName(context, chosen)
    if (spec.backupTo) await assertBucketExists(context)
    const wasRestored = !restore && 'restore-from' in chosen
    if (wasRestored)
      log.warning(
        `nothing is restored, because ${spec.clusterName} was already restored from ${spec.restoreFrom} and keeps its current data`,
      )
    const phases = restore
      ? restorePhases(restore)
      : copy
        ? [provisionNodes, startCopy(copy)]
        : [undoInterruptedSave, ...clusterPhases]
    return {
      steps: [],
      phases: [announceNodes, ...(await withImagesLoaded(context, phases)), proveBackups],
      restored: restore !== undefined,
      mayDelete: !wasRestored,
    }
  },
}

/** @throws UserError if the settings don't fit the machines that exist */
async function assertMachinesFit(context: Context, nodes: ClusterNodes): Promise<void> {
  const { changes, copy, spec } = context
  if (spec.machines === 'own') await assertEnoughStay(context)
  assertRoomForPods(context, nodes)
  // No agent has joined yet, and none can without its group.
  if (changes?.progress === 'new' && !copy) assertGroupsDefined(spec, nodes.agents)
}

/** The whole chain in one process: brings the cluster up, then proves that it is highly available. */
export const up: Operation<Parsed<Verification>, UpPlan, CostOutput | 'kubeconfig-path'> = {
  ...upPlanner,
  isShort: (inputs, kit) => !outlivesCredentials(verifyOptions(inputs, kit)),
  work({ phases, restored, mayDelete }, inputs, kit) {
    const { local } = currentAccount()
    let missing: string[] | undefined
    const prepareWorkloads = async (context: Context) => {
      if (isIsolated(context.spec)) return
      if (local) await createServicePool(context)
      if (inputs['wait-for'] !== 'nodes') missing = await awaitSystemPods(context, local ? 'all' : 'dns')
    }
    return {
      phases: [
        ...phases,
        ...(local ? [publishPorts] : []),
        prepareWorkloads,
        (context) => openApiAccess(context, kit),
      ],
      alongside: (context) => estimateAndReportCost(context, kit),
      verify: { ...inputs, restored },
      ...(local?.endsWithJob && !kit.isWholeJob && { onSuccess: (context) => reportReady(context, missing) }),
      mayDelete,
    }
  },
}

/** Everything up to a working cluster with the data of a snapshot. */
export const restorePhases = (restore: Restore): Phases => [
  async (context) => context.changes?.progress === 'started' && markReplaced(context),
  provisionNodes,
  restoreFirstServer(restore),
  joinAll,
]

/** For the screen. Own machines have their host names, and a copy those of its original: they appear when they are known. */
async function announceNodes({ copy, log, nodes, spec }: Context): Promise<void> {
  const { servers, agents } = await nodes()
  if (copy || spec.machines === 'own' || servers.length) return
  const all = (['server', 'agent'] as const).flatMap((role) =>
    Array.from({ length: spec[`${role}s`] }, (_, at) => ({
      name: names.node(spec.clusterName, role, at + 1),
    })),
  )
  if (!agents.length)
    log.info(
      `${spec.clusterName} gets ${pluralize(spec.servers, 'server')} and ${pluralize(spec.agents, 'agent')}`,
      nodesAre('requested', all),
    )
}

const SIZES = ['servers', 'agents', 'node-groups', 'from', 'restore-from']

/** `up stagin --ttl 30d` would create a second cluster. @throws UserError for a likely typo outside of CI, unless the run gives a size */
async function checkName(
  { aws, log, run, spec: { clusterName: name } }: Context,
  chosen: KnownSettings,
): Promise<void> {
  const meant = clustersIn(await findInstances(aws.ec2, {})).find((one) => isTypoOf(name, one.name))
  if (!meant) return
  const suggestion = `: did you mean "${meant.name}"?`
  const message = `there is no cluster ${name}, so this creates a new one${suggestion}`
  if (!isByHand(run) || SIZES.some((size) => size in chosen)) return log.warning(message)
  throw new UserError(`there is no cluster ${name}${suggestion}`, {
    hint: `Nothing was created. To create ${name}, specify its size: ${settingOf('servers', 3)}.`,
  })
}
