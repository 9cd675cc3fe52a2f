import type { Context, ResolvedContext } from '../../context/context.ts'
import { type Permit, reasonToRemove } from '../../context/destroy.ts'
import { confirmTokens, ensureToken } from '../../context/ensure-token.ts'
import { reportCaller } from '../../context/open-context.ts'
import { ownership } from '../../context/ownership.ts'
import { awaitWithinTimeout, retryUntilVisible } from '../../context/retry-until-visible.ts'
import { isBalanced } from '../../decisions/network/port-matrix.ts'
import { endpointHosts } from '../../decisions/network/proxy-settings.ts'
import {
  allNodes,
  type ClusterNode,
  type ClusterNodes,
  idsOf,
  isLockedByUs,
  isStaying,
} from '../../decisions/state/nodes.ts'
import { clusterTags } from '../../decisions/state/tags.ts'
import { adoptBalancer } from '../../phases/balancer/adopt-balancer.ts'
import { ensureBalancer, ensureTargets } from '../../phases/balancer/ensure-balancer.ts'
import { confirmExpiry } from '../../phases/lifetime/ensure-expiry.ts'
import { ensureProtection } from '../../phases/lifetime/ensure-protection.ts'
import type { MachineLifecycle } from '../../phases/machine-lifecycle.ts'
import { awaitReady } from '../../phases/nodes/await-ready.ts'
import { startDownload } from '../../phases/nodes/install-on.ts'
import { setProxy } from '../../phases/nodes/set-proxy.ts'
import { setUpNodes } from '../../phases/nodes/set-up-nodes.ts'
import { tryUnlocking } from '../../platform/aws/dry-run.ts'
import type { Image } from '../../platform/aws/find-image.ts'
import { findProtections } from '../../platform/aws/instance-protection.ts'
import { ignoreSkipped, skipOutages } from '../../platform/aws/skip-outages.ts'
import type { TargetGroup } from '../../platform/balancer/network-balancer.ts'
import { downloadsAtBoot } from '../../platform/nodes/boot.ts'
import { runTogether } from '../../platform/nodes/run-together.ts'
import { allOf } from '../../runtime/all-of.ts'
import { nodesAre } from '../../runtime/events.ts'
import { step, thisStep } from '../../runtime/next-step.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { warnAboutLostRegistries } from '../../settings/lost-settings.ts'
import { exposedNodes } from '../../settings/values/exposed-ports.ts'
import { takeOver } from '../teardown/cluster-owner.ts'
import { chooseMachines } from './choose-machines.ts'
import { assertNoConflicts, forChecks } from './conflicting-resources.ts'
import { ensureEndpoints } from './ensure-endpoints.ts'
import { ensureMachines } from './ensure-machines.ts'
import { ensureNetwork } from './ensure-network.ts'
import { ensureProfiles } from './ensure-profiles.ts'
import { ensureSecurityGroups } from './ensure-security-groups.ts'
import { checkBudget } from './plan-budget.ts'
import { checkLaunches, checkQuorum, checkQuotas } from './preflight.ts'

export const ec2Lifecycle: MachineLifecycle = { provision, remove: terminate, removalObstacles }

