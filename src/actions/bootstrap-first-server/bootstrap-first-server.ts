import type { ResolvedContext } from '../../context/context.ts'
import { ownerTags } from '../../context/ownership.ts'
import type { Phase } from '../../context/phase.ts'
import { lostCluster } from '../../context/progress.ts'
import { ciliumValues, encryptsWithWireguard, helmChartConfig } from '../../decisions/cilium/cilium-values.ts'
import { type FirstServerState, firstServerPlan } from '../../decisions/machines/join-plan.ts'
import { chartValues, isDisabled } from '../../decisions/node-config/chart-values.ts'
import { cloudProviderManifest } from '../../decisions/node-config/cloud-provider.ts'
import { serverConfig } from '../../decisions/node-config/rke2-config.ts'
import { ownStorageClass, storageManifest } from '../../decisions/node-config/storage.ts'
import { failurePolicy } from '../../decisions/rke2/failure-policy.ts'
import type { Rke2Settings } from '../../decisions/rke2/rke2-settings.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { updateHealthChecks } from '../../phases/balancer/health-checks.ts'
import {
  assertNoForeignData,
  awaitJoined,
  isDown,
  isUp,
  probeServers,
} from '../../phases/nodes/await-nodes.ts'
import { noMachines, settledNodes } from '../../phases/nodes/await-ready.ts'
import {
  installOn,
  secretParameters,
  serverConfigText,
  storePolicies,
  storeRegistries,
} from '../../phases/nodes/install-on.ts'
import { passToJoined } from '../../phases/nodes/pass-to-joined.ts'
import { runStartScript } from '../../phases/nodes/start-joining.ts'
import { ensureKubeconfig } from '../../phases/nodes/store-kubeconfig.ts'
import { isAwsTrouble } from '../../platform/aws/aws-trouble.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { runTogether } from '../../platform/nodes/run-together.ts'
import {
  type ServerStatus,
  startFirstServer,
  startServer,
  writeManifests,
} from '../../platform/nodes/scripts.ts'
import { allOf } from '../../runtime/all-of.ts'
import { UserError } from '../../runtime/errors.ts'
import { DETAIL, nodesAre } from '../../runtime/events.ts'
import { step } from '../../runtime/next-step.ts'
import { manifestBatches } from '../../settings/values/manifests.ts'
import { assertCiliumStarts } from '../provision-nodes/validate-for-version.ts'
import { checkSnapshotRights } from './check-snapshot-rights.ts'

/**
 * Starts the first server of the cluster. Done when its own API server is ready and it is an etcd voter. Waiting for a Ready
 * node or running pods would deadlock: with tainted servers pods need agents, and agents need this server.
 */
export const bootstrapFirstServer: Phase = bootstrapBeside(() => undefined)

/** The phase `bootstrap-first-server`, with something to do while the first server of a new cluster starts. */
export function bootstrapBeside(
  work: (context: ResolvedContext, first: ClusterNode) => Promise<void> | undefined,
): Phase {
  return { name: 'bootstrap-first-server', run: (context) => bootstrap(context, work) }
}

async function bootstrap(
  context: ResolvedContext,
  beside: Parameters<typeof bootstrapBeside>[0],
): Promise<void> {
  const { servers } = await settledNodes(context, ['server'])
  await storeRegistries(context)
  const [first] = servers
  if (!first) throw noMachines(context.spec.clusterName)
  const statuses = await probeServers(context, servers)
  assertNoForeignData(statuses)
  const stopped = servers.filter(({ state }) => state !== 'running')
  const plan = firstServerPlan(statuses.map(stateOf), first, stopped)
  if ('error' in plan) throw new UserError(plan.error, { code: 'first-server-blocked', hint: plan.hint })
  if ('member' in plan) {
    context.log.info(`${plan.member.name} has already joined`, nodesAre('joined', [plan.member]))
    return await publishFirst(context, plan.member)
  }
  if ('resume' in plan) return await publishFirst(context, await resume(context, plan.resume, first))
  if ('wait' in plan) {
    await awaitJoined(context, plan.wait)
    context.log.info(`${plan.wait.name} has already joined`, nodesAre('joined', [plan.wait]))
    return await publishFirst(context, plan.wait)
  }
  const isNew = statuses.every(({ status }) => !status.data)
  if (isNew && context.changes.progress === 'started') throw lostCluster(context)
  await runTogether(context, [
    (own) => startAndAwait(own, plan.start, isNew),
    (own) => (isNew ? beside(own, plan.start) : undefined),
    (own) => (isNew ? prepareHealthChecks(own) : undefined),
  ])
}

