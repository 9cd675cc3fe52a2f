import { settingOf } from '../../runtime/next-step.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { imageAdvice } from './image-advice.ts'
import { eventsOf, isActive, ownerOf, titleOf } from './look-up.ts'
import { messageAdvice } from './message-advice.ts'
import { isolating } from './network-policies.ts'
import { listNames, type Scene, shortenMessage } from './problem.ts'
import { schedulingAdvice, schedulingReasons } from './scheduling-advice.ts'
import { type Container, type Event, isComplete, type Pod } from './snapshot.ts'

/** What is wrong with a pod. */
export interface Trouble {
  /** `cannot-start` is a cause. A pod that crashes or waits may suffer from something else. */
  readonly state: 'cannot-start' | 'crashes' | 'waits' | 'starting'
  /** Follows the name of its owner. */
  readonly what: string
  readonly details: readonly string[]
}

// Beyond its grace period.
const STUCK_SECONDS = 30
// Between two crashes, a container without a readiness probe counts as ready.
const LOOP = { restarts: 3, seconds: 60 }

/** Undefined if the pod works, has done its work, or is on its way out. */
export function explainPod(scene: Scene, pod: Pod): Trouble | undefined {
  if (pod.deletedAt)
    return scene.now - pod.deletedAt > STUCK_SECONDS
      ? { state: 'starting', what: 'is stuck in Terminating', details: [] }
      : undefined
  if (pod.phase === 'Succeeded') return undefined
  if (pod.reason === 'Unschedulable') return unschedulable(scene, pod)
  if (pod.reason) return cannotStart(`does not run (${pod.reason})`, pod.message)
  const troubles = pod.containers.flatMap((one) => explainContainer(scene, pod, one) ?? [])
  const definite = troubles.find(({ state }) => state !== 'waits') ?? troubles[0]
  return definite ?? (pod.ready ? undefined : notStarted(eventsOf(scene, pod)))
}

const cannotStart = (what: string, message: string, next = messageAdvice(message)): Trouble => ({
  state: 'cannot-start',
  what,
  details: [shortenMessage(message), next],
})

function unschedulable({ nodes, pods }: Scene, pod: Pod): Trouble {
  const { message, containers } = pod
  const replicas = pods.reduce(
    (sum, other) => sum + (isActive(other) && ownerOf(other) === ownerOf(pod) ? other.count : 0),
    0,
  )
  const requests = containers.flatMap(({ name, requests: all }) =>
    Object.entries(all).map(([resource, amount]) => `${name} requests ${resource}=${amount}`),
  )
  return {
    state: 'cannot-start',
    what: 'fits no node',
    details: [
      schedulingReasons(message),
      message.includes('Insufficient') ? requests.join(', ') : '',
      ...schedulingAdvice(message, { nodes, replicas }),
    ],
  }
}

/** Only an event says why the kubelet can't create a pod's sandbox, or mount its volumes. */
function notStarted(events: readonly Event[]): Trouble {
  const warning = events.find(({ isWarning, reason }) => isWarning && reason !== 'FailedScheduling')
  if (warning) return cannotStart(`can’t start (${warning.reason})`, warning.message)
  const next = 'Wait for it before the tests, with helm --wait or kubectl rollout status.'
  return { state: 'starting', what: 'is still starting', details: [next] }
}

function explainContainer(scene: Scene, pod: Pod, container: Container): Trouble | undefined {
  const { name, image, reason, message, state, ready, isInit } = container
  const events = eventsOf(scene, pod)
  if (reason === 'InvalidImageName') return cannotStart(`has the invalid image name ${image}`, message, '')
  if (/^(ErrImage|ImagePull)/.test(reason))
    return cannotStart(
      `can’t pull the image ${image}`,
      pullError(message),
      imageAdvice(image, scene.loadedImages),
    )
  if (/^CreateContainer/.test(reason)) return cannotStart(`can’t create the container ${name}`, message)
  const crash = explainEnd(scene, pod, container)
  if (crash || ready || state !== 'running') return crash
  if (isInit)
    return {
      state: 'waits',
      what: `waits in the init container ${name}`,
      details: [lastWords(scene, pod, name)],
    }
  const probe = events.find((event) => event.reason === 'Unhealthy')
  if (!probe) return undefined
  const details = [shortenMessage(probe.message), lastWords(scene, pod, name)]
  return { state: 'waits', what: `is not ready: a probe of the container ${name} fails`, details }
}

