import type { ContainerSpec, Pod } from './pod.ts'

/** A container's state in the Kubernetes API. Times are in RFC 3339 format. */
export type ContainerState =
  | { waiting: { reason: string; message?: string } }
  | { running: { startedAt: string } }
  | {
      terminated: {
        exitCode: number
        reason: string
        startedAt: string
        finishedAt: string
        containerID: string
        message?: string
      }
    }

export interface ContainerRecord {
  id: string
  spec: ContainerSpec
  /** Of the build that it has started from, if ctr has imported that. */
  imageId?: string | undefined
  state: ContainerState
  /** State of its last termination, if any. */
  lastEnd: ContainerState | undefined
  /** Whether it can get traffic. Containers that do nothing are ready as soon as they run. */
  ready: boolean
  restarts: number
}

/** Kubernetes' five phases from the states of all containers and the pod's restart policy. */
export function phaseOf(
  restartPolicy: Pod['spec']['restartPolicy'],
  states: readonly ContainerState[],
): string {
  if (states.some((state) => 'running' in state)) return 'Running'
  const ended = states.filter((state) => 'terminated' in state)
  if (ended.length < states.length) return ended.length ? 'Running' : 'Pending'
  const failed = ended.some(({ terminated }) => terminated.exitCode !== 0)
  if (restartPolicy === 'Always' || (restartPolicy === 'OnFailure' && failed)) return 'Running'
  return failed ? 'Failed' : 'Succeeded'
}

export interface PodStatusInput {
  pod: Pod
  hostIp: string
  podIp: string | undefined
  startTime: string
  containers: readonly ContainerRecord[]
}

/** The status a kubelet posts. */
export function podStatus({
  pod,
  hostIp,
  podIp,
  startTime,
  containers,
}: PodStatusInput): Record<string, unknown> {
  const phase = phaseOf(
    pod.spec.restartPolicy,
    containers.map(({ state }) => state),
  )
  const ready = containers.every((container) => container.ready)
  const finished = phase === 'Succeeded' ? { reason: 'PodCompleted' } : {}
  const condition = (type: string, holds: boolean, extra = {}) => ({
    type,
    status: holds ? 'True' : 'False',
    lastTransitionTime: startTime,
    ...(holds ? {} : extra),
  })
  const notReady = phase === 'Succeeded' ? finished : { reason: 'ContainersNotReady' }
  return {
    phase,
    hostIP: hostIp,
    hostIPs: [{ ip: hostIp }],
    ...(podIp ? { podIP: podIp, podIPs: [{ ip: podIp }] } : {}),
    startTime,
    conditions: [
      condition('PodReadyToStartContainers', podIp !== undefined),
      condition('Initialized', true),
      condition('Ready', ready, notReady),
      condition('ContainersReady', ready, notReady),
      condition('PodScheduled', true),
    ],
    containerStatuses: containers.map(({ id, imageId, spec, state, lastEnd, ready: isReady, restarts }) => ({
      name: spec.name,
      image: spec.image,
      imageID: 'waiting' in state ? '' : (imageId ?? spec.image),
      ...('waiting' in state ? {} : { containerID: `containerd://${id}` }),
      ready: isReady,
      started: 'running' in state,
      restartCount: restarts,
      state,
      lastState: lastEnd === undefined || lastEnd === state ? {} : lastEnd,
    })),
  }
}
