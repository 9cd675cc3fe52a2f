import type { Context, ResolvedContext } from '../../context/context.ts'
import { awaitWithinTimeout } from '../../context/retry-until-visible.ts'
import { BACK_OFF_SECONDS, watchLasting } from '../../decisions/failures/back-off.ts'
import { watchCrashes } from '../../decisions/failures/crash-loop.ts'
import { type ClusterNode, nodeNamesOf } from '../../decisions/state/nodes.ts'
import { awaitRegistered } from '../../phases/nodes/await-agents.ts'
import { awaitJoined, isDown, isUp, probeServers } from '../../phases/nodes/await-nodes.ts'
import { runOnServer } from '../../phases/nodes/nodes-by-name.ts'
import { throwIfAwsTrouble } from '../../platform/aws/aws-trouble.ts'
import { startAdvice } from '../../platform/machines/start-advice.ts'
import { answersOf, crashFailure } from '../../platform/nodes/node-failure.ts'
import { redactSecrets } from '../../platform/nodes/redact-secrets.ts'
import { runningNodes } from '../../platform/nodes/running-nodes.ts'
import { allOf } from '../../runtime/all-of.ts'
import { steadyNow } from '../../runtime/clock.ts'
import { UserError } from '../../runtime/errors.ts'
import { formatNames, listNames } from '../../runtime/name-ranges.ts'
import { step, thisStep } from '../../runtime/next-step.ts'
import type { RunningNode } from './upgrade-plan.ts'
import { awaitRestarted, awaitSettled, type Settled } from './upgrade-scripts.ts'

const pullFailure = ({ pod, image, why }: Settled['unpulled'][number]) =>
  new UserError(
    redactSecrets(`${pod} has failed to pull ${image} for ${BACK_OFF_SECONDS / 60} minutes: ${why}`),
    {
      code: 'image-not-pulled',
      concerns: ['containerd'],
      hint: `Check that the node reaches the image’s registry, or a mirror that has it. Then run ${thisStep()} again.`,
    },
  )

/** Options for `runOnServer`, for a wait that ends when a failure repeats unchanged, and at the latest after `timeout`. */
function waitOf({ spec, clock }: Context, what: string, readyServer: ClusterNode) {
  const findCertain = watchCrashes()
  const findLasting = watchLasting()
  return {
    what,
    readyServer,
    assertMayFinish({ crashes, unpulled }: Settled) {
      const [crash] = findCertain(crashes)
      if (crash) throw crashFailure(crash)
      const lasting = findLasting(
        unpulled.map(({ pod }) => pod),
        steadyNow(clock),
      )
      const pull = unpulled.find(({ pod }) => lasting.includes(pod))
      if (pull) throw pullFailure(pull)
    },
    timeoutError: (missing: string) =>
      new UserError(`after ${spec.timeout} s: ${missing}`, {
        code: 'timeout',
        hint: `For the logs of all nodes, run ${step('node-logs')}.`,
      }),
  }
}

/**
 * Waits until one restarted server, or some agents, run the version and are Ready. A server also has to be a voter whose API is ready.
 * @param readyServer a server whose API shows the nodes
 * @throws UserError with the node's log as soon as RKE2 keeps failing, else after `timeout`
 */
export async function awaitNodesReady(
  context: ResolvedContext,
  nodes: readonly ClusterNode[],
  { version, readyServer }: { version: string; readyServer: ClusterNode },
): Promise<void> {
  const [first] = nodes
  await (first?.role === 'server' ? awaitJoined(context, first) : awaitRegistered(context, nodes))
  const names = nodeNamesOf(nodes)
  const script = (withinSeconds: number) => awaitRestarted({ names, version, withinSeconds })
  await runOnServer(context, script, waitOf(context, listNames(names, 4), readyServer))
}

/**
 * Waits until the next node may restart: every server is a healthy voter and target of the load balancer, no chart is being installed,
 * and Cilium runs on all nodes.
 * @param readyServer a server with the newest version, whose API is ready
 * @throws UserError as soon as a chart or Cilium keeps failing, else with what is missing after `timeout`
 */
