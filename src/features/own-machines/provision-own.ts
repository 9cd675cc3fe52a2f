import { chooseVersion } from '../../actions/provision-nodes/choose-version.ts'
import { takeOver } from '../../actions/teardown/cluster-owner.ts'
import type { Context, ResolvedContext } from '../../context/context.ts'
import { permitExpiry } from '../../context/destroy.ts'
import { confirmTokens, ensureToken } from '../../context/ensure-token.ts'
import { reportCaller } from '../../context/open-context.ts'
import { ownership } from '../../context/ownership.ts'
import { awaitWithinTimeout } from '../../context/retry-until-visible.ts'
import { runningButOfflineAdvice } from '../../decisions/failures/machine-advice.ts'
import { allNodes, MACHINE_ROLES, type MachineRole } from '../../decisions/state/nodes.ts'
import { clusterTags, type Tags, tagKeys } from '../../decisions/state/tags.ts'
import { confirmExpiry } from '../../phases/lifetime/ensure-expiry.ts'
import type { MachineLifecycle } from '../../phases/machine-lifecycle.ts'
import { startDownload } from '../../phases/nodes/install-on.ts'
import { deleteNodesByName } from '../../phases/nodes/nodes-by-name.ts'
import { setProxy } from '../../phases/nodes/set-proxy.ts'
import { setUpNodes } from '../../phases/nodes/set-up-nodes.ts'
import { tagHybridNode } from '../../platform/aws/hybrid-nodes.ts'
import { ec2Machines } from '../../platform/machines/ec2.ts'
import { useSiteAdvice } from '../../runtime/advice.ts'
import { compact } from '../../runtime/compact.ts'
import { UserError } from '../../runtime/errors.ts'
import { nodesAre } from '../../runtime/events.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { checkMachines, findUnsuitable } from './check-machines.ts'
import { ensureHybridRoles } from './ensure-hybrid-roles.ts'
import { joinTailnet } from './join-tailnet.ts'
import type { CheckedMachine } from './machine-facts.ts'
import { routeTailnet } from './mesh-routes.ts'
import { pairTags, preparePair } from './prepare-pair.ts'
import {
  assertEnoughStay,
  awaitedMachines,
  chooseMachines,
  invitationAdvice,
  type RegisteredMachine,
  registeredMachines,
  wantedMachines,
} from './registered-machines.ts'
import { planRestore, restoreMachines, restoreOne } from './restore-machines.ts'
import { deregisterReplaced, hasReturningServer } from './returning-machines.ts'

export const ownLifecycle: MachineLifecycle = {
  provision,
  handBack: restoreMachines,
  planHandBack: planRestore,
  async remove(context, node, permit, readyServer) {
    // The Node goes first: once the machine is deregistered, a later run could not find it.
    await deleteNodesByName(context, [node.name], readyServer)
    await restoreOne(context, node, permit)
  },
  removalFault: ({ name, state }) =>
    state === 'running'
      ? undefined
      : `${name} is offline, so what the cluster installed could not be removed from it`,
  findUnsuitable,
  awaitedMachines,
  assertEnoughStay,
  hasReturningServer,
  assertPlannable() {
    throw new UserError('machines: own: plan does not support your own machines yet', {
      code: 'plan-unsupported',
      hint: 'In AWS they need only roles and parameters, and AWS charges for each script that runs on them. provision-nodes checks the machines before it installs anything.',
    })
  },
}

/**
 * Waits until enough of the user's own machines have joined, checks them, and adds them to the cluster by tags. Installs nothing until
 * all checks pass, so that the user can fix problems first.
 * @throws UserError with the problems of all machines
 */
