import type { Context, ResolvedContext } from '../../context/context.ts'
import { ownerTags } from '../../context/ownership.ts'
import { BALANCED_PORTS, isBalanced } from '../../decisions/network/port-matrix.ts'
import { type ClusterNode, idsOf } from '../../decisions/state/nodes.ts'
import { watchHealthChecks } from '../../phases/balancer/health-checks.ts'
import { readyServers } from '../../phases/nodes/await-nodes.ts'
import { passToJoined } from '../../phases/nodes/pass-to-joined.ts'
import type { Balancer } from '../../platform/balancer/balancer.ts'
import { findBalancerOf } from '../../platform/balancer/find-balancer.ts'
import { registerTargets, releaseTarget } from '../../platform/balancer/target-groups.ts'
import { messageOf } from '../../runtime/errors.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { exposedNodes } from '../../settings/values/exposed-ports.ts'
import { allTargets, awaitHealthyTarget, awaitNoTraffic } from '../drain/await-traffic.ts'
import { leavingPorts } from './leaving-ports.ts'

/** How one kind of load balancer takes a server out and puts it back. */
interface Detachment {
  /** False if the server is the last healthy one behind the API's port. */
  readonly leavesApi: boolean
  leave(): Promise<void>
  putBack(): Promise<void>
  /** The ports on which the server has to become a healthy target again. */
  readonly healthyPorts: readonly number[]
}

/** Waits until a restarted server is a healthy target again. @throws UserError if it doesn't become one */
export type AwaitReturn = () => Promise<void>

const NO_WAIT: AwaitReturn = async () => {}

/**
 * Runs `work`, which restarts a server and returns once its API is ready, while the load balancer sends that server no connections.
 * The last healthy target stays in. If `work` fails, the server is put back only if its API is ready: the health checks of AWS would pass
 * an API server without etcd. A server that stays out is named by the check `balancer`, and `up` and `returnToBalancer` put it back.
 * @returns the wait that must end before another server leaves. AWS needs minutes to register a target, in which other work can go on
 * @throws the error of `work`
 */
export async function withoutTraffic(
  context: ResolvedContext,
  server: ClusterNode,
  work: () => Promise<void>,
): Promise<AwaitReturn> {
  const { log } = context
  const [balancer, { servers }] = await Promise.all([context.balancer(), context.nodes()])
  if (servers.length < 2) return work().then(() => NO_WAIT)
  if (!balancer) {
    await reportOwnBalancer(context, server)
    return work().then(() => NO_WAIT)
  }
  const detachment = balancer.passTo
    ? await planForPair(context, balancer, server, servers)
    : await planForTargetGroups(context, balancer, server)
  if (detachment.leavesApi) log.info(`${server.name}: leaving the load balancer`)
  else
    log.warning(
      `${server.name} stays in the load balancer while it restarts, because no other server is healthy`,
    )
  try {
    await detachment.leave()
    await awaitNoTraffic(context, balancer, server, detachment.leavesApi ? servers.length : 0)
    await work()
  } catch (error) {
    await putBackIfReady(context, server, detachment)
    throw error
  }
  await detachment.putBack()
  const awaitReturn = async () => {
    await watchHealthChecks(context)
    if (detachment.healthyPorts.length)
      await awaitHealthyTarget(context, balancer, server, detachment.healthyPorts)
    if (detachment.leavesApi) log.info(`${server.name}: back in the load balancer`)
  }
  // A pair needs no time. A server that serves an exposed port must be back before an agent that serves it too restarts.
  const mayOverlap =
    detachment.healthyPorts.length > 0 && detachment.healthyPorts.every((port) => isBalanced({ port }))
  return mayOverlap ? awaitReturn : awaitReturn().then(() => NO_WAIT)
}

async function planForTargetGroups(
  context: Context,
  balancer: Balancer,
  { instanceId }: ClusterNode,
): Promise<Detachment> {
  const targets = allTargets(await balancer.readState(context))
  const { leaves, stays } = leavingPorts(targets, instanceId)
  const groups = (balancer.targetGroups ?? []).filter(({ port }) => leaves.includes(port))
  const { elb } = context.aws
  return {
    leavesApi: !stays.some((port) => isBalanced({ port })),
    async leave() {
      for (const group of groups) await releaseTarget(elb, group, instanceId)
    },
    async putBack() {
      for (const { arn } of groups) await registerTargets(elb, arn, [instanceId])
    },
    // An exposed port may have had no pod on this server before.
    healthyPorts: targets
      .filter((one) => one.instanceId === instanceId && (isBalanced(one) || one.state === 'healthy'))
      .map(({ port }) => port),
  }
}

async function planForPair(
  context: ResolvedContext,
  balancer: Balancer,
  server: ClusterNode,
  servers: readonly ClusterNode[],
): Promise<Detachment> {
  const others = servers.filter(({ instanceId }) => instanceId !== server.instanceId)
  const ready = await readyServers(context, others)
  const passTo = async (targets: readonly ClusterNode[]) => {
    if (!ready.length) return
    const tags = await ownerTags(context)
    await balancer.passTo?.({ ...context, cluster: context.spec.clusterName, tags }, targets)
  }
  return {
    leavesApi: ready.length > 0,
    leave: () => passTo(others),
    putBack: () => passTo(servers),
    healthyPorts: [],
  }
}

/** Never throws: the failure that came first is the one to report. */
async function putBackIfReady(context: Context, server: ClusterNode, detachment: Detachment): Promise<void> {
  let reason = 'its API is not ready'
  try {
    if ((await readyServers(context, [server])).length) return await detachment.putBack()
  } catch (error) {
    reason = messageOf(error)
  }
  if (detachment.leavesApi)
    context.log.warning(
      `${server.name} stays out of the load balancer: ${reason}. Once the server works, run ${thisStep()} again to put it back`,
    )
}

/** A name in `tls-san` may be that of the user's own load balancer, or a DNS name of several servers. */
async function reportOwnBalancer({ aws, spec, log }: Context, server: ClusterNode): Promise<void> {
  const found = (await findBalancerOf(aws, [server]))?.dnsName
  const endpoints = found ? [found] : spec.tlsSan
  if (endpoints.length)
    log.notice(
      `${endpoints.join(', ')}: not managed by rke2-action, so connections may still be sent to ${server.name} while it restarts`,
    )
}

/**
 * Puts back the servers that an interrupted or failed upgrade has left out of the load balancer, if their API is ready. Also brings the
 * load balancer's health checks up to date.
 */
export async function returnToBalancer(context: ResolvedContext): Promise<void> {
  await passToJoined(context)
  await watchHealthChecks(context)
  const [balancer, nodes] = await Promise.all([context.balancer(), context.nodes()])
  if (!balancer?.targetGroups) return
  const { targetGroups } = balancer
  const targets = allTargets(await balancer.readState(context)).filter(({ state }) => state !== 'draining')
  const exposed = idsOf(exposedNodes(context.spec, nodes))
  const groupsWithout = ({ instanceId }: ClusterNode) =>
    targetGroups.filter(
      (group) =>
        (isBalanced(group) || exposed.includes(instanceId)) &&
        !targets.some((one) => one.instanceId === instanceId && one.port === group.port),
    )
  const missing = nodes.servers.filter((server) => !server.leaving && groupsWithout(server).length)
  for (const server of await readyServers(context, missing)) {
    for (const { arn } of groupsWithout(server))
      await registerTargets(context.aws.elb, arn, [server.instanceId])
    await awaitHealthyTarget(context, balancer, server, BALANCED_PORTS)
    context.log.info(`${server.name}: back in the load balancer`)
  }
}
