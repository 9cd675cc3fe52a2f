import type { OpenedContext } from '../context/context.ts'
import { askNodes } from '../context/running-versions.ts'
import type { ClusterNodes, Role } from '../decisions/state/nodes.ts'
import { currentCloud } from '../platform/aws/cloud.ts'
import { readSettings } from '../platform/aws/settings.ts'
import { awaitAgent, awaitServer } from '../platform/nodes/scripts.ts'
import { compact } from '../runtime/compact.ts'
import { UserError } from '../runtime/errors.ts'
import { type Given, NOT_GIVEN } from '../runtime/inputs.ts'
import { step } from '../runtime/next-step.ts'
import { pluralize } from '../runtime/pluralize.ts'
import { isSame, type KnownSettings, keptNames, parseSettings } from '../settings/stored/kept-settings.ts'
import { isUsedBy, stepOf } from '../settings/table/chain-steps.ts'
import { defaults } from '../settings/table/spec.ts'

/** How many machines of a role say that RKE2 has never been started on them. Those that don't answer don't count. */
async function countUnstarted(context: OpenedContext, nodes: ClusterNodes, role: Role): Promise<number> {
  const noWait = { withinSeconds: 0 }
  if (role === 'server') {
    const servers = await askNodes(context, nodes.servers, awaitServer(noWait))
    return servers.filter(({ unit, data }) => unit === 'inactive' && !data).length
  }
  const agents = await askNodes(context, nodes.agents, awaitAgent(noWait))
  return agents.filter(({ unit, joined }) => unit === 'inactive' && !joined).length
}

const STEP_OF = { server: 'bootstrap-first-server', agent: 'join-agents' } as const

/**
 * Returns those of `settings` that this step may replace. It leaves out settings that the local cloud
 * refuses, and settings that would undo an input of provision-nodes: a `config` that all steps share still
 * has the value which that input has overridden.
 */
export async function keepReplaceable(
  { aws, spec }: OpenedContext,
  settings: readonly string[],
  { given, chosen }: { given: Given; chosen: KnownSettings },
): Promise<string[]> {
  if (!settings.length) return []
  const refused = currentCloud().findRefusedSettings?.(chosen) ?? []
  const stored = parseSettings((await readSettings(aws.ssm, spec.clusterName)) ?? '{}')
  const mayUndo = (name: string) =>
    isUsedBy(name, 'provision-nodes') && given[name] === NOT_GIVEN && !isSame(stored[name], defaults()[name])
  return settings.filter((name) => !mayUndo(name) && !refused.some(({ input }) => input === name))
}

/**
 * Returns those of `settings` that are not in use yet, because no node of the role that they configure has
 * started RKE2. A new value for them does not count as a change to the cluster.
 */
export async function findUnused(context: OpenedContext, settings: readonly string[]): Promise<string[]> {
  const unused: string[] = []
  for (const role of ['server', 'agent'] as const) {
    const ofRole = settings.filter((name) => stepOf(name) === STEP_OF[role] && keptNames.includes(name))
    if (!ofRole.length) continue
    const nodes = await context.nodes()
    if ((await countUnstarted(context, nodes, role)) === nodes[`${role}s`].length) unused.push(...ofRole)
  }
  return unused
}

/** @throws UserError with the steps that must run first, as Cilium's rollout waits for every machine */
export async function assertJoined(context: OpenedContext): Promise<void> {
  const nodes = await context.nodes()
  const [servers, agents] = await Promise.all([
    countUnstarted(context, nodes, 'server'),
    countUnstarted(context, nodes, 'agent'),
  ])
  if (!servers && !agents) return
  const needsBootstrap = servers === nodes.servers.length
  const serversToJoin = needsBootstrap ? servers - 1 : servers
  const missing = compact([
    needsBootstrap && STEP_OF.server,
    serversToJoin > 0 && 'join-servers',
    agents && STEP_OF.agent,
  ])
  throw new UserError(
    `Cilium can’t roll out, because RKE2 has not been started on ${pluralize(servers + agents, 'machine')}`,
    {
      code: needsBootstrap ? 'no-ready-server' : 'nodes-not-joined',
      hint: `Run ${step(missing)} first.`,
    },
  )
}
