import { api } from '../../actions/verify-ha/checks/api.ts'
import { balancer } from '../../actions/verify-ha/checks/balancer.ts'
import { etcd, leaderOf } from '../../actions/verify-ha/checks/etcd.ts'
import { nodes } from '../../actions/verify-ha/checks/nodes.ts'
import { type BalancerProbe, balancerScript } from '../../actions/verify-ha/checks/probes/balancer-script.ts'
import type { CheckContext } from '../../actions/verify-ha/checks/probes/check-context.ts'
import { type Facts, gatherFacts } from '../../actions/verify-ha/checks/probes/facts.ts'
import {
  answers,
  type NodeAnswer,
  queryAnyNode,
  queryNodes,
} from '../../actions/verify-ha/checks/probes/query-nodes.ts'
import { type ServerProbe, serverScript } from '../../actions/verify-ha/checks/probes/server-script.ts'
import type { Check } from '../../actions/verify-ha/checks/verdict/check.ts'
import { couldNotRun } from '../../actions/verify-ha/checks/verdict/run-checks.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { quorumOf } from '../../decisions/state/quorum.ts'
import { isUnauthorized, PowerError, throwIfAwsTrouble } from '../../platform/aws/aws-trouble.ts'
import { awaitServer } from '../../platform/nodes/scripts.ts'
import { onAws } from '../../runtime/advice.ts'
import { allOf } from '../../runtime/all-of.ts'
import { compact } from '../../runtime/compact.ts'
import { firstLineOf, hintOf, UserError } from '../../runtime/errors.ts'
import { step } from '../../runtime/next-step.ts'
import { type Probe, waitFor } from '../../runtime/wait-for.ts'
import { awaitReturn, readyNodes } from './probe-scripts.ts'
import type { Writing } from './while-writing.ts'
import type { Writes } from './writer-scripts.ts'

// EC2's forced stop takes up to a few minutes.
const STOP_SECONDS = 300
// An election takes 5 to 10 s with RKE2's timers, and as long again when the vote is split.
const RESUME_SECONDS = 120
// The load balancer drops a dead target after 30 s × 3 at the latest.
const BALANCER_SECONDS = 180
// If one in three connections still went to the dead server, this many would all succeed only once in 130 times. A failed connection takes 5 s.
const CONNECTIONS = 12
// After a power loss RKE2 was measured to need 92 to 132 s, and EC2 needs some minutes more.
const RESTORE_SECONDS = 600
const NODE_WAIT_SECONDS = 20
// Each costs a request a second. The next round finds the others.
const MAX_AWAITED = 5

/** Waits until EC2 reports the machines as stopped. */
export const waitForPowerOff = (context: CheckContext, victims: readonly ClusterNode[]) =>
  waitFor({
    ...context,
    what: `stop of ${namesOf(victims)}`,
    withinSeconds: STOP_SECONDS,
    next: '',
    timeoutError: (missing) =>
      new PowerError(`${namesOf(victims)} did not stop within ${STOP_SECONDS} s: ${missing}`, {
        code: 'timeout',
        hint: onAws(
          `Check these instances in EC2: ${victims.map(({ instanceId }) => instanceId).join(', ')}.`,
          '',
        ),
      }),
    probe: async (): Promise<Probe<true>> => {
      const { servers, agents } = await context.nodes()
      const left = victims.flatMap(({ name }) => {
        const state = [...servers, ...agents].find((node) => node.name === name)?.state
        return state === 'stopped' ? [] : [`${name} is ${state ?? 'deleted'}`]
      })
      return left.length ? { notYet: left.join(', ') } : { done: true }
    },
  })

export const namesOf = (nodes: readonly ClusterNode[]) => nodes.map(({ name }) => name).join(' and ')

/** Waits until the survivors have a leader and a quorum. @returns their answers */
export const waitForNewLeader = (context: CheckContext, survivors: readonly ClusterNode[], voters: number) =>
  waitFor({
    ...context,
    what: 'a new etcd leader',
    withinSeconds: RESUME_SECONDS,
    next: 'Read the etcd log on the remaining servers.',
    probe: async (): Promise<Probe<NodeAnswer<ServerProbe>[]>> => {
      const results = await queryNodes(context, serverScript({ atOnce: true }), survivors)
      const leader = leaderOf(results)?.name
      const { needed } = quorumOf(voters)
      const healthy = countHealthy(results)
      if (leader && healthy >= needed) return { done: results }
      return { notYet: `${healthy} of ${needed} needed voters healthy, leader ${leader ?? 'unknown'}` }
    },
  })

/** How many servers report a healthy etcd member. */
export const countHealthy = (results: readonly NodeAnswer<ServerProbe>[]) =>
  answers(results).filter(({ answer }) => answer.etcd.healthy).length

