import { schedulingReasons, UNPULLED } from '../../decisions/failures/pod-reasons.ts'
import { listNames } from '../../runtime/name-ranges.ts'
import { settingOf } from '../../runtime/next-step.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { fullImageName, shortImageName } from '../container-images/image-name.ts'
import { errorsIn, logsOf, quote, quoteLogs } from './log-errors.ts'
import { eventsOf, isActive, ownerOf, titleOf } from './look-up.ts'
import { messageAdvice } from './message-advice.ts'
import { isolating } from './network-policies.ts'
import { type DiagnosisInput, type Standing, shortenMessage } from './problem.ts'
import { schedulingAdvice } from './scheduling-advice.ts'
import { type Container, type Event, isComplete, type Pod } from './snapshot.ts'

/** What is wrong with a pod. */
export interface PodProblem {
  /** `cannot-start` is a cause. A pod that crashes or waits may suffer from something else. */
  readonly state: 'cannot-start' | 'crashes' | 'waits' | 'starting'
  /** Follows the name of its owner. */
  readonly what: string
  readonly details: readonly string[]
  /** For a container that runs again. */
  readonly standing?: Standing
}

type End = NonNullable<Container['end']>

const RECENT_SECONDS = 60
// A program that exits sooner has failed to start, for example because its database wasn't up yet.
const START_SECONDS = 5

/** Undefined if the pod works, has done its work, or is on its way out. */
export function explainPod(input: DiagnosisInput, pod: Pod): PodProblem | undefined {
  if (pod.deletedAt || pod.phase === 'Succeeded') return undefined
  if (pod.reason === 'Unschedulable') return unschedulable(input, pod)
  if (pod.reason === 'SchedulingGated') return gated('scheduling', pod)
  if (pod.reason) return cannotStart(`does not run (${pod.reason})`, pod.message)
  const troubles = pod.containers.flatMap(
    (container) => explainContainer(input, pod, withLastEnd(input, pod, container)) ?? [],
  )
  const current = troubles.filter(({ standing }) => standing !== 'earlier')
  const definite = current.find(({ state }) => state !== 'waits') ?? current[0]
  if (definite || pod.ready) return definite ?? troubles[0]
  if (pod.gates.length && pod.containers.every(({ ready }) => ready)) return gated('readiness', pod)
  // A Job's pod is not ready once one of its containers is done.
  const isFinishing = pod.containers.some(({ isInit, state }) => !isInit && state === 'terminated')
  return isFinishing && pod.owner.kind === 'Job' ? undefined : notStarted(input, pod)
}

/** A pod's status loses the last end of a container when the kubelet collects that container as garbage. */
function withLastEnd({ history }: DiagnosisInput, pod: Pod, container: Container): Container {
  if (container.end || !container.restarts) return container
  const [end] = (history?.ends ?? [])
    .filter(
      (own) => own.namespace === pod.namespace && own.pod === pod.name && own.container === container.name,
    )
    .toSorted((first, second) => second.at - first.at)
  return { ...container, end }
}

const gated = (kind: string, { gates }: Pod) =>
  cannotStart(
    `waits for the ${kind} gate ${listNames(gates)}`,
    '',
    'Install the controller that opens it, or remove the gate.',
  )

const cannotStart = (what: string, message: string, next = messageAdvice(message)): PodProblem => ({
  state: 'cannot-start',
  what,
  details: [shortenMessage(message), next],
})

function unschedulable({ nodes, pods, claims }: DiagnosisInput, pod: Pod): PodProblem {
  const { message, containers } = pod
  const replicas = pods.reduce(
    (sum, other) => sum + (isActive(other) && ownerOf(other) === ownerOf(pod) ? other.count : 0),
    0,
  )
  const requests = containers.flatMap(({ name, requests: all }) =>
    Object.entries(all).map(([resource, amount]) => `${name} requests ${resource}=${amount}`),
  )
  const existing = listNames(
    claims.flatMap(({ namespace, name }) => (namespace === pod.namespace ? name : [])),
  )
  return {
    state: 'cannot-start',
    what: 'fits no node',
    details: [
      schedulingReasons(message),
      message.includes('Insufficient') ? requests.join(', ') : '',
      existing && /claim "[^"]*" not found/.test(message) ? `Claims in ${pod.namespace}: ${existing}.` : '',
      ...schedulingAdvice(message, { nodes, replicas }),
    ],
  }
}

