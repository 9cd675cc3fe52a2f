import { allNodes, type ClusterNodes, isOwnMachine } from '../../decisions/state/nodes.ts'
import { userTags } from '../../decisions/state/user-tags.ts'
import { distinct } from '../../runtime/distinct.ts'
import { type ClusterSpec, specOf } from '../table/spec.ts'
import { readApplied } from './applied-record.ts'
import { settingOfList } from './former-items.ts'
import { knownOf, parseStored, UNKNOWN } from './kept-settings.ts'
import { findOutdatedMachines, lackedSettings } from './outdated-machines.ts'

/** Whether an instance lacks one of the user's tags. */
export const lacksTags = ({ tags }: Pick<ClusterSpec, 'tags'>, nodes: ClusterNodes): boolean =>
  allNodes(nodes).some(
    (node) =>
      !isOwnMachine(node) &&
      Object.entries(userTags(tags)).some(([key, value]) => node.userTags?.[key] !== value),
  )

/** The names of the stored settings that the cluster doesn't have yet. Zones are left to their check. */
export function findPendingSettings(settingsText: string, nodes: ClusterNodes): string[] {
  const { settings, pending } = parseStored(settingsText)
  const known = knownOf(settings)
  const spec = specOf(known)
  const isKnown = (role: 'servers' | 'agents') =>
    role === 'servers'
      ? role in known
      : settings['node-groups'] !== UNKNOWN && (role in known || spec.nodeGroups.length > 0)
  const hasTooMany = (role: 'servers' | 'agents') =>
    isKnown(role) && nodes[role].filter((node) => !isOwnMachine(node)).length > spec[role]
  const { former = {} } = readApplied(settingsText)
  return distinct([
    ...Object.keys(pending.at(-1) ?? {}),
    ...lackedSettings(findOutdatedMachines(settingsText, nodes)),
    ...(lacksTags(spec, nodes) ? ['tags'] : []),
    ...Object.keys(former).map(settingOfList),
    ...(['servers', 'agents'] as const).filter(hasTooMany),
  ])
}
