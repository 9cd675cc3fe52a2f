import type { Context } from '../../context/context.ts'
import type { Crash } from '../../decisions/failures/crash-loop.ts'
import type { Inspection } from '../../decisions/failures/join-inspection.ts'
import type { Join } from '../../decisions/failures/join-obstacles.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { inspectJoin } from '../../platform/nodes/join-scripts.ts'
import { BATCH, type Outcome, type Script } from '../../platform/nodes/node-runner.ts'
import { awaitServer } from '../../platform/nodes/scripts.ts'

/** A server or an agent that has not joined, as its probe has seen it. */
export interface Unjoined {
  readonly node: ClusterNode
  /** What it still lacks; empty for an agent. */
  readonly lacks: string
  /** How often systemd has started RKE2 again; 0 once it is up. */
  readonly restarts: number
  /** As in `JoinRoute`. */
  readonly wasMember: boolean
  /** As in `Join`. */
  readonly crash: string
  readonly crashes: readonly Crash[]
  /** The end of its journal. */
  readonly tail: string
}

/** The result of one round of inspections of nodes that have not joined. */
export interface Look {
  readonly servers: Join['servers']
  /** The names of all agents. */
  readonly agents: readonly string[]
  /** By node name. A node that has not answered has none. */
  readonly inspections: ReadonlyMap<string, Inspection>
  /** When it began and ended, in milliseconds since the epoch. */
  readonly from: number
  readonly to: number
}

/** A node that takes longer is not inspected. */
const SCRIPT_MS = 20_000

/**
 * Asks the first 50 of these nodes why they have not joined. That is enough, as even a thousand nodes fail in
 * only a few ways. Never throws, because a join doesn't depend on it.
 * @param nodes all that have not joined, of one role
 */
export async function inspectJoins(
  context: Context,
  nodes: readonly ClusterNode[],
  signal = context.signal,
): Promise<Look> {
  const { clock, runner } = context
  const ask = async <Answer>(script: Script<Answer>, targets: readonly ClusterNode[]) => {
    const bounded = { ...script, deadline: clock.now() + SCRIPT_MS }
    const outcomes: Outcome<Answer>[] = targets.length
      ? await runner.run(bounded, targets, signal).catch(() => [])
      : []
    return new Map(outcomes.flatMap((one) => (one.ok ? [[one.node.name, one.answer] as const] : [])))
  }
  const { servers: all, agents } = await context.nodes().catch(() => ({ servers: [], agents: [] }))
  const others = all.filter(
    ({ name, state }) => state === 'running' && !nodes.some((one) => one.name === name),
  )
  const statuses = await ask(awaitServer({ withinSeconds: 0 }), others)
  const servers = all.map(({ name, privateIp }) => {
    const status = statuses.get(name)
    return { name, privateIp, works: status?.unit === 'active' && status.voter }
  })
  const addresses = servers.flatMap(({ privateIp, works }) => (works ? privateIp : []))
  const from = clock.now()
  const inspections = await ask(inspectJoin(nodes[0]?.role ?? 'agent', addresses), nodes.slice(0, BATCH))
  return { servers, agents: agents.map(({ name }) => name), inspections, from, to: clock.now() }
}
