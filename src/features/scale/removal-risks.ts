import type { ClusterSpec } from '../../settings/table/spec.ts'
import { agentGroups } from '../../settings/values/agent-groups.ts'
import { volumeName, volumesOn } from '../drain/local-volumes.ts'
import { type EvictionCause, type EvictionObstacle, findObstacles } from '../drain/obstacles.ts'
import type { KubeNode, Placement } from '../drain/placement.ts'

/** Harm that the removal of nodes would do. It needs the user's confirmation. */
export interface Risk {
  /** The volume, the workload or the group of agents. */
  readonly subject: string
  readonly text: string
  /** How to avoid it. */
  readonly remedy: string
}

/** A cause without a remedy does not block a removal: a workload with a replica on every remaining node keeps running, and so does Cilium's operator. */
const REMEDIES: Readonly<Record<EvictionCause, string | undefined>> = {
  volume: 'Keep a node that can mount the volume.',
  'no-node': 'Keep one more node, or repair or uncordon a remaining node.',
  selector: 'Add or keep an agent with the labels that the pods select.',
  taint: 'Add or keep an agent without those taints.',
  affinity: 'Add or keep one more agent.',
  room: 'Add or keep one more agent, or lower the requests.',
  failing: 'Fix the pods that fail to start.',
  budget: 'Give the workload more replicas and nodes for them, or relax its PodDisruptionBudget.',
  replicas: undefined,
  unmanaged: undefined,
}

export const isRisky = ({ cause }: EvictionObstacle): boolean => REMEDIES[cause] !== undefined

export const volumeRisks = (placement: Placement, leaving: readonly string[]): Risk[] =>
  leaving.flatMap((name) =>
    volumesOn(placement, name).map((volume) => ({
      subject: volume.name,
      text: `the data of ${volumeName(volume)} is on the disk of ${name}, and would be lost`,
      remedy: 'Copy the data that you need, and delete its claim.',
    })),
  )

/** What the removal of these nodes would destroy or take down. */
export const removalRisks = (placement: Placement, leaving: readonly string[]): Risk[] => [
  ...volumeRisks(placement, leaving),
  ...findObstacles(placement, leaving)
    .filter(isRisky)
    .map(({ workload, text, cause }) => ({ subject: workload, text, remedy: REMEDIES[cause] ?? '' })),
]

/** The Nodes that machines of a pool will have, before they are launched. @param group the group of agents; undefined for servers */
export function plannedNodes(spec: ClusterSpec, group: string | undefined, count: number): KubeNode[] {
  const { labels, taints } = agentGroups(spec).find(({ name }) => name === group) ?? {
    labels: spec.serverLabels,
    taints: spec.serverTaints,
  }
  const roles = group ? ['worker'] : ['control-plane', 'etcd']
  return Array.from({ length: count }, (_, at) => {
    const name = `new ${group ?? 'server'} ${at}`
    const all = [
      `kubernetes.io/hostname=${name}`,
      ...roles.map((role) => `node-role.kubernetes.io/${role}=true`),
      ...labels,
    ]
    return {
      name,
      isPlanned: true,
      createdAt: '',
      ready: true,
      cordoned: false,
      labels: Object.fromEntries(all.map((label) => label.split('='))),
      taints: taints.map((taint) => {
        const [pair = '', effect = ''] = taint.split(':')
        const [key = '', value = ''] = pair.split('=')
        return { key, value, effect }
      }),
      allocatable: {},
    }
  })
}
