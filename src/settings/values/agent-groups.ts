import * as z from 'zod'
import type { CapacityType } from '../../decisions/machines/capacity-options.ts'
import { checked, choice, count, instanceTypes, labels, taints, text } from '../../decisions/values/values.ts'
import { yamlValue } from '../../decisions/values/yaml-object.ts'
import type { ClusterSpec } from '../table/spec.ts'
import { type Architecture, imageFault } from './machine-image.ts'
import { setupScript } from './node-setup.ts'

/** Agents with the same settings. */
export interface AgentGroup {
  readonly name: string
  readonly count: number
  /** Instance types in order of preference. */
  readonly instanceTypes: readonly string[]
  readonly architecture: Architecture | undefined
  readonly capacityType: CapacityType
  readonly image: string
  readonly labels: readonly string[]
  readonly taints: readonly string[]
}

const ARCHITECTURES = { x86_64: 'amd64', amd64: 'amd64', arm64: 'arm64' } as const

export const capacityType = choice('on-demand', 'spot')

/** The settings of a group of agents. What is left out comes from the inputs for all agents. */
const nodeGroup = z.strictObject({
  name: text(
    /^[a-z]([a-z0-9-]{0,30}[a-z0-9])?$/,
    'must have 1 to 32 lower-case letters, digits and hyphens, and start with a letter',
  ),
  count: count(0, 1000, 'agents'),
  'instance-type': instanceTypes.optional(),
  architecture: z
    .enum(Object.keys(ARCHITECTURES) as (keyof typeof ARCHITECTURES)[], { error: 'must be x86_64 or arm64' })
    .optional(),
  'capacity-type': capacityType.optional(),
  image: checked(imageFault).optional(),
  labels: labels.optional(),
  taints: taints.optional(),
  'node-setup': setupScript.optional(),
})

type NodeGroup = z.output<typeof nodeGroup>

const groupList = z.array(nodeGroup, { error: 'must be a list of groups, each with a name and a count' })

/** A list of groups, or YAML with one. */
export const nodeGroups = z
  .union([z.string(), z.array(z.unknown())], { error: 'must be a list of groups' })
  .transform((value, context): NodeGroup[] => {
    const read = typeof value === 'string' ? yamlValue(value) : { value }
    if ('fault' in read) {
      context.addIssue(read.fault)
      return []
    }
    const parsed = groupList.safeParse(read.value ?? [], { reportInput: true })
    if (parsed.success) return validateGroups(parsed.data, (fault) => context.addIssue(fault))
    for (const issue of parsed.error.issues)
      context.addIssue({ code: 'custom', message: describeIssue(issue), params: { at: issue.path } })
    return []
  })

const describeIssue = (issue: z.core.$ZodIssue) =>
  issue.code === 'unrecognized_keys'
    ? `${locationOf(issue)}unknown key "${issue.keys.join('", "')}"; valid keys are ${Object.keys(nodeGroup.shape).join(', ')}`
    : `${locationOf(issue)}${issue.input === undefined && issue.path.length ? 'is required' : issue.message}`

/** `group 2: labels: ` */
const locationOf = ({ path: [at, ...rest] }: z.core.$ZodIssue) =>
  at === undefined ? '' : `${[`group ${Number(at) + 1}`, ...rest].join(': ')}: `

const MAX_AGENTS = 1000

function validateGroups(groups: NodeGroup[], addFault: (fault: string) => void): NodeGroup[] {
  const names = groups.map(({ name }) => name)
  const duplicate = names.find((name, at) => names.indexOf(name) !== at)
  if (duplicate) addFault(`two groups are called ${duplicate}. Give each group a unique name`)
  if (agentsIn(groups) > MAX_AGENTS)
    addFault(`the groups have ${agentsIn(groups)} agents, and at most ${MAX_AGENTS} are allowed`)
  return groups
}

export const agentsIn = (groups: readonly { count: number }[]): number =>
  groups.reduce((sum, group) => sum + group.count, 0)

/** The group of all agents if `node-groups` is not used. */
export const DEFAULT_GROUP = 'agents'

/** The groups of agents: those of `node-groups`, or one of all agents. */
export function agentGroups(requested: ClusterSpec): AgentGroup[] {
  const groups = requested.nodeGroups.length
    ? requested.nodeGroups
    : [{ name: DEFAULT_GROUP, count: requested.agents }]
  return groups.map((group: NodeGroup) => ({
    name: group.name,
    count: group.count,
    instanceTypes: group['instance-type'] ?? requested.agentInstanceType,
    architecture: group.architecture && ARCHITECTURES[group.architecture],
    capacityType: group['capacity-type'] ?? requested.agentCapacityType,
    image: group.image ?? requested.image,
    labels: [...requested.agentLabels, ...(group.labels ?? [])],
    taints: [...requested.agentTaints, ...(group.taints ?? [])],
  }))
}

/** Whether a group is to get other machines. Its count and its node-setup apply to existing ones. */
export function editsMachines(next: NodeGroup[], old: NodeGroup[]): boolean {
  const machineOf = (group: NodeGroup) =>
    JSON.stringify({ ...group, count: undefined, 'node-setup': undefined })
  return next.some((one) =>
    old.some((former) => former.name === one.name && machineOf(former) !== machineOf(one)),
  )
}
