import { allNodes, type ClusterNode, type ClusterNodes, isOwnMachine } from '../../decisions/state/nodes.ts'
import { userTags } from '../../decisions/state/user-tags.ts'
import { distinct } from '../../runtime/distinct.ts'
import { type ClusterSpec, specOf } from '../table/spec.ts'
import { findGroup, readApplied, shortId } from './applied-record.ts'
import { knownOf, parseStored, UNKNOWN } from './kept-settings.ts'

/** For each setting that EC2 shows, whether an instance lacks it. */
const IS_LACKING: Readonly<Record<string, (node: ClusterNode, spec: ClusterSpec) => boolean>> = {
  'server-instance-type': ({ role, instanceType }, spec) =>
    role === 'server' && !spec.serverInstanceType.includes(instanceType),
  'agent-instance-type': (node, spec) =>
    findGroup(spec, node)?.instanceTypes.includes(node.instanceType) === false,
  'subnet-ids': ({ subnetId }, { subnetIds }) =>
    subnetId !== undefined && subnetIds.length > 0 && !subnetIds.includes(subnetId),
  'security-group-ids': ({ securityGroups }, spec) =>
    spec.securityGroupIds.some((id) => securityGroups?.includes(id) === false),
  tags: (node, spec) =>
    Object.entries(userTags(spec.tags)).some(([key, value]) => node.userTags?.[key] !== value),
}

/**
 * The names of the stored settings that wait for a restart of RKE2, for new machines, or for `scale`.
 * Labels, taints and zones are left to the checks.
 */
export function findPendingSettings(settingsText: string, nodes: ClusterNodes): string[] {
  const { settings, pending } = parseStored(settingsText)
  const known = knownOf(settings)
  const spec = specOf(known)
  const ids = allNodes(nodes).map(shortId)
  const instances = allNodes(nodes).filter(
    (node) => !isOwnMachine(node) && (node.role === 'server' || settings['node-groups'] !== UNKNOWN),
  )
  const { outdated = [] } = readApplied(settingsText)
  const hasTooMany = (role: 'servers' | 'agents') =>
    (role in known || (role === 'agents' && spec.nodeGroups.length > 0)) &&
    nodes[role].filter((node) => instances.includes(node)).length > spec[role]
  return distinct([
    ...Object.keys(pending.at(-1) ?? {}),
    ...outdated
      .filter(({ machines }) => machines.some((id) => ids.includes(id)))
      .map(({ setting }) => setting),
    ...Object.entries(IS_LACKING)
      .filter(([name, isLacking]) => name in known && instances.some((node) => isLacking(node, spec)))
      .map(([name]) => name),
    ...(['servers', 'agents'] as const).filter(hasTooMany),
  ])
}
