import { isGood } from './conditions.ts'
import { eventsOf, isPartOfRke2, SYSTEM, subjectOf, titleOf } from './look-up.ts'
import { messageAdvice } from './message-advice.ts'
import { type DiagnosisInput, type Problem, type Standing, type Subject, shortenMessage } from './problem.ts'
import { type Event, isComplete, type Pod } from './snapshot.ts'

// After 25 events about an object, its source sends one in five minutes (client-go, events_cache.go).
const CURRENT_SECONDS = 330
const START_SECONDS = 15
const MAX_WARNINGS = 3
// A kubelet starts with the first two, and the others are races that controllers repair.
const ROUTINE =
  /^(InvalidDiskCapacity|CgroupV1|ClusterIPNotAllocated)|has been modified|informer cache|being terminated/
// Rules quote these where they matter.
const KNOWN = /^(BackOff|Unhealthy|Failed|InspectFailed|FailedScheduling|FailedCreate|ProvisioningFailed)$/

/** `FailedMount: secret "db" not found (3 times)` */
const describeEvent = ({ reason, message, count }: Event): string =>
  `${reason}: ${shortenMessage(message)}${count > 1 ? ` (${count} times)` : ''}`

/** A busy machine, or a leftover line in a chart, causes these beside healthy applications. */
const isCommon = ({ reason }: Event) =>
  /^(Unhealthy|DNSConfigForming|FailedToRetrieveImagePullSecret)$/.test(reason)

/** Adds the warnings that no problem has quoted: to the problem of their object, or as a problem of their own. */
export function withWarnings(input: DiagnosisInput, problems: readonly Problem[]): Problem[] {
  const all = [...problems]
  for (const { subject, standing, warnings } of groupWarnings(input)) {
    const title = titleOf(subject)
    const index = all.findIndex(
      (problem) =>
        (problem.standing !== 'earlier' || standing === 'earlier') &&
        problem.about.some((object) => titleOf(object) === title),
    )
    const known = all[index]
    const quoted = known?.details.join('\n') ?? ''
    const lines = warnings
      .filter(({ reason, message }) => !(known && KNOWN.test(reason)) && !quoted.includes(message.slice(-40)))
      .slice(0, MAX_WARNINGS)
      .map(describeEvent)
    if (known) all[index] = { ...known, details: [...known.details, ...lines] }
    else
      all.push({
        kind:
          subject.namespace === SYSTEM || subject.kind === 'Node' || warnings.every(isCommon)
            ? 'minor'
            : 'status',
        standing,
        about: [subject],
        title: `${title} got the warning ${warnings[0]?.reason}`,
        details: [...lines, messageAdvice(lines.join(' '))],
      })
  }
  return all
}

function groupWarnings(input: DiagnosisInput) {
  const groups = new Map<string, { subject: Subject; standing: Standing; warnings: Event[] }>()
  for (const event of input.events) {
    const pod = input.pods.find(({ uid }) => uid === event.uid)
    if (!event.isWarning || (pod ? isOverForPod(event, pod) : isOver(input, event))) continue
    const subject = pod ? subjectOf(pod) : event
    const standing = input.now - event.lastAt <= CURRENT_SECONDS ? 'suspect' : 'earlier'
    const group = groups.get(titleOf(subject)) ?? { subject, standing, warnings: [] }
    if (!group.warnings.some(({ message }) => message === event.message)) group.warnings.push(event)
    groups.set(titleOf(subject), group)
  }
  return groups.values()
}

/** A healthy pod gets warnings too: while it starts, and while it stops. */
function isOverForPod({ reason, firstAt, lastAt }: Event, pod: Pod): boolean {
  if (pod.deletedAt) return reason !== 'FailedPreStopHook' && reason !== 'FailedKillPod'
  if (pod.phase === 'Succeeded') return true
  const startedAt = Math.max(...pod.containers.map((container) => container.startedAt))
  if (!pod.ready) return KNOWN.test(reason) || (/Mount|SandBox|Network/.test(reason) && lastAt <= startedAt)
  const isFlapping = reason === 'Unhealthy' && firstAt > startedAt + START_SECONDS
  return isPartOfRke2(subjectOf(pod)) || (lastAt <= pod.readyAt + 1 && !isFlapping)
}

function isOver(input: DiagnosisInput, event: Event): boolean {
  const { history, owners, statuses, claims, now } = input
  const { kind, namespace, uid, reason, message, lastAt } = event
  const isFromStart =
    (!namespace || namespace === SYSTEM) && lastAt < (history?.since ?? now - CURRENT_SECONDS)
  if (isFromStart || isPartOfRke2(event) || ROUTINE.test(`${reason}: ${message}`)) return true
  // Drills restart machines.
  if (input.hadDrill && reason === 'Rebooted') return true
  // Refusals have their own rule.
  if (reason === 'FailedCreate' && /(Set|^Job|Controller)$/.test(kind)) return true
  const isBound = claims.some((claim) => claim.uid === uid && claim.phase === 'Bound')
  if (isBound && /Provision|Binding/.test(reason)) return true
  const object = [...owners, ...statuses].find((other) => other.uid === uid)
  if (object) return object.conditions.some((condition) => isGood(condition) && condition.since >= lastAt)
  return kind !== 'Node' && isOverForDeleted(input, event)
}

/** Events outlast their objects by an hour. With a recording, the rules see those objects as they were. */
function isOverForDeleted(input: DiagnosisInput, event: Event): boolean {
  const { kind, namespace, reason, lastAt } = event
  if (kind === 'Pod' && !isComplete(input, 'pods')) return true
  if (input.history) {
    const isWithNamespace = namespace !== '' && !input.namespaces.some(({ name }) => name === namespace)
    return isWithNamespace || /^(Pod|Job|PersistentVolumeClaim|Endpoints|Service)$/.test(kind)
  }
  const next = reason === 'FailedScheduling' ? 'Scheduled' : 'Started'
  return (
    reason !== 'BackOff' &&
    eventsOf(input, event).some((later) => later.reason === next && later.lastAt >= lastAt)
  )
}
