import type { Context, ResolvedContext } from '../../context/context.ts'
import { permitSnapshot } from '../../context/destroy.ts'
import { type ConfigChange, changeText } from '../../decisions/node-config/config-change.ts'
import { allNodes, type ClusterNode, idsOf, type Role } from '../../decisions/state/nodes.ts'
import { compareVersions } from '../../decisions/values/compare-versions.ts'
import { artifactsUrl } from '../../decisions/values/version.ts'
import { storePolicies } from '../../phases/nodes/install-on.ts'
import { protectCharts, retireManifests } from '../../phases/nodes/prepare-restart.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { runForEach } from '../../platform/nodes/run-together.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import type { DeferredAbort } from '../../runtime/defer-abort.ts'
import { nodesAre, progressOf } from '../../runtime/events.ts'
import { listNames, listNodes } from '../../runtime/name-ranges.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { storeSettings } from '../../settings/store-settings.ts'
import { readApplied, withApplied } from '../../settings/stored/applied-record.ts'
import { parseStored, settingsText } from '../../settings/stored/kept-settings.ts'
import { drainNode, handOverLeadership, uncordonNodes } from '../drain/drain-node.ts'
import { awaitWorkloads, readPlacement, readWorkloads } from '../drain/read-placement.ts'
import { readyWorkloads } from '../drain/ready-workloads.ts'
import { type AgentStep, whyNotDrain } from './agent-steps.ts'
import { awaitNodesReady, awaitStable, awaitStillStable } from './await-settled.ts'
import { rolledBackAt, type Stop, snapshotName, stoppedAt, stoppedBetween } from './describe-stop.ts'
import { type AwaitReturn, withoutTraffic } from './out-of-balancer.ts'
import { needsRegistries, prepareRollback, RolledBackError, withRollback } from './rollback.ts'
import { nodesOf, type RunningNode, type UpgradeStep } from './upgrade-plan.ts'
import { downloadRke2, upgradeRke2 } from './upgrade-scripts.ts'

export interface Upgrade {
  readonly running: readonly RunningNode[]
  /** Whether a node lacks the version or a setting. It may be replaced, and then has no step. */
  readonly isDue: boolean
  readonly hasNewRegistries?: boolean
  readonly steps: readonly UpgradeStep[]
  /** The exact version of RKE2. */
  readonly version: string
  readonly config: StepOptions['config']
  /** Whether the nodes need the archive with the images of ingress-nginx. */
  readonly withNginx?: boolean
  readonly drainSeconds?: StepOptions['drainSeconds']
}

/**
 * Prepares an upgrade, without a restart: a snapshot, the files on all nodes, and a policy by which a chart that fails leaves the network as it is.
 */
export async function prepareUpgrade(
  context: ResolvedContext,
  { running, steps, version, withNginx = false }: Upgrade,
): Promise<void> {
  // Surplus servers are gone by now.
  const existing = idsOf((await context.nodes()).servers)
  const servers = running.filter(({ node }) => existing.includes(node.instanceId))
  const machines = servers.map(({ node }) => node)
  await retireManifests(context, machines)
  await protectCharts(context, machines, [...servers.map((one) => one.version), version])
  const newest = servers.toSorted((a, b) => compareVersions(b.version, a.version))[0]
  if (!newest) return
  const isUnfinished = running.some((one) => one.version !== version) || context.changes.formers.length > 1
  // Keep the snapshot of the first attempt: it predates every change.
  if (newest.version !== version || !isUnfinished) await saveSnapshots(context, newest.version)
  const restarting = steps.flatMap(nodesOf)
  if (running.some((one) => one.version !== version))
    context.log.info(
      `downloading RKE2 ${version} on ${pluralize(restarting.length, 'node')} and importing its images, which can take minutes`,
    )
  await download(context, restarting, { version, withNginx })
  await prepareRollback(context, restarting)
  await awaitStable(context, newest.node)
}

/**
 * Upgrades the nodes step by step. A cancelled run stops between two steps.
 * @throws UserError at the first node that does not come back, with what runs where
 */
