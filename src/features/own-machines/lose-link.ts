import * as z from 'zod'
import { queryAnyNode } from '../../actions/verify-ha/checks/probes/query-nodes.ts'
import { fail, pass, skip, type Verdict, warn } from '../../actions/verify-ha/checks/verdict/check.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { throwIfAwsTrouble } from '../../platform/aws/aws-trouble.ts'
import { defineScript } from '../../platform/nodes/define-script.ts'
import { describeError } from '../../runtime/errors.ts'
import { chooseVictim } from '../diagnosis/application.ts'
import type { Drill, DrillContext } from '../drills/drill.ts'
import { type Timeline, type Writing, whileWriting } from '../drills/while-writing.ts'
import type { Writes } from '../drills/writer-scripts.ts'
import awaitNodeBody from './scripts/await-node.sh'
import loseLinkBody from './scripts/lose-link.sh'

export const loseLink: Drill = {
  name: 'lose-link',
  claim:
    'When an agent in a tailnet is cut off for a minute, it stays Ready, keeps its containers running, and reconnects promptly.',
  run: cutOff,
}

const AWAY_SECONDS = 60
/** The kubelet gives up a dead connection after 45 s, and renews its lease every 10 s. */
const RETURN_SECONDS = 90

const cut = z.object({ containers: z.number(), kept: z.number(), exited: z.array(z.string()) })

export const loseLinkScript = (seconds: number) =>
  defineScript({
    name: 'lose-link',
    body: loseLinkBody,
    causesOutage: true,
    settings: { AWAY: String(seconds) },
    answer: cut,
    timeoutSeconds: seconds + 90,
  })

const returned = z.object({
  back: z.boolean(),
  seconds: z.number(),
  /** Seconds since the node last changed between Ready and NotReady. */
  changedAgo: z.number(),
})

export const awaitNode = (node: string, withinSeconds: number) =>
  defineScript({
    name: 'await-node',
    body: awaitNodeBody,
    settings: { NODE: node, WITHIN: String(withinSeconds) },
    answer: returned,
    timeoutSeconds: withinSeconds + 30,
  })

async function cutOff(context: DrillContext, longestWriteGap: number): Promise<Verdict> {
  const { servers, agents } = await context.nodes()
  const linked = agents.filter((agent) => agent.mesh && agent.state === 'running')
  const victim = chooseVictim(context.application, linked.toReversed(), ({ name }) => [name])
  const writer = servers.find((server) => server.state === 'running')
  if (!victim) return skip('this drill requires an agent in a tailnet')
  if (!writer)
    return fail(
      'servers-stopped',
      'not started: no server is running',
      'Run the drill again when the api check passes.',
    )
  const timeline: Timeline = { events: [] }
  try {
    const measured = await whileWriting(context, writer, { timeline, victims: [victim] }, (writing) =>
      measure(context, { victim, writer }, writing),
    )
    return { ...judge(victim, measured, longestWriteGap), ...timeline }
  } catch (error) {
    context.signal.throwIfAborted()
    throwIfAwsTrouble(error)
    return fail(
      'not-measured',
      `could not measure: ${describeError(error)}`,
      `Run tailscale status on ${victim.name}.`,
      { ...timeline, undecided: true },
    )
  }
}

interface LinkMeasurement extends z.output<typeof cut>, z.output<typeof returned> {
  readonly writes: Writes
  /** Seconds from the cut until the end of the measurement. */
  readonly took: number
}

async function measure(
  context: DrillContext,
  { victim, writer }: { victim: ClusterNode; writer: ClusterNode },
  { read, note, whileAway }: Writing,
): Promise<LinkMeasurement> {
  note(`${victim.name} is cut off from the other nodes for ${AWAY_SECONDS} s`)
  const started = context.clock.now()
  const containers = await whileAway([victim], () =>
    queryAnyNode(context, loseLinkScript(AWAY_SECONDS), [victim]),
  )
  const back = await queryAnyNode(context, awaitNode(victim.name, RETURN_SECONDS), [writer])
  const took = (context.clock.now() - started) / 1000
  return { ...containers, ...back, took, writes: await read() }
}

function judge(
  { name }: ClusterNode,
  { containers, kept, exited, back, seconds, changedAgo, took, writes }: LinkMeasurement,
  longestWriteGap: number,
): Verdict {
  const more = {
    evidence: [
      `${kept} of ${containers} containers kept running`,
      `${writes.accepted} writes accepted meanwhile, ${writes.refused} refused or timed out`,
    ],
    figures: [{ name: 'back after its link', value: seconds, unit: 's' as const }],
    ...(!containers && { untested: [`whether containers keep running: crictl listed none on ${name}`] }),
  }
  if (!back)
    return fail(
      'not-recovered',
      `${name} is not back ${seconds} s after its link was restored`,
      `Run tailscale status on ${name}, and read journalctl -u rke2-agent there.`,
      more,
    )
  if (kept < containers)
    return fail(
      'containers-exited',
      `${containers - kept} of ${containers} containers on ${name} exited while it was cut off: ${exited.join(', ')}`,
      'Read their logs with kubectl logs --previous. They may depend on a constant connection to another node.',
      more,
    )
  if (writes.longestGapMs > longestWriteGap * 1000)
    return fail(
      'write-gap',
      `the API accepted no writes for ${(writes.longestGapMs / 1000).toFixed(1)} s, although only an agent was cut off`,
      'See the api and disk checks.',
      more,
    )
  if (changedAgo < took)
    return warn(
      'became-not-ready',
      `${name} became NotReady within ${AWAY_SECONDS} s without a link`,
      'Create the cluster with network: edge, so that nodes stay Ready during a short outage.',
      more,
    )
  const running = containers ? `its ${containers} containers kept running, ` : ''
  return pass(
    `${name} was cut off for ${AWAY_SECONDS} s: ${running}it stayed Ready, and it was back ${seconds} s after its link was restored`,
    more,
  )
}
