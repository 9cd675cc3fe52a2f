import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { groupBy } from '../../runtime/group-by.ts'
import type { KnownSettings } from '../stored/kept-settings.ts'
import type { InputError, Settings } from '../table/settings.ts'
import { agentsIn, DEFAULT_GROUP } from '../values/agent-groups.ts'

const groupsIn = ({ 'node-groups': groups }: KnownSettings) =>
  Array.isArray(groups) ? (groups as Settings['node-groups']) : []

/** Refuses `agents` for a cluster with node groups: a number alone does not say which group it is for. */
export function groupFaults(chosen: KnownSettings, settings: KnownSettings): InputError[] {
  const groups = groupsIn(settings)
  if (!groups.length || [undefined, agentsIn(groups)].includes(chosen['agents'] as number)) return []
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

/** Refuses `agents` beside `node-groups`, even if it equals their total: it may be meant as agents in addition to them. */
export function agentsBesideGroups(given: KnownSettings): InputError[] {
  const { agents } = given
  if (agents === undefined || !groupsIn(given).length) return []
  const message = `can’t be combined with node-groups, which lists all agents. Remove it, or add {name: ${DEFAULT_GROUP}, count: ${agents}} to node-groups`
  return [{ input: 'agents', message }]
}

/** The groups of these agents for which a run gives no count. `agents: 0` is a count for every group. */
export function omittedGroups(chosen: KnownSettings, agents: readonly ClusterNode[]): OmittedGroup[] {
  if (chosen['agents'] === 0) return []
  const counted = [
    ...groupsIn(chosen).map(({ name }) => name),
    ...('agents' in chosen ? [DEFAULT_GROUP] : []),
  ]
  const staying = agents.filter(({ role, leaving }) => role === 'agent' && !leaving)
  return [...groupBy(staying, ({ group = DEFAULT_GROUP }) => group)]
    .filter(([name]) => !counted.includes(name))
    .map(([name, members]) => ({ name, members }))
}

export interface OmittedGroup {
  readonly name: string
  readonly members: readonly ClusterNode[]
}

/** How to keep a group, or to remove it on purpose. */
export const describeGroupChoice = ({ name, members }: OmittedGroup): string =>
  `Add {name: ${name}, count: ${members.length}} to node-groups to keep the group, or count: 0 to remove it.`