export async function awaitStable(context: ResolvedContext, readyServer: ClusterNode): Promise<void> {
  const { servers } = await context.nodes()
  await allOf(servers.map((server) => awaitJoined(context, server)))
  let probes = 0
  const script = (withinSeconds: number) => awaitSettled({ retries: probes++ === 0, withinSeconds })
  await runOnServer(context, script, waitOf(context, 'charts and Cilium', readyServer))
  await awaitTargets(context)
}

/**
 * Looks at charts and Cilium again, on a server that is about to restart: leaving the load balancer can take minutes, in which a job may begin.
 * @throws UserError as soon as a chart or Cilium keeps failing, else with what is missing after `timeout`
 */
export async function awaitStillStable(context: Context, server: ClusterNode): Promise<void> {
  const script = (withinSeconds: number) => awaitSettled({ retries: false, isNewest: false, withinSeconds })
  await runOnServer(context, script, waitOf(context, 'charts and Cilium', server))
}

// A restart of RKE2 v1.35.0 took 67 s.
const RESTART_SECONDS = 180

/** Waits for a server that an upgrade was restarting when it was killed. @throws UserError with the log of one that does not come back */
export async function awaitRestarts(context: ResolvedContext): Promise<void> {
  const probed = await probeServers(context, (await context.nodes()).servers)
  const starting = probed.filter(({ status }) => !isDown(status) && !(isUp(status) && status.voter))
  const spec = { ...context.spec, timeout: Math.min(context.spec.timeout, RESTART_SECONDS) }
  try {
    await allOf(starting.map(({ node }) => awaitJoined({ ...context, spec }, node)))
  } catch (error) {
    throwIfAwsTrouble(error)
    if (context.signal.aborted || context.changes.formers.length < 2) throw error
    throw new AggregateError([
      error,
      new UserError('An interrupted upgrade was changing settings, which may be the cause.', {
        code: 'upgrade-interrupted',
        hint: `Run ${step('cluster')} to restore the previous settings on any server that fails to start.`,
      }),
    ])
  }
}

/** A restarted server gets connections again after two successful health checks. */
async function awaitTargets(context: Context): Promise<void> {
  const balancer = await context.balancer()
  const { servers } = await context.nodes()
  await awaitWithinTimeout(context, {
    what: 'the load balancer',
    next: `Run ${step('verify-ha')}. Its balancer check shows the cause.`,
    probe: async () => {
      const { targets = [] } = (await balancer?.readState(context)) ?? {}
      const waiting = servers.filter(({ instanceId }) =>
        targets.some((target) => target.instanceId === instanceId && target.state !== 'healthy'),
      )
      return waiting.length
        ? { notYet: `${nodeNamesOf(waiting).join(', ')} is not a healthy target` }
        : { done: undefined }
    },
  })
}

/**
 * What runs on each machine of the cluster.
 * @throws UserError if a server does not answer, or a machine is no node of the cluster
 */
export async function readRunning(context: Context): Promise<RunningNode[]> {
  const { servers, agents } = await context.nodes()
  const stopped = servers.filter(({ state }) => state.startsWith('stop'))
  if (stopped.length)
    throw new UserError(`${formatNames(nodeNamesOf(stopped))}: the machine is not running`, {
      code: 'machine-stopped',
      hint: startAdvice(stopped),
    })
  const answers = answersOf(await context.runner.run(runningNodes(), servers))
  const versions = new Map(
    (answers[0]?.groups ?? []).flatMap(({ version, names }) => names.map((name) => [name, version])),
  )
  const machines = [...servers, ...agents]
  const unknown = machines.filter(({ name }) => !versions.has(name)).map(({ name }) => name)
  if (unknown.length)
    throw new UserError(`${formatNames(unknown)}: not registered as a node of the cluster`, {
      code: 'node-not-registered',
      hint: `Run ${step('cluster')}, which lets them join, or registers a deleted Node again.`,
    })
  const leader = servers.find((_, at) => answers[at]?.leads)
  return machines.map((node) => ({
    node,
    version: versions.get(node.name) ?? '',
    leads: node === leader,
    restart: false,
  }))
}
