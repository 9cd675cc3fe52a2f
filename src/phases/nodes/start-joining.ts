import type { Context, ResolvedContext } from '../../context/context.ts'
import { awaitWithinTimeout } from '../../context/retry-until-visible.ts'
import { agentConfig, configText } from '../../decisions/node-config/rke2-config.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { answersOf, nodeAnswersOf } from '../../platform/nodes/node-failure.ts'
import { BATCH, type Outcome, type Script } from '../../platform/nodes/node-runner.ts'
import { runForEach } from '../../platform/nodes/run-together.ts'
import { joinAgent, joinServer, serverCaHash } from '../../platform/nodes/scripts.ts'
import { batches } from '../../runtime/batches.ts'
import { UserError } from '../../runtime/errors.ts'
import { nodesAre } from '../../runtime/events.ts'
import { listNodes } from '../../runtime/name-ranges.ts'
import { thisStep } from '../../runtime/next-step.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { type AgentGroup, agentGroups, DEFAULT_GROUP } from '../../settings/values/agent-groups.ts'
import { secretParameters, serverConfigText } from './install-on.ts'
import { secondsToProbe } from './probe-pace.ts'

/** How nodes join a cluster. */
export interface JoinTarget {
  /** The address of a server, or of the load balancer. */
  readonly through: string
  /** The hash by which nodes recognize the cluster's CA. */
  readonly caHash: string
}

/** The hash of the cluster's CA, which a first server creates within seconds of its start. */
export function awaitCaHash(context: Context, server: ClusterNode): Promise<string> {
  return awaitWithinTimeout(context, {
    what: `the cluster’s CA on ${server.name}`,
    next: `Read journalctl -u rke2-server on ${server.name}.`,
    probe: async (secondsLeft, { runner }) => {
      const script = serverCaHash({ withinSeconds: secondsToProbe(secondsLeft) })
      const [answer] = answersOf(await runner.run(script, [server]))
      return answer?.hash ? { done: answer.hash } : { notYet: 'RKE2 has not created it yet' }
    },
  })
}

/** Runs a script that starts RKE2 on servers. That is a wait too: a former start, which may take minutes, must end first. */
export function runStartScript<Answer>(
  context: Context,
  script: Script<Answer>,
  servers: readonly ClusterNode[],
): Promise<Outcome<Answer>[]> {
  return awaitWithinTimeout(context, {
    what: `the start of RKE2 on ${listNodes(servers)}`,
    next: `A former start may still be under way: read journalctl -u rke2-server there. Then run ${thisStep()} again, with a longer timeout.`,
    probe: async (_, { runner }) => ({ done: await runner.run(script, servers) }),
  })
}

/** Starts servers on which RKE2 is installed. They join by themselves. */
export async function startServers(
  context: ResolvedContext,
  servers: readonly ClusterNode[],
  { through, caHash }: JoinTarget,
): Promise<void> {
  const script = joinServer({
    nodes: servers,
    config: await serverConfigText(context, servers[0]?.rke2Version ?? ''),
    ...(await secretParameters(context, 'server')),
    through,
    caHash,
  })
  reportStarted(context, await runStartScript(context, script, servers), through)
}

/** Starts agents on which RKE2 is installed. They join by themselves, and wait for a server as long as it takes. */
export async function startAgents(
  context: ResolvedContext,
  agents: readonly ClusterNode[],
  { through, caHash }: JoinTarget,
): Promise<void> {
  const { spec } = context
  const secrets = await secretParameters(context, 'agent')
  // The command contains the names and addresses of its nodes: 50 of them fit.
  const commands = byGroup(spec, agents).flatMap(({ group, members }) =>
    batches(members, BATCH).map((nodes) => ({ group, nodes })),
  )
  const outcomes = await runForEach(context, commands, ({ runner }, { group, nodes }) => {
    const config = configText(agentConfig(group, spec))
    return runner.run(joinAgent({ nodes, config, ...secrets, through, caHash }), nodes)
  })
  reportStarted(context, outcomes.flat(), through)
}

/** Logs the nodes that this call started, but not those that were already starting. */
function reportStarted(
  { log }: Context,
  outcomes: readonly Outcome<{ started: boolean }>[],
  through: string,
): void {
  const started = nodeAnswersOf(outcomes)
    .filter(({ answer }) => answer.started)
    .map(({ node }) => node)
  if (started.length)
    log.info(
      `${listNodes(started)} ${started.length === 1 ? 'joins' : 'join'} through ${through}:9345`,
      nodesAre('joining', started),
    )
}

const groupOf = ({ group }: ClusterNode) => group ?? DEFAULT_GROUP

/** The tags of agents name their group, and the settings define it. @throws UserError for a group that isn't defined */
export function assertGroupsDefined(spec: ClusterSpec, agents: readonly ClusterNode[]): void {
  const groups = agentGroups(spec)
  const unknown = agents.find((agent) => !groups.some(({ name }) => name === groupOf(agent)))
  if (unknown) {
    const message = `${unknown.name} belongs to the group ${groupOf(unknown)}, which is not in node-groups`
    throw new UserError(message, {
      code: 'group-undefined',
      hint: 'Use the same node-groups (or config) as when the machines were created.',
    })
  }
}

/** @throws as `assertGroupsDefined` */
function byGroup(
  spec: ClusterSpec,
  agents: readonly ClusterNode[],
): { group: AgentGroup; members: ClusterNode[] }[] {
  assertGroupsDefined(spec, agents)
  return agentGroups(spec)
    .map((group) => ({ group, members: agents.filter((agent) => groupOf(agent) === group.name) }))
    .filter(({ members }) => members.length)
}
