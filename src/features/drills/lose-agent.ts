import { queryAnyNode } from '../../actions/verify-ha/checks/probes/query-nodes.ts'
import { fail, pass, skip, type Verdict } from '../../actions/verify-ha/checks/verdict/check.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { nodesAre } from '../../runtime/events.ts'
import { type Probe, waitFor } from '../../runtime/wait-for.ts'
import { chooseVictim } from '../diagnosis/application.ts'
import type { Drill, DrillContext } from './drill.ts'
import { drillPod, type PlacedPod, TOLERATION_SECONDS } from './drill-pod.ts'
import { requestEvidence, requestFigures } from './evaluate-loss.ts'
import { secondsFigure } from './expected-figures.ts'
import { skipIfNoPowerControl, whilePoweredOff } from './lose-machines.ts'
import { runSafely } from './run-safely.ts'
import { waitForPowerOff, waitForRecovery } from './wait-for-recovery.ts'
import type { Writing } from './while-writing.ts'
import type { Writes } from './writer-scripts.ts'

export const loseAgent: Drill = {
  name: 'lose-agent',
  claim: 'When an agent loses power, its pods move to another agent, and the API is unaffected.',
  candidates: ({ agents }) => agents.filter(({ state }) => state === 'running'),
  run: lose,
}

// An image may have to be pulled, in clusters without RKE2's bundled images.
const START_SECONDS = 60
/** Twice as long as the pod's move should take: 50 s until the node counts as lost, and the pod's toleration. */
const MOVE_SECONDS = 180

/** The measurements of the drill. Fields are missing if it ended earlier. */
interface PodMove {
  victim?: ClusterNode
  /** The victim was given, and the test pod was placed elsewhere, as it is if the victim has a taint. */
  isPodElsewhere?: boolean
  /** Seconds from the power loss. */
  noticedSeconds?: number
  movedSeconds?: number
  /** Where the pod runs now. */
  to?: string
  restoredSeconds?: number
  writes?: Writes
}

async function lose(context: DrillContext, longestWriteGap: number): Promise<Verdict> {
  const { servers, agents } = await context.nodes()
  const running = agents.filter((agent) => agent.state === 'running')
  const [writer] = servers
  const noPower = skipIfNoPowerControl(context, agents)
  if (noPower) return noPower
  if (running.length < 2 || !writer) return skip('with fewer than 2 agents, pods have nowhere to go')
  const move: PodMove = {}
  return await runSafely(context, writer, {
    victims: agents,
    measure: (writing) => measure(context, { writer, agents: running }, writing, move),
    judge: (error) => judge(move, error, longestWriteGap),
  })
}

async function measure(
  context: DrillContext,
  { writer, agents }: { writer: ClusterNode; agents: readonly ClusterNode[] },
  writing: Writing,
  move: PodMove,
): Promise<void> {
  const preferred =
    context.victim ??
    (context.application && chooseVictim(context.application, agents, ({ name }) => [name])?.name)
  const placePod = (victim: string) => queryAnyNode(context, drillPod(victim, preferred), [writer])
  const { node } = await waitFor({
    ...context,
    what: 'a pod on an agent',
    withinSeconds: START_SECONDS,
    next: 'Run kubectl -n kube-system describe pods -l app=rke2-action-drill. If every agent has a taint, this drill can’t run.',
    probe: async (): Promise<Probe<PlacedPod>> => {
      const placed = await placePod('')
      return placed.node ? { done: placed } : { notYet: 'the pod is not ready' }
    },
  })
  const victim = agents.find(({ name }) => name === (context.victim ?? node))
  if (!victim) throw new Error(`the pod runs on ${node}, which is not an agent in this cluster`)
  move.victim = victim
  move.isPodElsewhere = victim.name !== node
  const target = { name: victim.name, what: 'an agent', machines: [victim] }
  await whilePoweredOff(context, target, writing, async () => {
    await (move.isPodElsewhere ? waitForPowerOff(context, [victim]) : watch(context, placePod, writing, move))
  })
  move.restoredSeconds = await waitForRecovery(context)
  writing.note(`${victim.name} is back`, nodesAre('joined', [victim]))
  move.writes = await writing.read()
}

async function watch(
  context: DrillContext,
  placePod: (victim: string) => Promise<PlacedPod>,
  { note }: Writing,
  move: PodMove,
): Promise<void> {
  const { name = '' } = move.victim ?? {}
  const since = context.clock.now()
  const passed = () => (context.clock.now() - since) / 1000
  const { node } = await waitFor({
    ...context,
    what: `the pod of ${name} on another agent`,
    withinSeconds: MOVE_SECONDS,
    next: 'Run kubectl -n kube-system describe pods -l app=rke2-action-drill, and check that the other agents have room.',
    probe: async (): Promise<Probe<PlacedPod>> => {
      const placed = await placePod(name)
      if (placed.victimReady !== 'True' && move.noticedSeconds === undefined) {
        move.noticedSeconds = passed()
        note(`${name} counts as lost`)
      }
      if (placed.node) return { done: placed }
      return { notYet: `${name} is ${placed.victimReady === 'True' ? 'still ' : 'not '}Ready` }
    },
  })
  move.movedSeconds = passed()
  move.to = node
  note(`its pod runs on ${node}`)
}

function judge(
  { victim, isPodElsewhere, noticedSeconds, movedSeconds, to, restoredSeconds, writes }: PodMove,
  error: string | undefined,
  longestWriteGap: number,
): Verdict {
  const name = victim?.name ?? 'an agent'
  const more = {
    evidence: writes ? requestEvidence(writes) : [],
    figures: [
      ...secondsFigure('agent counts as lost after', noticedSeconds),
      ...secondsFigure('pod runs elsewhere after', movedSeconds),
      ...secondsFigure('cluster recovered after', restoredSeconds),
      ...(writes ? requestFigures(writes, 'no server is affected') : []),
    ],
  }
  if (!victim)
    return fail(
      'not-started',
      `not started: ${error ?? 'no pod runs on an agent'}`,
      'No machine was powered off.',
      more,
    )
  if (movedSeconds === undefined && !isPodElsewhere)
    return fail(
      'pod-not-moved',
      `the pod of ${name} was not started on another agent: ${error ?? 'unknown reason'}`,
      'Check that the other agents have room, and that the leases check passes, because the controller manager moves pods.',
      more,
    )
  if (error || !writes)
    return fail(
      'not-recovered',
      `${name} is not back: ${error ?? 'there were no writes'}`,
      `Read journalctl -u rke2-agent on ${name}.`,
      more,
    )
  if (writes.longestGapMs > longestWriteGap * 1000)
    return fail(
      'write-gap',
      `the API accepted no writes for ${(writes.longestGapMs / 1000).toFixed(1)} s, although only an agent was lost`,
      'See the api and disk checks.',
      more,
    )
  if (movedSeconds === undefined)
    return pass(
      `${name} was powered off, and has rejoined. The test pod ran on another agent, so its move was not measured`,
      more,
    )
  return pass(
    `${name} was powered off: its pod ran on ${to} after ${movedSeconds.toFixed(0)} s, including the ${TOLERATION_SECONDS} s for which it tolerates a lost node (300 s by default)`,
    more,
  )
}
