import { allNodes, type ClusterNode, type ClusterNodes, isOwnMachine } from '../../decisions/state/nodes.ts'
import { distinct } from '../../runtime/distinct.ts'
import { type ClusterSpec, specOf } from '../table/spec.ts'
import { type AppliedRecord, findGroup, readApplied, shortId } from './applied-record.ts'
import { knownOf, parseStored, UNKNOWN } from './kept-settings.ts'

type IsLacking = (node: ClusterNode, spec: ClusterSpec, record: AppliedRecord) => boolean

/** For each setting that only a new machine can have and that EC2 shows, whether an instance lacks it. */
const IS_LACKING: Readonly<Record<string, IsLacking>> = {
  'server-instance-type': ({ role, instanceType }, spec) =>
    role === 'server' && !spec.serverInstanceType.includes(instanceType),
  'agent-instance-type': (node, spec) =>
    findGroup(spec, node)?.instanceTypes.includes(node.instanceType) === false,
  'subnet-ids': ({ subnetId }, { subnetIds }) =>
    subnetId !== undefined && subnetIds.length > 0 && !subnetIds.includes(subnetId),
  'security-group-ids': ({ securityGroups }, { securityGroupIds: wanted }, { former }) =>
    [...wanted, ...(former?.['security-group-ids'] ?? [])].some(
      (id) => securityGroups?.includes(id) === !wanted.includes(id),
    ),
}

/** By instance id, the names of the settings that a machine doesn't have. Machines that have all are left out. */
export type OutdatedMachines = ReadonlyMap<string, readonly string[]>

/** The machines that lack a stored setting, which they get only when they are launched or when RKE2 first starts. */
export function findOutdatedMachines(settingsText: string, nodes: ClusterNodes): OutdatedMachines {
  const { settings } = parseStored(settingsText)
  const known = knownOf(settings)
  const spec = specOf(known)
  const record = readApplied(settingsText)
  const recorded = (record.outdated ?? []).map(({ setting, machines }) => ({
    setting,
    ids: new Set(machines),
  }))
  const shown = Object.entries(IS_LACKING).filter(([name]) => name in known)
  const isShown = (node: ClusterNode) =>
    !isOwnMachine(node) && (node.role === 'server' || settings['node-groups'] !== UNKNOWN)
  const lackedBy = (node: ClusterNode) =>
    distinct([
      ...recorded.filter(({ ids }) => ids.has(shortId(node))).map(({ setting }) => setting),
      ...shown
        .filter(([, isLacking]) => isShown(node) && isLacking(node, spec, record))
        .map(([name]) => name),
    ])
  const all = allNodes(nodes).map((node) => [node.instanceId, lackedBy(node)] as const)
  return new Map(all.filter(([, names]) => names.length))
}

export const lackedSettings = (outdated: OutdatedMachines): string[] =>
  distinct([...outdated.values()].flat())

/** Stands for the hash of an image that a newer one of the same name has superseded. */
const SUPERSEDED = 'superseded'

/** Returns the record with an order to replace these machines, because their image is out of date. */
export function withOutdatedImages(record: AppliedRecord, nodes: readonly ClusterNode[]): AppliedRecord {
  const { outdated = [], ordered = [] } = record
  return {
    outdated: [...outdated, { setting: 'image', has: SUPERSEDED, machines: nodes.map(shortId) }],
    ordered: distinct([...ordered, 'image']),
  }
}