/** Only an event says why the kubelet can't create a pod's sandbox, or mount its volumes. */
function notStarted(input: DiagnosisInput, pod: Pod): PodProblem {
  const events = pod.phase === 'Pending' ? eventsOf(input, pod) : []
  const warning = events.find(({ isWarning, reason }) => isWarning && reason !== 'FailedScheduling')
  if (warning) return cannotStart(`can’t start (${warning.reason})`, warning.message)
  if (!pod.replicas[0]?.node && !pod.claims.length && input.now - pod.createdAt > START_SECONDS)
    return cannotStart('has not been seen by a scheduler', '', 'Check its schedulerName.')
  const next = 'Wait for it before the tests, with helm --wait or kubectl rollout status.'
  const probes =
    'Its containers run, and no probe has failed. Compare initialDelaySeconds with the job’s timeout.'
  const details =
    pod.phase === 'Running' ? [probes, ...quoteLogs(input, pod)] : [events[0]?.message ?? '', next]
  return { state: 'starting', what: 'is still starting', details }
}

/** A container may fail because of what another one of its pod has failed to do. */
const quoteSidecars = (input: DiagnosisInput, pod: Pod, failing: string): string[] =>
  pod.containers.flatMap(({ name }) =>
    name === failing ? [] : quote(`From the log of ${name}:`, errorsIn(logsOf(input, pod, name))),
  )

function explainContainer(input: DiagnosisInput, pod: Pod, container: Container): PodProblem | undefined {
  const { name, image, reason, message, state, ready, isInit } = container
  const events = eventsOf(input, pod)
  if (reason === 'InvalidImageName') return cannotStart(`has the invalid image name ${image}`, message, '')
  if (UNPULLED.includes(reason))
    return cannotStart(
      `can’t pull the image ${image}`,
      pullError(
        events.find((event) => event.message.startsWith(`Failed to pull image "${image}"`))?.message ??
          message,
      ),
      imageAdvice(image, input.loadedImages),
    )
  if (/^CreateContainer/.test(reason)) return cannotStart(`can’t create the container ${name}`, message)
  const crash = explainEnd(input, pod, container)
  if (crash && !ready && crash.standing === 'earlier')
    return explainContainer(input, pod, { ...container, end: undefined })
  if (crash || ready || state !== 'running') return crash
  if (isInit)
    return {
      state: 'waits',
      what: `waits in the init container ${name}`,
      details: quoteLogs(input, pod, name),
    }
  const probe = events.find((event) => event.reason === 'Unhealthy')
  if (!probe) return undefined
  const details = [
    shortenMessage(probe.message),
    ...quoteLogs(input, pod, name),
    ...quoteSidecars(input, pod, name),
  ]
  return { state: 'waits', what: `is not ready: a probe of the container ${name} fails`, details }
}

/** containerd wraps the registry's answer in several errors that each repeat the image's name. */
const pullError = (message: string): string => message.replace(/^.*failed to resolve \w+ "[^"]*": /, '')

function explainEnd(input: DiagnosisInput, pod: Pod, container: Container): PodProblem | undefined {
  const { name, end, restarts, memoryLimit, isInit, state } = container
  if (!end || (isInit && state === 'terminated' && !end.exitCode)) return undefined
  const standing = state === 'running' ? judgeRestart(input, container, end) : 'cause'
  const words = [...quoteLogs(input, pod, name), ...quoteSidecars(input, pod, name)]
  if (end.reason === 'OOMKilled') return { ...outOfMemory(name, memoryLimit, words), standing }
  if (end.reason === 'StartError')
    return { ...cannotStart(`can’t start the container ${name}`, end.message), standing }
  const killed = explainKill(eventsOf(input, pod), name)
  if (killed) return { ...killed, details: [...killed.details, ...words], standing }
  // Other containers of a Job's pod may have done their work. A node's restart ends all containers with Unknown.
  const isDone = !end.exitCode && (!restarts || pod.owner.kind === 'Job')
  if (isDone || (end.reason === 'Unknown' && state === 'running')) return undefined
  const crash = crashed(container, end, standing, words)
  return { ...crash, details: [...crash.details, suspectPolicies(input, pod)] }
}

