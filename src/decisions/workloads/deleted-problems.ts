import { explainKill, pullError } from './explain-pod.ts'
import { imageAdvice } from './image-advice.ts'
import { eventsOf, SYSTEM } from './look-up.ts'
import { messageAdvice } from './message-advice.ts'
import { type Problem, type Scene, shortenMessage } from './problem.ts'
import { schedulingAdvice, schedulingReasons } from './scheduling-advice.ts'
import { type Event, isComplete } from './snapshot.ts'

// Helm deletes what has failed, with --atomic or a hook's delete policy. Events outlast their objects by an hour.

const NO_LOGS =
  'Its logs were deleted with it. To keep them, install without --atomic (--rollback-on-failure) and without the delete policy hook-failed.'

/** The pods and Jobs that failed, and that no longer exist. */
export function deletedProblems(scene: Scene): Problem[] {
  if (!isComplete(scene, 'pods', 'owners')) return []
  const existing = new Set(
    [...scene.pods.filter(({ deletedAt }) => !deletedAt), ...scene.owners].map(({ uid }) => uid),
  )
  // RKE2 replaces pods of its own while the first node is not ready yet.
  const objects = new Map(
    scene.events.flatMap((event) =>
      existing.has(event.uid) || event.namespace === SYSTEM ? [] : [[event.uid, event]],
    ),
  )
  const found = new Map<string, Problem>()
  const ordered = [...objects.values()].toSorted(
    (one, other) => Number(one.kind === 'Job') - Number(other.kind === 'Job'),
  )
  for (const object of ordered) {
    const name = object.kind === 'Pod' ? stemOf(object.name) : object.name
    const events = eventsOf(scene, object)
    const failure =
      object.kind === 'Pod' ? explainDeletedPod(scene, events) : explainDeletedJob(object, events)
    const key = `${object.namespace}/${name}`
    if (!failure || found.has(key) || isReplaced(scene, { ...object, name })) continue
    const title = `${object.kind === 'Job' ? 'Job' : 'A pod of'} ${key} ${failure.what}, and was deleted`
    found.set(key, { kind: 'deleted', title, details: failure.details })
  }
  return [...found.values()]
}

/** The name of a pod without what its owners have added. Random parts have no vowels (apimachinery, rand.go). */
const stemOf = (name: string) =>
  name.replace(/(-[bcdfghj-np-tv-xz24-9]{6,10})?-[bcdfghj-np-tv-xz24-9]{5}$|-\d+$/, '')

/** Pods that exist speak for themselves, unless Helm has rolled back to them. */
function isReplaced({ pods, failedReleases }: Scene, { namespace, name }: Event): boolean {
  const successors = pods.filter(
    (pod) => pod.namespace === namespace && !pod.deletedAt && stemOf(pod.name) === name,
  )
  return (
    successors.length > 0 && !(failedReleases.includes(namespace) && successors.every(({ ready }) => ready))
  )
}

interface Failure {
  readonly what: string
  readonly details: readonly string[]
}

function explainDeletedJob({ kind }: Event, events: readonly Event[]): Failure | undefined {
  const end = events.find(({ reason }) => kind === 'Job' && /^(BackoffLimit|Deadline)Exceeded$/.test(reason))
  return end && { what: `failed (${end.reason})`, details: [NO_LOGS] }
}

function explainDeletedPod({ nodes, loadedImages }: Scene, events: readonly Event[]): Failure | undefined {
  const find = (sign: RegExp) => events.find(({ reason, message }) => sign.test(`${reason}: ${message}`))
  const [started, unscheduled] = [find(/^Started:/), find(/^FailedScheduling:/)]
  if (unscheduled && !started && !find(/^Scheduled:/))
    return {
      what: 'fitted no node',
      details: [
        schedulingReasons(unscheduled.message),
        ...schedulingAdvice(unscheduled.message, { nodes, replicas: 1 }),
      ],
    }
  const failed = find(
    /^(Failed|FailedMount|FailedAttachVolume|FailedCreatePodSandBox|InspectFailed|ErrImageNeverPull):/,
  )
  if (failed && failed.lastAt >= (started?.lastAt ?? 0)) {
    const image = /image "([^"]+)"/.exec(failed.message)?.[1]
    return image
      ? {
          what: `could not pull the image ${image}`,
          details: [shortenMessage(pullError(failed.message)), imageAdvice(image, loadedImages)],
        }
      : { what: 'could not start', details: [shortenMessage(failed.message), messageAdvice(failed.message)] }
  }
  const killed = explainKill(events)
  if (killed) return { what: 'failed a probe and was restarted', details: [...killed.details, NO_LOGS] }
  const crashed = find(/^BackOff: Back-off restarting/)
  if (crashed && crashed.lastAt >= (started?.lastAt ?? 0) - RECENT_SECONDS)
    return {
      what: `kept crashing in the container ${/container (\S+)/.exec(crashed.message)?.[1]}`,
      details: [NO_LOGS],
    }
  const probe = find(/^Unhealthy:/)
  return probe && neverPassed(probe, find(/^Killing:/))
    ? { what: 'did not get ready', details: [shortenMessage(probe.message), NO_LOGS] }
    : undefined
}

const RECENT_SECONDS = 60
// The kubelet sends 25 events about an object, and then one in five minutes (client-go, events_cache.go).
const MANY = 15

/** A healthy pod fails its probes too: while it starts, and while it stops. */
function neverPassed({ count, firstAt, lastAt }: Event, stop: Event | undefined): boolean {
  const stoppedAt = stop?.lastAt ?? lastAt
  const period = (lastAt - firstAt) / Math.max(1, count - 1)
  return count >= 3 && firstAt < stoppedAt && (count >= MANY || lastAt >= stoppedAt - 2 * period)
}