/** Once a server has passed TCP checks, a switch to HTTPS has to wait until that verdict is outdated. */
async function prepareHealthChecks(context: ResolvedContext): Promise<void> {
  const balancer = await context.balancer()
  if (balancer) await updateHealthChecks(context, balancer)
}

async function startAndAwait(context: ResolvedContext, first: ClusterNode, isNew: boolean): Promise<void> {
  await startFirst(context, first, { withManifests: isNew })
  await awaitJoined(context, first)
  context.log.info(`${first.name}: API ready, etcd has its first voter`, nodesAre('joined', [first]))
  await publishFirst(context, first)
}

function unitState(status: ServerStatus): FirstServerState['unit'] {
  if (isUp(status)) return 'up'
  return isDown(status) ? 'down' : 'starting'
}

const stateOf = ({ node, status }: { node: ClusterNode; status: ServerStatus }): FirstServerState => ({
  node,
  voter: status.voter,
  unit: unitState(status),
  data: status.data,
  members: status.members,
})

/** Waits for an existing cluster whose machines boot or were stopped. @throws UserError with what to do when it doesn't recover */
async function resume(
  context: ResolvedContext,
  holders: readonly ClusterNode[],
  empty: ClusterNode,
): Promise<ClusterNode> {
  const { runner, log } = context
  const holding = holders.map(({ name }) => name).join(', ')
  log.warning(
    `the data of an existing cluster is on ${holding}, and ${empty.name} is empty: waiting for that cluster instead of starting a second one`,
  )
  answersOf(await runner.run(startServer(), holders))
  const [holder = empty] = holders
  try {
    await awaitJoined(context, holder)
  } catch (error) {
    if (!(error instanceof UserError) || isAwsTrouble(error)) throw error
    throw new UserError(error.message, {
      code: 'cluster-not-recovered',
      hint: `${error.hint ?? ''} The data of the cluster is still on ${holding}. Run ${step('verify-ha')} to see which servers are missing. If most of them no longer exist, run ${step('recover')}.`.trim(),
      cause: error,
    })
  }
  return holder
}

/**
 * Installs, configures and starts the first server. Does not wait for it.
 * @param options.withManifests false for a cluster that already got its manifests: applying them again would undo changes made with kubectl
 */
export async function startFirst(
  context: ResolvedContext,
  first: ClusterNode,
  { withManifests = true } = {},
): Promise<void> {
  const { spec, log } = context
  // The mesh in the machines' tags counts, not the inputs of this step.
  const cilium = { ...spec, ...(first.mesh ? { mesh: first.mesh } : {}) }
  assertCiliumStarts({ spec: cilium, log }, first.rke2Version)
  await checkSnapshotRights(context)
  log.info(`installing RKE2 ${first.rke2Version} on ${first.name}`, nodesAre('joining', [first]))
  const manifests = withManifests
    ? manifestBatches({ ...spec.manifests, ...cloudProviderManifest(spec) })
    : []
  // The installation waits for the download, and these files don't need it.
  await runTogether(context, [
    (own) => installOn(own, [first], { wireguard: encryptsWithWireguard(cilium) }),
    (own) => storePolicies(own, [first]),
    async (own) => {
      for (const files of manifests) answersOf(await own.runner.run(writeManifests(files), [first]))
    },
  ])
  const storageClass = ownStorageClass(spec)
  if (storageClass && spec.storage !== 'none')
    log.info(`storage: your StorageClass ${storageClass} in manifests takes precedence over the built-in one`)
  const [config, tags] = await Promise.all([serverConfigText(context, first.rke2Version), ownerTags(context)])
  const policy = failurePolicy([first.rke2Version])
  const script = startFirstServer({
    node: first,
    config,
    ...(await secretParameters(context, 'server')),
    ciliumManifest: helmChartConfig(ciliumValues(cilium), policy),
    ...chartPresets(serverConfig(spec), first.rke2Version),
    storageManifest: storageManifest(
      spec,
      { region: context.aws.region, tags, rke2Version: first.rke2Version },
      policy,
    ),
  })
  answersOf(await runStartScript(context, script, [first]))
  log.info(`${first.name} is starting, with the Cilium values in place`, DETAIL)
}

function chartPresets(config: Rke2Settings, version: string) {
  const inSandboxes = currentCloud().isOnThisMachine
  const values = chartValues(config, version, { inSandboxes })
  const orderedCharts = Object.keys(values).filter(
    (name) => inSandboxes && !isDisabled(config, `${name}-crd`),
  )
  return { chartValues: values, orderedCharts }
}

/** Publishes the address of the API and the kubeconfig. */
export async function publishFirst(context: ResolvedContext, server: ClusterNode): Promise<void> {
  await allOf([passToJoined(context), ensureKubeconfig(context, server)])
}