/** Waits for a write that is accepted from now on. The leader is off, so only a new leader can accept it. */
export const waitForWrites = (context: CheckContext, read: Writing['read']) => {
  const off = context.clock.now()
  return waitFor({
    ...context,
    what: 'writes to resume',
    withinSeconds: RESUME_SECONDS,
    next: 'The remaining servers have no leader. Read their etcd logs.',
    probe: async (): Promise<Probe<Writes>> => {
      const offForMs = context.clock.now() - off
      const writes = await read()
      if (!writes.running)
        throw new UserError('the writer stopped before writes resumed', { code: 'writer-stopped' })
      return writes.sinceLastMs < offForMs
        ? { done: writes }
        : { notYet: `none for ${(writes.sinceLastMs / 1000).toFixed(1)} s` }
    },
  })
}

/** @returns seconds until every address of the load balancer answered; undefined if there is none */
export async function waitForBalancer(context: CheckContext): Promise<number | undefined> {
  const state = await context.balancer()
  if (!state) return undefined
  const since = context.clock.now()
  const { servers, agents } = await context.nodes()
  const clients = [...agents, ...servers].filter(({ state: power }) => power === 'running').slice(0, 2)
  // One of `servers` is off, so the script never reaches that number and makes all of the connections.
  const script = balancerScript(state, { servers: servers.length, connections: CONNECTIONS })
  await waitFor({
    ...context,
    what: 'the API through the load balancer',
    withinSeconds: BALANCER_SECONDS,
    next: 'Check the targets’ health. The lost server should become unhealthy, and the others should stay healthy.',
    probe: async (): Promise<Probe<BalancerProbe>> => {
      const probe = await queryAnyNode(context, script, clients)
      const failing = probe.addresses.filter(({ api: status }) => status !== 200).map(({ ip }) => ip)
      if (probe.addresses.length && !failing.length && !probe.refused) return { done: probe }
      return {
        notYet: failing.length
          ? `no answer through ${failing.join(', ')}`
          : `${probe.refused} connections failed`,
      }
    },
  })
  return (context.clock.now() - since) / 1000
}

/**
 * Waits until the load balancer no longer uses any of these machines.
 * @param isOver whether to stop waiting
 * @returns seconds; undefined if `isOver` became true first, or there are no health checks that AWS shows
 */
export function waitForRemoval(
  context: CheckContext,
  victims: readonly ClusterNode[],
  isOver: () => boolean,
): Promise<number | undefined> {
  const since = context.clock.now()
  const isVictim = (id: string) => victims.some(({ instanceId }) => instanceId === id)
  return waitFor({
    ...context,
    what: 'removal of the targets',
    withinSeconds: STOP_SECONDS + RESUME_SECONDS + BALANCER_SECONDS,
    next: 'Review the load balancer’s health checks.',
    probe: async (): Promise<Probe<number | undefined>> => {
      const targets = (await context.balancer())?.targets
      const left = targets?.filter(({ instanceId, state }) => isVictim(instanceId) && state === 'healthy')
      if (left && !left.length) return { done: (context.clock.now() - since) / 1000 }
      return !left || isOver() ? { done: undefined } : { notYet: `${left.length} still healthy` }
    },
  })
}

/**
 * Starts the machines again. EC2 refuses that while they are still stopping. Ignores the run's signal: a cancelled drill must repair the
 * cluster too.
 * @throws PowerError for each machine that may still be off
 */
export async function restorePower(context: CheckContext, victims: readonly ClusterNode[]): Promise<void> {
  await allOf(victims.map((victim) => startAgain(context, victim)))
}

function startAgain(context: CheckContext, victim: ClusterNode): Promise<true> {
  let refusal: unknown
  return waitFor({
    ...context,
    signal: undefined,
    what: `restart of ${victim.name}`,
    withinSeconds: STOP_SECONDS,
    next: '',
    timeoutError: () => stillStopped(context, victim, refusal),
    probe: async (): Promise<Probe<true>> => {
      try {
        await context.restorePower(victim.instanceId)
        return { done: true }
      } catch (error) {
        if (isUnauthorized(error)) throw stillStopped(context, victim, error)
        refusal = error
        return { notYet: firstLineOf(error) }
      }
    },
  })
}

const stillStopped = ({ region }: CheckContext, { name, instanceId }: ClusterNode, cause: unknown) =>
  new PowerError(`the drill has stopped ${name}, and could not start it again: ${firstLineOf(cause)}`, {
    code: 'still-stopped',
    hint: compact([
      hintOf(cause),
      `To start ${name}, run ${step('verify-ha')}.`,
      onAws(
        `Or start it by hand: aws ec2 start-instances --region ${region} --instance-ids ${instanceId}`,
        '',
      ),
    ]).join(' '),
    cause,
  })