const crashed = (
  { name, restarts }: Container,
  end: End,
  standing: Standing,
  words: string[],
): PodProblem => ({
  state: 'crashes',
  standing,
  what: `${standing === 'cause' ? 'crashes' : 'crashed'}: the container ${name} exited with code ${end.exitCode}${restarts ? `, after ${pluralize(restarts, 'restart')}` : ''}`,
  details: [
    ...quote('Its termination message:', end.message ? [shortenMessage(end.message)] : []),
    ...words,
    end.exitCode
      ? messageAdvice(words.join('\n'))
      : 'Kubernetes restarts a program that ends. Keep it in the foreground.',
  ],
})

/** A container can be ready between two crashes. It has recovered once it has clearly outlived its last run. */
function judgeRestart({ now }: DiagnosisInput, container: Container, end: End): Standing {
  const { ready, restarts, startedAt } = container
  const lasted = end.startedAt ? end.at - end.startedAt : 0
  const isRecent = now - end.at <= RECENT_SECONDS
  if (end.reason === 'OOMKilled' && isRecent) return 'cause'
  const hasOutlived = now - startedAt > 2 * lasted + START_SECONDS
  if (hasOutlived) return ready && isRecent && lasted > START_SECONDS ? 'suspect' : 'earlier'
  return !ready || (restarts > 1 && lasted > START_SECONDS) ? 'cause' : 'suspect'
}

/** Only Hubble knows whether they are to blame. */
function suspectPolicies(input: DiagnosisInput, pod: Pod): string {
  const policies = isComplete(input, 'drops') ? [] : isolating(input, pod, 'egress')
  const names = listNames(policies.map(titleOf))
  return names && `Its connections are restricted by ${names}. Hubble could not be asked what was dropped.`
}

const outOfMemory = (name: string, limit: string, words: readonly string[]): PodProblem => ({
  state: 'cannot-start',
  what: `ran out of memory: the container ${name} was OOMKilled`,
  details: [
    ...words,
    limit ? `Raise resources.limits.memory, which is ${limit}.` : 'It has no limit, so the node was full.',
  ],
})

/** The kubelet says "Container app failed liveness probe, will be restarted". */
function explainKill(events: readonly Event[], container: string): PodProblem | undefined {
  const [, name, kind = ''] =
    events
      .map(({ message }) => /^Container (\S+) failed (liveness|startup) probe/.exec(message))
      .find((found) => found?.[1] === container) ?? []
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

const repositoryOf = (name: string) =>
  name
    .replace(/@.*/, '')
    .replace(/:[^/]*$/, '')
    .split('/')
    .at(-1)

/** What to change for an image that can't be pulled. @param loaded full names of the images on the nodes */
function imageAdvice(image: string, loaded: readonly string[]): string {
  const full = fullImageName(image)
  if (full && loaded.includes(full))
    return `${shortImageName(full)} is loaded, but imagePullPolicy: Always, the default for the tag latest, asks a registry anyway. Set imagePullPolicy: IfNotPresent.`
  const similar = loaded.filter((name) => repositoryOf(name) === repositoryOf(image)).map(shortImageName)
  if (similar.length) return `Loaded: ${listNames(similar)}. Use exactly that name and tag in the chart.`
  const others = loaded.length ? ` Loaded: ${listNames(loaded.map(shortImageName))}.` : ''
  return `Check the name, the tag and imagePullSecrets. If the job builds this image, load it with ${settingOf('images', image)}.${others}`
}