export async function upgradeNodes(
  context: ResolvedContext,
  { running, steps, version, config, drainSeconds }: Upgrade,
  { given, finish }: DeferredAbort,
): Promise<void> {
  const { log } = context
  const done: string[] = []
  const stop = { running, version, done }
  const withStop = (awaitReturn: AwaitReturn | undefined, names: readonly string[]) =>
    awaitReturn &&
    (() =>
      awaitReturn().catch((error: unknown) => {
        if (given.aborted) throw stoppedBetween(given.reason, stop)
        throw new AggregateError([error, stoppedAt(names, stop, error)])
      }))
  let awaitLastServer: AwaitReturn | undefined
  for (const step of steps) {
    // Only one server is out of the load balancer at a time. Agents reach the servers without it.
    if ('server' in step) await awaitLastServer?.()
    const names = nodesOf(step).map(({ name }) => name)
    if (given.aborted) throw stoppedBetween(given.reason, stop)
    log.info(...progressOf(names, done.length, steps.flatMap(nodesOf).length))
    const waiting = running.filter(
      ({ node }) => node.role === 'server' && ![...done, ...names].includes(node.name),
    )
    const serverVersions = [version, ...waiting.map((one) => one.version)]
    try {
      const awaitReturn = await finish(
        () => upgradeStep(context, step, { version, serverVersions, config, drainSeconds, cancelled: given }),
        () =>
          log.notice(
            `${listNames(names, 4)} is being upgraded: the run stops after that. If it is killed before, run ${thisStep()} again`,
          ),
      )
      awaitLastServer = withStop(awaitReturn, names) ?? awaitLastServer
    } catch (error) {
      if (error === given.reason) throw stoppedBetween(error, stop)
      throw await explainStop(context, error, names, stop)
    }
    done.push(...names)
  }
  await awaitLastServer?.()
}

/** The error of a step, with what runs where. */
async function explainStop(
  context: ResolvedContext,
  error: unknown,
  names: readonly string[],
  stop: Stop,
): Promise<AggregateError> {
  if (!(error instanceof RolledBackError)) return new AggregateError([error, stoppedAt(names, stop, error)])
  const isPending = stop.done.length > 0 || !(await forgetNewSettings(context))
  return new AggregateError([error.cause, rolledBackAt(names, stop, isPending)])
}

/** Stores RKE2's settings from before this run, so that no later run applies the new ones. @returns false if other nodes may get or have them */
async function forgetNewSettings(context: ResolvedContext): Promise<boolean> {
  const { after, formers, nodes } = context.changes
  const known = idsOf(allNodes(nodes))
  const hasNewNodes = idsOf(allNodes(await context.nodes())).some((id) => !known.includes(id))
  if (formers.length > 1 || hasNewNodes || needsRegistries(context)) return false
  await storeSettings(context, withApplied(settingsText(parseStored(after).settings), readApplied(after)))
  return true
}

/** Saves the state from before the upgrade on every server, as any of them may be lost or scaled away later. */
async function saveSnapshots({ runner, log, nodes }: Context, version: string): Promise<void> {
  const { servers } = await nodes()
  const name = snapshotName(version)
  answersOf(await runner.run(permitSnapshot(name), servers))
  log.info(`saved the etcd snapshot ${name} on ${listNodes(servers)}`)
}

/** Downloads the version on all nodes at once, beside the one that runs. @throws UserError that names each node without it */
async function download(
  { spec, runner, log }: Context,
  nodes: readonly ClusterNode[],
  { version, withNginx }: { version: string; withNginx: boolean },
): Promise<void> {
  const script = downloadRke2({ version, artifactsUrl: artifactsUrl(spec.artifactUrl, version), withNginx })
  if (answersOf(await runner.run(script, nodes)).some(({ lacksNginx }) => lacksNginx))
    log.warning(
      `nodes could not download the archive rke2-images-ingress-nginx of ${version}, and will pull its images. If they can’t reach a registry, copy the archive to /var/lib/rancher/rke2/agent/images on every node`,
    )
}

/** Upgrades the nodes of one step, and waits until the next one may follow. @throws UserError if a node does not come back */
async function upgradeStep(
  context: ResolvedContext,
  step: UpgradeStep,
  options: StepOptions,
): Promise<AwaitReturn | undefined> {
  const { servers } = await context.nodes()
  const [readyServer] = servers
  const awaitReturn = 'server' in step ? await upgradeServer(context, step.server, options) : undefined
  if ('agents' in step && readyServer) await upgradeAgents(context, step, { ...options, readyServer })
  context.log.info(`${listNodes(nodesOf(step))}: RKE2 ${options.version}`, nodesAre('joined', nodesOf(step)))
  return awaitReturn
}

