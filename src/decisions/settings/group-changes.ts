import { agentsIn } from './agent-groups.ts'
import type { KnownSettings } from './kept-settings.ts'
import type { InputError, Settings } from './settings.ts'

const groupsIn = ({ 'node-groups': groups }: KnownSettings) =>
  Array.isArray(groups) ? (groups as Settings['node-groups']) : []

/** Refuses `agents` for a cluster with node groups: a number alone does not say which group it is for. */
export function groupFaults(chosen: KnownSettings, settings: KnownSettings): InputError[] {
  const groups = groupsIn(settings)
  if (
    !groups.length ||
    'node-groups' in chosen ||
    [undefined, agentsIn(groups)].includes(chosen['agents'] as number)
  )
    return []
  const counts = groups.map(({ name, count }) => `${name}: ${count}`).join(', ')
  const message = `the cluster has node groups (${counts}). Set node-groups with different counts, or to [] to replace the groups`
  return [{ input: 'agents', message }]
}

/** With node groups, their counts give the number of agents. A number that the user gives now stays, so that `groupFaults` can check it. */
export function withoutStaleAgents(
  { agents, ...others }: KnownSettings,
  chosen: KnownSettings,
): KnownSettings {
  const isStale = groupsIn(others).length > 0 && !('agents' in chosen)
  return agents === undefined || isStale ? others : { ...others, agents }
}