async function provision(context: ResolvedContext): Promise<void> {
  const { aws, spec, log } = context
  // A new cluster has no nodes yet that would tell.
  useSiteAdvice(spec.mesh === 'none' ? 'own' : 'edge')
  const [instances, existing] = await Promise.all([
    ec2Machines.find(aws, spec.clusterName),
    context.nodes(),
    reportCaller(context),
  ])
  if (instances.length)
    throw new UserError(`machines: own: ${spec.clusterName} has EC2 instances`, {
      code: 'cluster-on-ec2',
      hint: 'Choose another cluster-name.',
    })
  const chosenVersion = await chooseVersion(context, existing)
  await confirmExpiry(context)
  const owner = await ownership(context)
  const ofRun = await takeOver(context, owner)
  const machines = await awaitRegistered(context)
  const site = await checkMachines(context, machines, chosenVersion)
  const { machines: checked, rke2Version } = site
  await deregisterReplaced(context, checked)
  const tags = clusterTags(owner)
  await ensureHybridRoles(context, { tags, hasMachines: true })
  await ensureToken(context, { ...tags, ...ofRun }, existing)
  if (existing.servers.length) await confirmTokens(context, { ...tags, ...ofRun })
  await setProxy(
    context,
    checked.map(({ id, facts }) => ({ instanceId: id, name: facts.hostname })),
    compact([spec.balancerAddress, ...checked.map(({ facts }) => facts.address)]),
  )
  const members = await joinTailnet(context, checked)
  const nodeTags = nodeTagsOf(
    members.map(({ machine }) => machine),
    machines,
  )
  // A machine registers with the expiry that the cluster had at its invitation.
  const { expiresAt } = await ownership(context)
  for (const { machine, tags: ofMesh } of members) {
    const { id, role } = machine
    await tagHybridNode(aws.ssm, id, {
      ...nodeTags.get(id),
      ...ofMesh,
      ...permitExpiry({ from: expiresAt, to: expiresAt }).tags,
      [tagKeys.ttlChecked]: 'true',
      ...(role === 'balancer' && site.pair ? pairTags(context, site.pair) : {}),
      [tagKeys.rke2Version]: rke2Version,
      [tagKeys.servers]: String(spec.servers),
      [tagKeys.agents]: String(spec.agents),
    })
  }
  await routeTailnet(context)
  await preparePair(context, site)
  const nodes = allNodes(await context.nodes())
  await setUpNodes(context, nodes)
  await startDownload(context, nodes, rke2Version)
  log.info(
    `${nodes.map(({ name, privateIp }) => `${name} (${privateIp})`).join(', ')}: ready for RKE2 ${rke2Version}`,
    nodesAre('online', nodes),
  )
}

async function awaitRegistered(context: Context): Promise<RegisteredMachine[]> {
  const { spec } = context
  const wanted = wantedMachines(spec)
  return awaitWithinTimeout(context, {
    what: `${MACHINE_ROLES.flatMap((role) => missingOf(role, wanted[role])).join(', ')} to join`,
    next: `${invitationAdvice(spec)} If a machine has joined but is missing here, start it. ${runningButOfflineAdvice()} Copies of one registered disk count as one machine.`,
    probe: async () => {
      const all = await registeredMachines(context)
      const machines = chooseMachines(all, spec)
      const lacking = MACHINE_ROLES.flatMap((role) =>
        missingOf(role, wanted[role] - machines.filter((machine) => machine.role === role).length),
      )
      const missing = [
        ...lacking,
        ...all.filter((machine) => !machine.online).map(({ hostname }) => `${hostname} is offline`),
      ]
      return lacking.length ? { notYet: missing.join(', ') } : { done: machines }
    },
  })
}

const missingOf = (role: MachineRole, count: number) => (count > 0 ? [pluralize(count, role)] : [])

/** Tags, by machine id, that add registered machines to the cluster. A machine keeps its index. */
function nodeTagsOf(
  checked: readonly CheckedMachine[],
  machines: readonly RegisteredMachine[],
): Map<string, Tags> {
  const tagsOf = (id: string) => machines.find((machine) => machine.id === id)?.tags ?? {}
  const used = { server: new Set<string>(), agent: new Set<string>(), balancer: new Set<string>() }
  for (const { id, role } of checked) {
    const index = tagsOf(id)[tagKeys.index]
    if (index) used[role].add(index)
  }
  const nextIndex = (role: MachineRole) => {
    let index = 1
    while (used[role].has(String(index))) index++
    used[role].add(String(index))
    return String(index)
  }
  const inOrder = checked.toSorted((a, b) => a.facts.hostname.localeCompare(b.facts.hostname))
  return new Map(
    inOrder.map(({ id, role, facts }) => [
      id,
      {
        [tagKeys.index]: tagsOf(id)[tagKeys.index] ?? nextIndex(role),
        [tagKeys.hostname]: facts.hostname,
        [tagKeys.address]: facts.address,
      },
    ]),
  )
}