async function upgradeServer(
  context: ResolvedContext,
  server: ClusterNode,
  options: StepOptions,
): Promise<AwaitReturn | undefined> {
  const workloads = await readWorkloads(context, server)
  // Somebody may have changed the file by hand.
  if (context.changes.pending.includes('audit-policy')) await storePolicies(context, [server])
  const awaitReturn = await restartNodes(context, [server], { ...options, readyServer: server })
  await awaitWorkloads(context, workloads, { readyServer: server, after: `the restart of ${server.name}` })
  return awaitReturn
}

// Applications may need minutes to start elsewhere.
const DRAIN_SECONDS = 600

/**
 * Drains these agents if their pods can run elsewhere, restarts them, and waits until the workloads that were ready are ready again.
 * @throws UserError if pods don't leave, or a node or a workload does not come back
 */
async function upgradeAgents(
  context: ResolvedContext,
  step: AgentStep,
  options: StepOptions & { readyServer: ClusterNode },
): Promise<void> {
  const { agents } = step
  const { cancelled, readyServer } = options
  const names = listNodes(agents)
  const withinSeconds = options.drainSeconds ?? Math.min(DRAIN_SECONDS, context.spec.timeout)
  const cancellable = { ...context, signal: anySignal(context.signal, cancelled) }
  const placement = await readPlacement(cancellable, readyServer)
  // Pods have moved since the plan was made.
  const undrained = step.undrained ?? whyNotDrain(placement, agents)
  try {
    if (undrained) context.log.info(`${names}: no drain, as ${undrained}`)
    else
      await runForEach(cancellable, agents, (agentContext, agent) =>
        drainNode(agentContext, agent, { readyServer, withinSeconds, comesBack: true }),
      )
    await restartNodes(context, agents, options)
  } finally {
    await uncordonNodes(context, readyServer)
  }
  await awaitWorkloads(context, readyWorkloads(placement), { readyServer, after: `the restart of ${names}` })
}

interface StepOptions {
  /** The exact version of RKE2. */
  readonly version: string
  /** What the servers run after the step. */
  readonly serverVersions: readonly string[]
  readonly config: Readonly<Record<Role, ConfigChange>>
  /** Ends the wait for pods to leave. Once they have left, the step runs to its end. */
  readonly cancelled: AbortSignal
  /** The input `drain-timeout`. */
  readonly drainSeconds?: number | undefined
}

/**
 * Restarts one server, or some agents, with a version and its settings, and waits until the next node may follow.
 * A server is out of the load balancer meanwhile.
 * @param readyServer a server whose API shows the nodes
 * @returns for a server, the wait until the load balancer uses it again
 * @throws UserError if a node does not come back; RolledBackError if it does with its former settings
 */
async function restartNodes(
  context: ResolvedContext,
  nodes: readonly ClusterNode[],
  {
    version,
    serverVersions,
    config,
    readyServer,
  }: Omit<StepOptions, 'cancelled'> & { readyServer: ClusterNode },
): Promise<AwaitReturn | undefined> {
  const { spec, runner, clock, log } = context
  const server = nodes.find((node) => node.role === 'server')
  const role = server ? 'server' : 'agent'
  const { servers } = await context.nodes()
  const restart = async () => {
    if (server && servers.length > 1) {
      await awaitStillStable(context, server)
      // Hand over as late as this: a handover can fail Helm's writes, and any server may have become the leader meanwhile.
      await handOverLeadership(context, server, servers)
    }
    log.info(`${listNodes(nodes)}: restarting`, nodesAre('joining', nodes))
    const script = upgradeRke2(`rke2-${role}`, {
      version,
      artifactsUrl: artifactsUrl(spec.artifactUrl, version),
      order: String(clock.now()),
      keys: config[role].keys,
      config: changeText(config[role]),
      registries: needsRegistries(context) ? spec.registries : '',
      leaves: role === 'server' && servers.length > 1,
    })
    answersOf(await runner.run(script, nodes))
    await withRollback(context, nodes, role, (bounded) =>
      awaitNodesReady(bounded, nodes, { version, readyServer }),
    )
  }
  const awaitReturn = await (server
    ? withoutTraffic(context, server, restart)
    : restart().then(() => undefined))
  // The restart may have interrupted a chart, which needs another attempt.
  if (server) await protectCharts(context, [server], serverVersions)
  await awaitStable(context, readyServer)
  return awaitReturn
}
