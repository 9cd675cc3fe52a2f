import type { Context, ResolvedContext } from '../../context/context.ts'
import { type LostMember, removeLostMember } from '../../context/destroy.ts'
import type { Phase } from '../../context/phase.ts'
import {
  type EtcdMember,
  formerMembers,
  type JoinPlan,
  joinPlan,
  type ServerState,
} from '../../decisions/machines/join-plan.ts'
import { type ClusterNode, nodeNamesOf, nodeOfMember } from '../../decisions/state/nodes.ts'
import { quorumOf } from '../../decisions/state/quorum.ts'
import {
  assertNoForeignData,
  awaitAllJoined,
  awaitJoined,
  isDown,
  isUp,
  probeServers,
} from '../../phases/nodes/await-nodes.ts'
import { noMachines, settledNodes } from '../../phases/nodes/await-ready.ts'
import { installOn, storePolicies } from '../../phases/nodes/install-on.ts'
import { findLostMembers } from '../../phases/nodes/lost-machines.ts'
import { deleteNodesByName, mayRegister } from '../../phases/nodes/nodes-by-name.ts'
import { passToJoined } from '../../phases/nodes/pass-to-joined.ts'
import { awaitCaHash, type JoinTarget, startServers } from '../../phases/nodes/start-joining.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { setAsideMember } from '../../platform/nodes/repair-scripts.ts'
import { runTogether } from '../../platform/nodes/run-together.ts'
import { type ServerStatus, startServer } from '../../platform/nodes/scripts.ts'
import { UserError } from '../../runtime/errors.ts'
import { nodesAre, progressOf } from '../../runtime/events.ts'
import { pluralizeAll } from '../../runtime/pluralize.ts'
import { assertLaunchable } from '../../settings/unknown-settings.ts'

/**
 * Joins the other servers through one that has joined, or the load balancer if that works already. All start together: RKE2 itself admits one
 * learner at a time, and this takes half the time of joining them one by one. Done when each is a healthy voter.
 */
export const joinServers: Phase = {
  name: 'join-servers',
  async run(context) {
    const { servers: all } = await settledNodes(context, ['server'])
    // A server that is being removed may have left etcd, and must not come back.
    const servers = all.filter(({ leaving }) => !leaving)
    if (!servers.length) throw noMachines(context.spec.clusterName)
    const stopped = servers.filter((server) => server.state !== 'running')
    const probed = await awaitFirstIfBusy(context, servers)
    const hasMovedData = await setAside(context, formerMembers(probed))
    const states = hasMovedData ? await statesOf(context, servers) : probed
    const plan = joinPlan(states, stopped, context.spec.join)
    if ('error' in plan) throw new UserError(plan.error, { code: 'servers-cannot-join', hint: plan.hint })
    await restart(context, plan.start)
    const unknown = plan.remove.filter(
      ({ address }) => !all.some((one) => one.leaving && one.privateIp === address),
    )
    const lost = await findLostMembers(context, unknown, { servers, states })
    for (const member of lost) await removeStaleMember(context, plan.readyServer, member)
    if (plan.waves.length) {
      if (probed.some(({ empty }) => empty)) assertLaunchable(context)
      const joinTarget = await prepareJoin(context, plan, { states, lost })
      await joinWaves(context, plan.waves, joinTarget)
    }
    await passToJoined(context)
    const balancer = await context.balancer()
    await balancer?.assertFailover?.(context)
    if (plan.waves.length) reportQuorum(context, servers)
    else reportAlreadyJoined(context, servers)
  },
}

function reportQuorum({ log }: Context, servers: readonly ClusterNode[]): void {
  const { voters, needed, tolerated } = quorumOf(servers.length)
  log.info(`${voters} voters: quorum is ${needed}, so the cluster tolerates the loss of ${tolerated}`)
}

function reportAlreadyJoined({ log }: Context, servers: readonly ClusterNode[]): void {
  const verb = servers.length === 1 ? 'has' : 'have'
  log.info(`${pluralizeAll(servers.length, 'server')} ${verb} joined`, nodesAre('joined', servers))
}

interface ProbedServer extends ServerState {
  /** The server may register any moment, so a Node with its name may belong to it. */
  readonly mayRegister: boolean
  /** Its rke2-server is active. */
  readonly up: boolean
}

/** The state of each server. One whose rke2-server keeps failing is still an etcd voter: it is waited for, not joined again. */
export async function statesOf(context: Context, servers: readonly ClusterNode[]): Promise<ProbedServer[]> {
  const statuses = await probeServers(context, servers)
  assertNoForeignData(statuses)
  return statuses.map(({ node, status }) => toState(node, status))
}

const toState = (node: ClusterNode, status: ServerStatus): ProbedServer => ({
  node,
  member: status.voter && (isUp(status) || isDown(status)),
  up: isUp(status),
  down: isDown(status),
  empty: !status.data,
  mayRegister: mayRegister(status),
  members: status.members,
})

