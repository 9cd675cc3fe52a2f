import { allNodes, type ClusterNode, type ClusterNodes } from '../../decisions/state/nodes.ts'
import { distinct } from '../../runtime/distinct.ts'
import type { ClusterSpec } from '../table/spec.ts'
import { agentGroups, DEFAULT_GROUP } from '../values/agent-groups.ts'
import type { AppliedRecord } from './applied-record.ts'
import { isSame } from './kept-settings.ts'

// Once a new list of tags, labels or taints is stored, only this record knows which items we have to take away, and which are the user's own.

export type FormerItems = NonNullable<AppliedRecord['former']>

/** The name of the list with a node's labels or taints: `server-labels`, or `agent-taints of gpu`. */
export const listOfNode = (
  { role, group = DEFAULT_GROUP }: Pick<ClusterNode, 'role' | 'group'>,
  kind: 'labels' | 'taints',
): string => (role === 'server' ? `server-${kind}` : `agent-${kind} of ${group}`)

export const settingOfList = (list: string): string => list.replace(/ of .*/, '')

/** The items of each list, by its name. */
export function listsOf(spec: ClusterSpec): Record<string, readonly string[]> {
  const ofGroups = agentGroups(spec).flatMap((group) =>
    (['labels', 'taints'] as const).map((kind) => [
      listOfNode({ role: 'agent', group: group.name }, kind),
      group[kind],
    ]),
  )
  return {
    tags: spec.tags,
    'security-group-ids': spec.securityGroupIds,
    'server-labels': spec.serverLabels,
    'server-taints': spec.serverTaints,
    ...Object.fromEntries(ofGroups),
  }
}

/** The record after a change of settings. @param changed the names of the settings that change */
export function findFormerItems(
  earlier: FormerItems,
  nodes: ClusterNodes,
  { from, to, changed }: { from: ClusterSpec; to: ClusterSpec; changed: readonly string[] },
): FormerItems {
  const [before, after] = [listsOf(from), listsOf(to)]
  const isChanged = (list: string) =>
    (changed.includes(settingOfList(list)) ||
      (list.startsWith('agent-') && changed.includes('node-groups'))) &&
    !isSame(before[list], after[list])
  const all = Object.keys(after).flatMap((list) =>
    list in earlier || isChanged(list)
      ? [
          [
            list,
            distinct([...(earlier[list] ?? []), ...(isChanged(list) ? (before[list] ?? []) : [])]),
          ] as const,
        ]
      : [],
  )
  return stillNeeded(Object.fromEntries(all), to, nodes)
}

/** Leaves out the lists of pools without machines, and the security groups once no machine has a removed one. */
export function stillNeeded(former: FormerItems, spec: ClusterSpec, nodes: ClusterNodes): FormerItems {
  const machines = allNodes(nodes)
  const inUse = new Set(machines.flatMap((node) => [listOfNode(node, 'labels'), listOfNode(node, 'taints')]))
  const isAttached = (id: string) =>
    !spec.securityGroupIds.includes(id) && machines.some(({ securityGroups }) => securityGroups?.includes(id))
  return Object.fromEntries(
    Object.entries(former).filter(([list, items]) =>
      list === 'security-group-ids' ? items.some(isAttached) : list === 'tags' || inUse.has(list),
    ),
  )
}