/** Creates everything that the cluster needs in AWS. */
async function provision(context: ResolvedContext): Promise<void> {
  const chosen = await chooseMachines(context)
  const owner = await ownership(context)
  const tags = clusterTags(owner)
  await allOf([
    reportCaller({ ...context, aws: skipOutages(context.aws, ['sts']) }).catch(ignoreSkipped),
    assertNoConflicts(forChecks(context), chosen),
    checkQuotas(context, chosen),
    // The budget comes first: EC2 would refuse the same launches, in less clear words.
    checkBudget(context, chosen).then(() => checkLaunches(context, chosen, tags)),
    checkQuorum(context, chosen.existing),
  ])
  const runTags = await takeOver(context, owner)
  // Existing machines are protected first, because a launch may fail.
  const expiresAt = context.changes.expiresAt ?? owner.expiresAt
  await ensureProtection(context, allNodes(chosen.existing), expiresAt)
  const network = await ensureNetwork(context, chosen.network, tags)
  const choice = { ...chosen, network }
  const groups = await ensureSecurityGroups(context, choice, tags)
  // Machines come last: they alone cost more than cents, and AWS may refuse any of these other resources.
  const [balancer, instanceProfiles] = await runTogether(context, [
    (own) =>
      groups.balancer ? ensureBalancer(own, { network, securityGroup: groups.balancer, tags }) : undefined,
    (own) => ensureProfiles(own, choice, tags),
    // An SSM agent that starts before its role or the endpoints are ready waits for minutes.
    (own) => ensureEndpoints(own, choice, { nodesGroup: groups.nodes, tags }),
    (own) => ensureToken(own, { ...tags, ...runTags }, chosen.existing),
  ])
  const nodes = await ensureMachines(context, {
    choice,
    securityGroup: groups.nodes,
    instanceProfiles,
    balancer: balancer?.dnsName,
    tags,
    expiresAt: owner.expiresAt,
  })
  const known = new Set(idsOf(allNodes(chosen.existing)))
  const launched = allNodes(nodes).filter(({ instanceId }) => !known.has(instanceId))
  await ensureProtection(context, launched, expiresAt)
  const images = chosen.pools.map(({ imageFound }) => imageFound)
  await registerAndAwait(context, balancer ? balancer.targetGroups : [], { nodes, images })
  if (chosen.existing.servers.length) await confirmTokens(context, { ...tags, ...runTags })
  await confirmExpiry(context)
  const formerServers = nodes.servers.filter(({ instanceId }) => known.has(instanceId))
  if (balancer) await adoptBalancer(context, balancer.dnsName, formerServers)
  if (launched.length) await warnAboutLostRegistries(context, { servers: formerServers, agents: [] })
  warnAboutExtraMachines(context, nodes)
  const addresses = [
    ...network.subnets.map(({ cidr }) => cidr),
    ...(balancer ? [balancer.dnsName] : []),
    ...endpointHosts(context.spec, context.aws.region),
  ]
  await setProxy(context, allNodes(nodes), addresses)
  await setUpNodes(context, allNodes(nodes))
  // The disks of a copy have RKE2.
  if (!downloadsAtBoot(context.spec) && !context.copy)
    await startDownload(context, launched, chosen.rke2Version)
}

/** Registers the nodes with the load balancer while all machines boot. */
async function registerAndAwait(
  context: Context,
  targetGroups: readonly TargetGroup[],
  { nodes, images }: { nodes: ClusterNodes; images: readonly Image[] },
): Promise<void> {
  const exposed = exposedNodes(context.spec, nodes)
  const register = (groupContext: Context, group: TargetGroup) =>
    retryUntilVisible(groupContext, `the target group of ${group.port}`, () =>
      ensureTargets(groupContext, group, isBalanced(group) ? nodes.servers : exposed),
    )
  await runTogether(context, [
    ...targetGroups.map((group) => (stepContext: Context) => register(stepContext, group)),
    (stepContext: Context) => awaitReady(stepContext, allNodes(nodes), images),
  ])
}

function warnAboutExtraMachines(context: ResolvedContext, nodes: ClusterNodes): void {
  const { spec, log, changes } = context
  const kept = (role: 'servers' | 'agents') =>
    nodes[role].filter((node) => isStaying(node) && !(changes.appliesAll && reasonToRemove(context, node)))
      .length
  const roles = (['servers', 'agents'] as const).filter((role) => kept(role) > spec[role])
  const more = roles.map((role) => pluralize(kept(role) - spec[role], `more ${role.slice(0, -1)}`))
  if (!more.length) return
  // A number of agents doesn't say which group is to shrink.
  const byGroups = roles.includes('agents') && spec.nodeGroups.length > 0
  const sizes = roles.filter((role) => role === 'servers' || !byGroups).map((role) => [role, spec[role]])
  const up = step('cluster', Object.fromEntries(sizes))
  const groupsAdvice = byGroups ? ', and give it the same node-groups' : ''
  log.warning(
    `the cluster has ${more.join(' and ')} than requested. To remove the extra machines, run ${up}${groupsAdvice}`,
  )
}

async function terminate(context: Context, node: ClusterNode, permit: Permit): Promise<void> {
  context.log.info(`terminating ${node.name} (${node.instanceId})`, nodesAre('deleting', [node]))
  await permit.terminate([node.instanceId])
  await awaitWithinTimeout(context, {
    what: `${node.name} to terminate`,
    next: `Check whether the instance is protected from termination, then run ${thisStep()} again.`,
    probe: async () => {
      const listed = allNodes(await context.nodes()).find(({ instanceId }) => instanceId === node.instanceId)
      return listed ? { notYet: `it is ${listed.state}` } : { done: undefined }
    },
  })
}

async function removalObstacles({ aws }: Context, instances: readonly ClusterNode[]): Promise<string[]> {
  const obstacles: string[] = []
  for (const node of instances) {
    const { name, instanceId } = node
    const unlocks = isLockedByUs(node) && (await tryUnlocking(aws.ec2, instanceId)).allowed === true
    const commands = await findProtections(aws.ec2, instanceId, { unlocks })
    if (commands.length)
      obstacles.push(
        `${name} is protected from termination. To remove the protection: ${commands.join(' && ')}`,
      )
  }
  return obstacles
}
