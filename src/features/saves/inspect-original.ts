import { assertStoppable } from '../../actions/provision-nodes/switch-machines.ts'
import type { Context, ResolvedContext } from '../../context/context.ts'
import { readTokens } from '../../context/token-secret.ts'
import { names } from '../../decisions/state/names.ts'
import {
  allNodes,
  type ClusterNode,
  type ClusterNodes,
  idsOf,
  nodePrefixOf,
  subnetsInUse,
} from '../../decisions/state/nodes.ts'
import { instancesById } from '../../platform/aws/instances.ts'
import { volumesBy } from '../../platform/aws/leftovers.ts'
import { findNetwork } from '../../platform/aws/network.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { UserError } from '../../runtime/errors.ts'
import { settingsForCopies } from '../../settings/resolve/copy-settings.ts'
import { parseStored, settingsText } from '../../settings/stored/kept-settings.ts'
import {
  type Belongings,
  belongingFaults,
  rangeForCopies,
  saveWarnings,
  settingFaults,
} from './save-faults.ts'
import { findBelongings } from './save-scripts.ts'
import type { SavedLayout } from './saved-cluster.ts'

/**
 * What copies have to know of a cluster that is saved under `name`. Warns about what they will lack.
 * @throws UserError with all that can't be copied
 */
export async function inspectOriginal(
  context: ResolvedContext,
  nodes: ClusterNodes,
  name: string,
): Promise<SavedLayout> {
  const { aws, changes, log, spec } = context
  const all = allNodes(nodes)
  const refuse = (faults: readonly string[]) =>
    new UserError(`${spec.clusterName} can’t be saved:\n  ${faults.join('\n  ')}`, {
      code: 'cluster-not-savable',
      hint: 'Nothing was changed.',
    })
  const known = settingFaults(spec, nodes)
  if (known.length) throw refuse(known)
  // Both would fail only after the pods were removed.
  await readTokens(context, [names.token(spec.clusterName), names.agentToken(spec.clusterName)])
  await assertStoppable(context, all)
  const [found, { cidrs, subnets }] = await Promise.all([
    belongingsOf(context, all),
    findNetwork(aws.ec2, { ...spec, subnetIds: subnetsInUse(nodes) }, []),
  ])
  const faults = belongingFaults(found)
  const range = rangeForCopies(cidrs, subnets)
  if (!range)
    throw refuse([
      ...faults,
      'its subnets must all be in the same CIDR block of their VPC, and that block must be /24 or larger',
    ])
  if (faults.length) throw refuse(faults)
  for (const warning of saveWarnings(spec, found)) log.warning(warning)
  return {
    format: 1,
    timerWaits: true,
    rke2Version: all[0]?.rke2Version ?? '',
    nodePrefix: nodePrefixOf(spec.clusterName, nodes),
    settings: settingsText(
      settingsForCopies(parseStored(changes.after).settings, { from: name, 'vpc-cidr': range }),
    ),
    subnets: subnets.map(({ zone, cidr }) => ({ zone, cidr })),
    machines: all.map(({ role, index, group, privateIp, zone }) => ({ role, index, group, privateIp, zone })),
  }
}

async function belongingsOf({ aws, runner }: Context, nodes: readonly ClusterNode[]): Promise<Belongings> {
  const [instances, volumes, [inside]] = await Promise.all([
    instancesById(aws.ec2, idsOf(nodes)),
    volumesBy(aws.ec2, 'attachment.instance-id', idsOf(nodes)),
    runner.run(findBelongings(nodes.map(({ name }) => name)), nodes.slice(0, 1)).then(answersOf),
  ])
  if (!inside) throw new Error('the cluster has no server')
  return {
    ...inside,
    spotMachines: instances.filter(({ spot }) => spot).map(({ id, node }) => node?.name ?? id),
    ebsVolumes: [...inside.ebsVolumes, ...volumes.filter(({ outlives }) => outlives).map(({ id }) => id)],
  }
}
