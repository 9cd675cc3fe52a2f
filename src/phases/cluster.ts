import type { Context } from '../context/context.ts'
import { type Phase, type Phases, runPhases } from '../context/phase.ts'
import { isIsolated } from '../decisions/settings/backups.ts'
import type { ClusterNode, ClusterNodes } from '../decisions/state/nodes.ts'
import { renewBackups } from '../features/backups/phases/take-backup.ts'
import { runTogether } from '../platform/nodes/run-together.ts'
import { bootstrapBeside } from './bootstrap-first-server.ts'
import { installCilium } from './install-cilium.ts'
import { findReadyServer, joinAgents } from './join-agents.ts'
import { joinServers } from './join-servers.ts'
import { uncordonNodes } from './nodes/drain-node.ts'
import { describeEmptyVolumes, EMPTY_VOLUME_ADVICE, findEmptyVolumes } from './nodes/empty-volumes.ts'
import { installOn, storePolicies } from './nodes/install-on.ts'
import { awaitCaHash, startAgents, startServers } from './nodes/start-joining.ts'
import { provisionNodes } from './provision-nodes.ts'
import { finishRemovals } from './remove-nodes.ts'

/** Agents need only one API server, so they join while the other servers join, and Cilium rolls out to each as it registers. */
export const joinAll: Phase = {
  name: 'join',
  async run(context: Context) {
    await finishRemovals(context)
    if (isIsolated(context.spec)) return runPhases([joinServers], context)
    await runTogether(context, [
      (own) => runPhases([joinServers, installCilium], own),
      (own) => runPhases([joinAgents], own),
      endCordons,
    ])
  },
}

export async function afterJoins(context: Context): Promise<void> {
  if (!isIsolated(context.spec)) await runPhases([renewBackups, warnAboutEmptyVolumes], context)
}

/** A single server has just answered. While it installs its charts, it may be too slow for another probe. */
const readyServerOf = async (context: Context, { servers }: ClusterNodes) =>
  (servers.length === 1 && servers[0]) || findReadyServer(context, servers)

/** A `scale` or `upgrade` that has stopped may have left a node cordoned. A new cluster has no stored settings, and no such node. */
export async function endCordons(context: Context): Promise<void> {
  if (context.changes?.stored === undefined) return
  await uncordonNodes(context, await readyServerOf(context, await context.nodes()))
}

/** A machine that replaces a lost one has its name, but not its volumes. The check `restore` says the same of a restored cluster. */
async function warnAboutEmptyVolumes(context: Context): Promise<void> {
  if (context.changes?.stored === undefined) return
  const machines = await context.nodes()
  const volumes = await findEmptyVolumes(context, machines, await readyServerOf(context, machines))
  const text = describeEmptyVolumes(volumes)
  if (text) context.log.warning(volumes.found.length ? `${text}. ${EMPTY_VOLUME_ADVICE}` : text)
}

/** Creates the machines that are missing, and starts RKE2 on them. */
export const nodePhases: Phases = [provisionNodes, bootstrapBeside(startOthers), joinAll]

/** Everything up to a working cluster; verify-ha proves that it is highly available. */
export const clusterPhases: Phases = [...nodePhases, afterJoins]

/**
 * Starts all other nodes of a new cluster as soon as its first server has created the CA. RKE2 itself waits until that server admits them: an
 * agent asks for its configuration every 5 to 10 s, forever (k3s, pkg/agent/config/config.go, Get), and a server imports its images and then
 * waits for etcd. The phases that join them then only wait.
 */
async function startOthers(context: Context, first: ClusterNode): Promise<void> {
  const [balancer, nodes] = await Promise.all([context.balancer(), context.nodes()])
  // The balancer on the user's own machines gets the first server when that is ready. Without a connection, a server exits.
  const isLater = context.spec.join === 'serial' || balancer?.joinAddress !== undefined
  const isRunning = ({ state }: ClusterNode) => state === 'running'
  const servers = isLater ? [] : nodes.servers.filter(({ name }) => name !== first.name).filter(isRunning)
  const agents = nodes.agents.filter(isRunning)
  if (!servers.length && !agents.length) return
  const [caHash] = await runTogether(context, [
    (own) => awaitCaHash(own, first),
    (own) => installOn(own, [...servers, ...agents]),
    (own) => storePolicies(own, servers),
  ])
  const joinTarget = { through: balancer?.joinAddress ?? first.privateIp, caHash }
  await runTogether(context, [
    (own) => (servers.length ? startServers(own, servers, joinTarget) : undefined),
    (own) => (agents.length ? startAgents(own, agents, joinTarget) : undefined),
  ])
}