/** Like `statesOf`, but waits for the only server with data: under load, it may confirm its vote late although the cluster exists. */
async function awaitFirstIfBusy(
  context: ResolvedContext,
  servers: readonly ClusterNode[],
): Promise<ProbedServer[]> {
  const states = await statesOf(context, servers)
  const [first, ...others] = states.filter(({ empty }) => !empty)
  if (!first || others.length) return states
  const mayBeBusy = first.up && !first.member && first.members.length <= 1
  if (!mayBeBusy) return states
  const status = await awaitJoined(context, first.node)
  // Other servers may have joined meanwhile. A single one is not asked again, because it may be too slow again.
  return servers.length > 1 ? statesOf(context, servers) : [toState(first.node, status)]
}

/** Moves the data of removed members aside: etcd only takes them back as new members. @returns whether any data was moved */
async function setAside({ runner, log }: Context, former: readonly ClusterNode[]): Promise<boolean> {
  if (!former.length) return false
  const answers = answersOf(await runner.run(setAsideMember(), former))
  for (const [index, { moved }] of answers.entries())
    if (moved)
      log.warning(
        `${former[index]?.name} was removed from etcd, which happens when its Node is deleted. The server rejoins, and its old data is kept in ${moved}`,
      )
  return answers.some(({ moved }) => moved)
}

async function restart(context: ResolvedContext, down: readonly ClusterNode[]): Promise<void> {
  if (!down.length) return
  const { runner, log } = context
  answersOf(await runner.run(startServer(), down))
  for (const { name } of down)
    log.warning(
      `rke2-server was down on ${name} while its etcd and API server kept running, and has been restarted`,
    )
  await awaitVoters(context, down)
}

/** Frees the names of the joining servers, and returns the address and the CA hash that they join with. */
async function prepareJoin(
  context: Context,
  plan: Extract<JoinPlan, { readyServer: ClusterNode }>,
  etcd: { states: readonly ProbedServer[]; lost: readonly EtcdMember[] },
): Promise<JoinTarget> {
  const [caHash] = await runTogether(context, [
    (own) => awaitCaHash(own, plan.readyServer),
    (own) => deleteFormerNodes(own, plan, etcd),
  ])
  const through = (await context.balancer())?.joinAddress ?? plan.readyServer.privateIp
  return { through, caHash }
}

/**
 * After a cluster reset, etcd has no members without machines, but their Nodes stay, and RKE2 would reject new machines with their names.
 * Deleting the Node of a member would remove it from etcd, so the Node of a remaining member stays.
 */
async function deleteFormerNodes(
  context: Context,
  { readyServer, waves }: Extract<JoinPlan, { readyServer: ClusterNode }>,
  { states, lost }: { states: readonly ProbedServer[]; lost: readonly EtcdMember[] },
): Promise<void> {
  const members = states.find(({ node }) => node.instanceId === readyServer.instanceId)?.members ?? []
  const remaining = members
    .filter((member) => !lost.some(({ id }) => id === member.id))
    .map(({ name }) => nodeOfMember(name))
  const unused = states.filter((state) => state.empty && !state.mayRegister).map(({ node }) => node)
  const joining = waves.flat().filter((node) => unused.includes(node) && !remaining.includes(node.name))
  if (joining.length) await deleteNodesByName(context, nodeNamesOf(joining), readyServer)
}

async function removeStaleMember(context: Context, readyServer: ClusterNode, member: LostMember) {
  const { runner, log } = context
  log.warning(
    `etcd member ${member.name || member.id} (${member.address}) has no machine with its data: removing it from etcd`,
  )
  answersOf(await runner.run(removeLostMember(member), [readyServer]))
}

async function joinWaves(
  context: ResolvedContext,
  waves: readonly (readonly ClusterNode[])[],
  joinTarget: JoinTarget,
): Promise<void> {
  for (const [index, wave] of waves.entries()) {
    const joined = waves.slice(0, index).flat().length
    if (waves.length > 1) context.log.info(...progressOf(nodeNamesOf(wave), joined, waves.flat().length))
    await joinWave(context, wave, joinTarget)
  }
}

async function joinWave(
  context: ResolvedContext,
  wave: readonly ClusterNode[],
  joinTarget: JoinTarget,
): Promise<void> {
  await runTogether(context, [(own) => installOn(own, wave), (own) => storePolicies(own, wave)])
  await startServers(context, wave, joinTarget)
  await awaitVoters(context, wave)
}

const awaitVoters = (context: ResolvedContext, wave: readonly ClusterNode[]) =>
  awaitAllJoined(context, wave, (node) =>
    context.log.info(`${node.name} is a voter, its API is ready`, nodesAre('joined', [node])),
  )
