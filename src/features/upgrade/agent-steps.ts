import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { batches } from '../../runtime/batches.ts'
import { shorten } from '../../runtime/name-ranges.ts'
import { findObstacles } from '../drain/obstacles.ts'
import { CORDON_MARK, type Placement } from '../drain/placement.ts'
import { CORDON, tolerates } from '../drain/selectors.ts'

/** Agents that restart at the same time. */
export interface AgentStep {
  readonly agents: readonly ClusterNode[]
  /** Why they are not drained. Containers run on through a restart of RKE2. */
  readonly undrained?: string
}

/** The share of agents that are upgraded together, so that the others have room for the pods. */
const BATCH_SHARE = 0.1

/**
 * The order in which agents restart. Broken and cordoned agents are first, as they have least to lose. Agents that can't be drained follow,
 * before other drains bring them more pods. All of these restart alone: before Kubernetes 1.35 a kubelet that starts reports its pods as not
 * ready until it has probed them (KEP-4781). The first step always has one agent, in case it does not come back.
 * @param total how many agents the cluster has
 */
export function agentSteps(due: readonly ClusterNode[], total: number, found: Placement): AgentStep[] {
  const placement = withoutOwnCordons(found)
  const stepOf = (agents: readonly ClusterNode[]): AgentStep => {
    const undrained = whyNotDrain(placement, agents)
    return undrained ? { agents, undrained } : { agents }
  }
  const size = Math.max(1, Math.floor(total * BATCH_SHARE))
  const nodes = new Map(found.nodes.map((node) => [node.name, node]))
  // A prediction reads all pods. If a batch can be drained together, its agents need no prediction of their own.
  const singles = batches(due, size).flatMap((batch) =>
    stepOf(batch).undrained
      ? batch.map((agent) => stepOf([agent]))
      : batch.map((agent): AgentStep => ({ agents: [agent] })),
  )
  const ranked = singles
    .map((step) => {
      const { ready = true, cordoned = false } = nodes.get(step.agents[0]?.name ?? '') ?? {}
      return { step, rank: [!ready, cordoned, Boolean(step.undrained), true].indexOf(true) }
    })
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ step }) => step)
  const alone = ranked.slice(0, Math.max(1, ranked.findLastIndex(({ undrained }) => undrained) + 1))
  const others = ranked.slice(alone.length).flatMap(({ agents }) => agents)
  return [
    ...alone,
    ...batches(others, size).flatMap((batch) =>
      stepOf(batch).undrained ? batch.map((agent) => ({ agents: [agent] })) : [{ agents: batch }],
    ),
  ]
}

/** Why these agents should restart without a drain; undefined if all of their pods can leave. */
export function whyNotDrain(placement: Placement, agents: readonly ClusterNode[]): string | undefined {
  const names = agents.map(({ name }) => name)
  const broken = placement.nodes.find(({ name, ready }) => !ready && names.includes(name))
  if (broken) return `${broken.name} is not Ready`
  // A pod that tolerates the cordon, as Cilium's operator does, can come back to the same node at once.
  const obstacles = findObstacles(placement, names, (pod) => tolerates(pod, CORDON))
  // Users know their own workloads better than RKE2's.
  const texts = obstacles.toSorted((a, b) => Number(a.isSystem) - Number(b.isSystem)).map(({ text }) => text)
  return texts.length ? shorten(texts, 2) : undefined
}

/** An upgrade begins by ending the cordons that an interrupted run has left. */
const withoutOwnCordons = (placement: Placement): Placement => ({
  ...placement,
  nodes: placement.nodes.map((node) =>
    CORDON_MARK in node.labels
      ? { ...node, cordoned: false, taints: node.taints.filter(({ key }) => key !== CORDON.key) }
      : node,
  ),
})
