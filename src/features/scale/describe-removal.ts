import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { sourceOf } from '../../platform/machines/find-machines.ts'
import { volumeName, volumesOn } from '../drain/local-volumes.ts'
import { isUnmanaged, type Placement } from '../drain/placement.ts'

/** A step of a plan. */
export const describeRemoval = (node: ClusterNode, placement: Placement): string =>
  `remove ${describeMachine(node)}: ${describeLeaving(node, placement)}`

export const describeMachine = ({ name, instanceId, zone }: ClusterNode): string =>
  `${name} (${[instanceId, zone].filter(Boolean).join(', ')})`

/** What is done to a machine that leaves, and what is lost with it. */
export const describeLeaving = (node: ClusterNode, placement: Placement): string =>
  `${stepsOf(node, placement)}${lossesOf(node, placement)}`

const stepsOf = ({ name, role, state, instanceId }: ClusterNode, { nodes }: Placement): string =>
  [
    ...(state === 'running'
      ? [nodes.some((one) => one.name === name && !one.ready) ? 'cordon it (it is not Ready)' : 'drain it']
      : []),
    ...(role === 'server' ? ['remove it from etcd'] : []),
    sourceOf({ instanceId }).wording.remove,
    'unregister it',
  ].join(', ')

function lossesOf({ name }: ClusterNode, placement: Placement): string {
  const volumes = volumesOn(placement, name).map(volumeName)
  const pods = placement.pods
    .filter((pod) => pod.node === name && isUnmanaged(pod))
    .map(({ workload }) => workload)
  return [
    volumes.length ? `. This deletes the data of ${volumes.join(', ')}` : '',
    pods.length ? `. No controller will recreate these pods: ${pods.join(', ')}` : '',
  ].join('')
}
