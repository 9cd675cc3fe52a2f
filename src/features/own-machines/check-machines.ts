import type { ResolvedContext } from '../../context/context.ts'
import { allNodes, MACHINE_ROLES, type MachineRole } from '../../decisions/state/nodes.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { markAdvice } from '../../migrations/unmarked-rke2.ts'
import { nodeAnswersOf } from '../../platform/nodes/node-failure.ts'
import type { Outcome } from '../../platform/nodes/node-runner.ts'
import { throwAll, UserError } from '../../runtime/errors.ts'
import type { MachineFacts, Site } from './machine-facts.ts'
import { machineFaults, machineWarnings, smallMachinesRefused } from './machine-faults.ts'
import { checkMachine } from './machine-scripts.ts'
import { addedPorts, neededPorts } from './needed-ports.ts'
import { keepNodeIdentity } from './node-checks.ts'
import { chooseRouterId } from './pair-checks.ts'
import { storedPair } from './prepare-pair.ts'
import { clusterRanges } from './range-checks.ts'
import { chooseMachines, type RegisteredMachine, registeredMachines } from './registered-machines.ts'

/**
 * Checks machines before anything is installed on them, and logs warnings.
 * @throws UserError with the problems of all machines, or if one does not answer
 */
export async function checkMachines(
  context: ResolvedContext,
  machines: readonly RegisteredMachine[],
  chosenVersion: string,
): Promise<Site> {
  const inspected = await inspectSite(context, machines, chosenVersion, nodeAnswersOf)
  // The version is in the tags of the nodes, unless all of them have registered again.
  const installed = inspected.machines.find(({ role, facts }) => role === 'server' && facts.node)?.facts.node
    ?.version
  const hasNodes = allNodes(await context.nodes()).length > 0
  const site = { ...inspected, rke2Version: (!hasNodes && installed) || chosenVersion }
  throwAll(refusalOf(site, machines, 'Nothing was installed.'))
  for (const warning of machineWarnings(site)) context.log.warning(warning)
  return site
}

/** The same check, for the plan of an operation on a running cluster. It leaves out machines that have yet to join, or don't answer. */
export async function findUnsuitable(context: ResolvedContext, rke2Version?: string): Promise<UserError[]> {
  const version = rke2Version ?? allNodes(await context.nodes()).find((node) => node.rke2Version)?.rke2Version
  if (!version) return []
  const machines = chooseMachines(await registeredMachines(context), context.spec)
  const site = await inspectSite(context, machines, version, (outcomes) => outcomes.filter((one) => one.ok))
  return refusalOf(site, machines, 'Nothing was changed.')
}

type Answer = { readonly node: Outcome<MachineFacts>['node']; readonly answer: MachineFacts }

/** @param answersIn decides what becomes of a machine without an answer */
async function inspectSite(
  { runner, spec, changes }: ResolvedContext,
  machines: readonly RegisteredMachine[],
  rke2Version: string,
  answersIn: (outcomes: readonly Outcome<MachineFacts>[]) => Answer[],
): Promise<Site> {
  const stored = storedPair(machines)
  const floating = stored?.address ?? spec.balancerAddress
  const inspect = async (role: MachineRole) => {
    const ofRole = machines.filter((machine) => machine.role === role)
    if (!ofRole.length) return []
    const script = checkMachine(role, {
      network: spec.machineNetwork,
      knownAddresses: ofRole.flatMap(({ tags }) => tags[tagKeys.address] || []),
      ranges: clusterRanges(spec).map(({ range }) => range),
      ports: neededPorts(role, { spec, rke2Version }),
      newPorts: addedPorts(role, { spec, rke2Version }, changes.formers),
      floating,
    })
    const nodes = ofRole.map(({ id, hostname }) => ({ instanceId: id, name: hostname }))
    return answersIn(await runner.run(script, nodes)).map(({ node, answer }) => ({
      id: node.instanceId,
      role,
      facts: keepNodeIdentity(answer, spec.mesh),
    }))
  }
  const checked = (await Promise.all(MACHINE_ROLES.map(inspect))).flat()
  const pair =
    spec.balancer === 'nginx'
      ? (stored ?? { address: floating, routerId: chooseRouterId(floating, checked) })
      : undefined
  return { machines: checked, spec, rke2Version, pair }
}

function refusalOf(site: Site, machines: readonly RegisteredMachine[], outcome: string): UserError[] {
  const faults = machineFaults(site)
  if (!faults.length) return []
  const forSmall = smallMachinesRefused(site).length
    ? ' To use small machines anyway, set small-machines: warn.'
    : ''
  const hint = `${outcome}${forSmall}${markAdvice(site.machines, machines)}`
  return [new UserError(faults.join('\n'), { code: 'machines-unsuitable', hint })]
}