/** containerd wraps the registry's answer in several errors that each repeat the image's name. */
export const pullError = (message: string): string =>
  message.replace(/^.*failed to resolve \w+ "[^"]*": /, '')

function explainEnd(scene: Scene, pod: Pod, container: Container): Trouble | undefined {
  const { name, end, restarts, memoryLimit, ready, isInit, state } = container
  if (!end || (isInit && state === 'terminated' && !end.exitCode)) return undefined
  if (end.reason === 'OOMKilled') return outOfMemory(name, memoryLimit)
  if (ready && (restarts < LOOP.restarts || scene.now - end.at > LOOP.seconds)) return undefined
  if (end.reason === 'StartError') return cannotStart(`can’t start the container ${name}`, end.message)
  const words = lastWords(scene, pod, name)
  const killed = explainKill(eventsOf(scene, pod), name)
  if (killed) return { ...killed, details: [...killed.details, words] }
  // Other containers of a Job's pod may have done their work. A node's restart ends all containers with Unknown.
  if ((!end.exitCode && !restarts) || (end.reason === 'Unknown' && state === 'running')) return undefined
  const crash = crashed(container, end.exitCode, words)
  return { ...crash, details: [...crash.details, suspectPolicies(scene, pod)] }
}

/** Only Hubble knows whether they are to blame. */
function suspectPolicies(scene: Scene, pod: Pod): string {
  const policies = isComplete(scene, 'drops') ? [] : isolating(scene, pod, 'egress')
  const names = listNames(policies.map(titleOf))
  return names && `Its connections are restricted by ${names}. Hubble could not be asked what was dropped.`
}

const outOfMemory = (name: string, limit: string) =>
  cannotStart(
    `ran out of memory: the container ${name} was OOMKilled`,
    '',
    limit ? `Raise resources.limits.memory, which is ${limit}.` : 'It has no limit, so the node was full.',
  )

const crashed = ({ name, restarts }: Container, exitCode: number, words: string): Trouble => ({
  state: 'crashes',
  what: `crashes: the container ${name} exited with code ${exitCode}${restarts ? `, after ${pluralize(restarts, 'restart')}` : ''}`,
  details: [
    words,
    exitCode ? messageAdvice(words) : 'Kubernetes restarts a program that ends. Keep it in the foreground.',
  ],
})

/** The kubelet says "Container app failed liveness probe, will be restarted". */
export function explainKill(events: readonly Event[], container?: string): Trouble | undefined {
  const [, name, kind = ''] =
    events
      .map(({ message }) => /^Container (\S+) failed (liveness|startup) probe/.exec(message))
      .find((found) => found && (container ?? found[1]) === found[1]) ?? []
  if (!name) return undefined
  const probe = events.find(({ message }) => message.toLowerCase().startsWith(`${kind} probe`))
  const slow = kind === 'liveness' ? 'add a startupProbe' : 'raise its failureThreshold'
  return {
    state: 'crashes',
    what: `keeps being restarted: the container ${name} fails its ${kind} probe`,
    details: [
      shortenMessage(probe?.message ?? ''),
      `Check the probe’s port and path. If the program starts slowly, ${slow}.`,
    ],
  }
}

/** The last line of the log, if the user has asked for it. Logs may contain secrets. */
function lastWords({ logs }: Scene, pod: Pod, container: string): string {
  const own = logs.filter(
    (log) => log.namespace === pod.namespace && log.pod === pod.name && log.container === container,
  )
  if (!own.length) return `For its log, set ${settingOf('logs-of', pod.namespace)}.`
  const lines =
    own.map(({ text }) => text.split('\n').filter((line) => line.trim())).find((some) => some.length) ?? []
  // A stack trace follows the line that says what happened.
  const last =
    lines.findLast((line) => /^(panic|fatal error): /.test(line)) ??
    lines.findLast((line) => /^\S/.test(line))
  return last ? `Its log ends with: ${shortenMessage(last)}` : ''
}
