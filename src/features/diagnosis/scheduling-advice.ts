import { schedulingReasons } from '../../decisions/failures/pod-reasons.ts'
import { advice } from '../../runtime/advice.ts'
import { listNames } from '../../runtime/name-ranges.ts'
import { settingOf } from '../../runtime/next-step.ts'
import type { Snapshot } from './snapshot.ts'

type Nodes = Snapshot['nodes']

interface Shortage {
  readonly nodes: Nodes
  /** How many replicas the pod's owner wants. */
  readonly replicas: number
}

// Servers are tainted as soon as a cluster is created with an agent, so the first agent adds no room.
const moreNodes = ({ nodes, replicas }: Shortage) =>
  advice({
    aws: 'add agents with scale',
    local: `set ${settingOf('agents', Math.max(replicas, openNodes(nodes).length + 1))}`,
  })

const openNodes = (nodes: Nodes) => nodes.filter(({ taints }) => !taints.length)

function lackOf(resource: string, nodes: Nodes): string {
  const sizes = openNodes(nodes).flatMap(({ allocatable }) => allocatable[resource] ?? [])
  if (!/^(cpu|memory|ephemeral-storage)$/.test(resource) && !sizes.length)
    return `No node has ${resource}. Remove it from resources, or install its device plugin.`
  const amount = `${listNames(sizes.map(toReadable))}${resource === 'cpu' ? ' CPU' : ''}`
  const size = sizes.length ? ` A node has ${amount} for all its pods.` : ''
  const larger = advice({ aws: 'use more or larger agents', local: 'use a larger runner' })
  return `Lower resources.requests.${resource}, which defaults to the limit, run fewer replicas, or ${larger}.${size}`
}

const toReadable = (amount: string) =>
  amount.endsWith('Ki') ? `${(Number.parseInt(amount, 10) / 2 ** 20).toFixed(1)}Gi` : amount

function taintAdvice({ nodes }: Shortage): string {
  const tainted = nodes.filter(({ taints }) => taints.length)
  const keys = listNames(tainted.flatMap(({ taints }) => taints))
  if (openNodes(nodes).length && tainted.every(({ isServer }) => isServer))
    return `Servers take no pods, unless these tolerate ${keys}.`
  return `Set tolerations${keys && ` for ${keys}`}, or remove the taints.`
}

// The reasons of the scheduler's filters (kubernetes, pkg/scheduler/framework/plugins).
const ADVICE: readonly (readonly [RegExp, (shortage: Shortage) => string])[] = [
  [/Too many pods/, (shortage) => `Run fewer pods, or ${moreNodes(shortage)}.`],
  [
    /anti-affinity rules/,
    (shortage) =>
      `Each replica needs a node of its own: make affinity.podAntiAffinity preferred, run fewer replicas, or ${moreNodes(shortage)}.`,
  ],
  [/pod affinity rules/, () => 'Start the pods that affinity.podAffinity requires, or make it preferred.'],
  [
    /topology spread constraints/,
    () =>
      'Set whenUnsatisfiable: ScheduleAnyway in topologySpreadConstraints. To leave out tainted servers, set nodeTaintsPolicy: Honor.',
  ],
  [
    /free ports/,
    () => 'Change hostPort, or run one replica for each node. RKE2’s ingress controller takes 80 and 443.',
  ],
  [/Pod's node affinity/, () => 'Change nodeSelector or affinity.nodeAffinity, or label a node.'],
  [
    /volume node affinity|PersistentVolume's node affinity|no available volume zone/,
    () => 'Its volume is on a node, or in a zone, where the pod can’t run.',
  ],
  [/persistentvolumeclaim "[^"]*" not found/, () => 'Create the claim, or correct claimName.'],
  [/unbound immediate|persistent volumes to bind/, () => 'Check storageClassName of its claims.'],
  [/ReadWriteOncePod/, () => 'Only one pod can use a claim with ReadWriteOncePod.'],
  [/max volume count/, (shortage) => `Use fewer volumes, or ${moreNodes(shortage)}.`],
  [/were unschedulable/, () => 'A node is cordoned: run kubectl uncordon.'],
  // This entry is last, because tainted servers appear beside every other reason.
  [/untolerated taint/, taintAdvice],
]

/** What to change for a pod that fits no node: a line for each reason in the scheduler's message. */
export function schedulingAdvice(message: string, shortage: Shortage): string[] {
  const reasons = schedulingReasons(message)
  const lacking = [...reasons.matchAll(/Insufficient ([\w./-]*\w)/g)]
  return [
    ...lacking.map(([, resource = '']) => lackOf(resource, shortage.nodes)),
    ...ADVICE.flatMap(([sign, next]) => (sign.test(reasons) ? next(shortage) : [])),
  ]
}
