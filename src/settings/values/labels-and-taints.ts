import type { ClusterNodes } from '../../decisions/state/nodes.ts'
import type { ClusterSpec } from '../table/spec.ts'
import { agentGroups, DEFAULT_GROUP } from './agent-groups.ts'

/** Labels are `key=value`, taints `key=value:Effect` or `key:Effect`. */
export interface LabelsAndTaints {
  readonly labels: readonly string[]
  readonly taints: readonly string[]
}

/** The labels and taints that the settings request. */
export interface RequestedLabelsAndTaints {
  readonly servers: LabelsAndTaints
  /** Applies to agents of a group that is not in the settings. */
  readonly agents: LabelsAndTaints
  readonly groups: readonly (LabelsAndTaints & { readonly name: string })[]
}

export const requestedLabelsAndTaints = (spec: ClusterSpec): RequestedLabelsAndTaints => ({
  servers: { labels: spec.serverLabels, taints: spec.serverTaints },
  agents: { labels: spec.agentLabels, taints: spec.agentTaints },
  groups: agentGroups(spec),
})

/** Nodes that should have the same labels and taints. */
export interface ExpectedNodes extends LabelsAndTaints {
  readonly names: readonly string[]
}

/** Which nodes should have which labels and taints. Servers that were created for a cluster without agents have no taints, and get none later. */
export function expectedNodes(
  wanted: RequestedLabelsAndTaints,
  { servers, agents }: ClusterNodes,
): ExpectedNodes[] {
  const groups = new Map<LabelsAndTaints, string[]>()
  const add = (labelsAndTaints: LabelsAndTaints, name: string) =>
    groups.set(labelsAndTaints, [...(groups.get(labelsAndTaints) ?? []), name])
  const untainted = { ...wanted.servers, taints: [] }
  for (const { name, wanted: atLaunch } of servers)
    add(agents.length && atLaunch?.agents !== 0 ? wanted.servers : untainted, name)
  for (const { name, group = DEFAULT_GROUP } of agents)
    add(wanted.groups.find((one) => one.name === group) ?? wanted.agents, name)
  return [...groups].map(([{ labels, taints }, names]) => ({ names, labels: lastOfKeys(labels), taints }))
}

/** If a label is set twice, for all agents and for a group, the kubelet uses the last value. */
const lastOfKeys = (labels: readonly string[]) =>
  labels.filter((label, at) => !labels.slice(at + 1).some((later) => keyOf(later) === keyOf(label)))

const keyOf = (label: string) => label.split('=')[0]