/** Machines that were started again, and the servers that stayed. */
interface Restart {
  readonly machines: readonly ClusterNode[]
  readonly survivors: readonly ClusterNode[]
}

/**
 * After a power loss, etcd and the API server may answer from their old pods for a while. RKE2 then replaces both, and only afterwards
 * tells systemd that it has started (seen with v1.35.0).
 */
const isStarting = ({ unit }: ServerProbe) => unit === 'activating'

function describeStarting(results: readonly NodeAnswer<ServerProbe>[]): string | undefined {
  const starting = answers(results).flatMap(({ node, answer }) => (isStarting(answer) ? node : []))
  return starting.length ? `RKE2 is still starting on ${namesOf(starting)}` : undefined
}

/**
 * Comes before a drill. A server that is starting can pass the checks, but losing another one meanwhile could cost the quorum.
 * @throws UserError at the deadline
 */
export async function waitForStartingServers(context: CheckContext): Promise<void> {
  if (describeStarting(await gatherFacts(context, { atOnce: true }).servers())) await waitForRecovery(context)
}

/** Waits until RKE2 has started, and all checks that the drill affects pass in the same round. @returns how many seconds it took */
export async function waitForRecovery(context: CheckContext, restart?: Restart): Promise<number> {
  const since = context.clock.now()
  let failedRound: Facts | undefined
  await waitFor({
    ...context,
    firstPauseMs: 1_000,
    what: 'recovery of the cluster',
    withinSeconds: RESTORE_SECONDS,
    next: 'Read journalctl -u rke2-server on the server that is not back.',
    probe: async (secondsLeft): Promise<Probe<true>> => {
      const missing = restart && secondsLeft > RESTORE_SECONDS / 2 && (await waitForReturn(context, restart))
      if (missing) return { notYet: missing }
      if (failedRound && secondsLeft > NODE_WAIT_SECONDS) await waitOnNodes(failedRound)
      const facts = gatherFacts(context, { atOnce: true })
      // The cheapest checks come first, because scripts put load on a server that is starting. At the deadline, the checks name the cause.
      const target = secondsLeft ? await unhealthyTarget(facts) : undefined
      failedRound = target ? undefined : facts
      const notYet =
        target ??
        (await firstFailure([etcd, api], facts)) ??
        describeStarting(await facts.servers()) ??
        (await firstFailure([nodes, balancer], facts))
      return notYet === undefined ? { done: true } : { notYet }
    },
  })
  return (context.clock.now() - since) / 1000
}

/** No round can pass before this, and one script costs far less. @returns what is missing, if that is known */
async function waitForReturn(context: CheckContext, { machines, survivors }: Restart) {
  const results = await queryNodes(
    context,
    awaitReturn(machines.slice(0, MAX_AWAITED)),
    survivors.slice(0, 1),
  )
  return answers(results)[0]?.answer.missing
}

/** Waits on the servers for what a round has found missing, which costs them far less than more rounds. */
async function waitOnNodes(round: Facts): Promise<void> {
  const { context } = round
  // A round has reported these errors already.
  const results = await round.servers().catch(() => [])
  const servers = answers(results)
  if (!servers.length || servers.length < results.length) return
  const starting = servers.flatMap(({ node, answer }) =>
    answer.etcd.healthy && answer.api.ready && !isStarting(answer) ? [] : node,
  )
  if (starting.length) {
    await queryNodes(context, awaitServer({ withinSeconds: NODE_WAIT_SECONDS }), starting)
    return
  }
  const groups = (await round.cluster().catch(() => undefined))?.nodes ?? []
  const names = groups.flatMap((group) => (group.ready === 'True' ? [] : group.names)).slice(0, MAX_AWAITED)
  const [first] = servers
  if (first && names.length) await queryNodes(context, readyNodes(names, names.length), [first.node])
}

async function firstFailure(checks: readonly Check[], facts: Facts): Promise<string | undefined> {
  const onError = (error: unknown) => {
    throwIfAwsTrouble(error)
    return couldNotRun(error, facts.context)
  }
  const results = await Promise.all(
    checks.map(async (check) => ({ check, verdict: await check.run(facts).catch(onError) })),
  )
  const bad = results.find(({ verdict }) => verdict.status === 'fail')
  return bad && `${bad.check.name}: ${bad.verdict.detail}`
}

/** Asks only AWS. The check `balancer` fails for such a server too, and it reports AWS's errors. */
async function unhealthyTarget(facts: Facts): Promise<string | undefined> {
  const targets = (await facts.balancer().catch(() => undefined))?.targets ?? []
  const waiting = targets.filter(({ state }) => state === 'initial' || state === 'unhealthy')
  if (!waiting.length) return undefined
  const { servers } = await facts.nodes()
  const server = servers.find(({ instanceId }) => waiting.some((one) => one.instanceId === instanceId))
  return server && `balancer: ${server.name} is not a healthy target`
}
