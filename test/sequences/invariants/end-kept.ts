import type { SeenMachine } from '../../simulator/observe.ts'
import { isChange, millisecondsOf } from '../../simulator/play.ts'
import {
  goneIn,
  hasSucceeded,
  type Invariant,
  launchedIn,
  namesOf,
  own,
  type Turn,
  type Violation,
} from './turn.ts'

/** A command needs a moment until it knows its cluster. */
const REACTION_MS = 2500
/** How much later than its ttl says a cluster may end, so that the command can finish. */
const MARGIN_MS = 11 * 60_000
const FOR_EVER = Date.parse('9999-01-01')

const timeOf = (time: number) => new Date(time).toISOString()

function* expiredMeanwhile(turn: Turn): Iterable<Violation> {
  const { before, result, expired, operation, line } = turn
  const isAtWork = result.calls.some(
    (call) => call === 'StartInstances' || (call.includes(' ') && isChange(call)),
  )
  const lost = goneIn(turn).filter(({ instanceId, cluster, state }) => {
    const at = expired.get(instanceId) ?? Number.POSITIVE_INFINITY
    if (cluster !== line.cluster) return false
    return state === 'stopped' ? at <= turn.after.now : at > before.now + REACTION_MS && at < result.endedAt
  })
  if (
    lost.length &&
    isAtWork &&
    !['down', 'logs', 'verify'].includes(operation) &&
    (!result.interruptedAt || lost[0]?.state === 'stopped')
  )
    yield [`machines have expired under the hands of ${operation}`, namesOf(lost)]
}

function* movedEarlier(turn: Turn): Iterable<Violation> {
  const { line, operation, before, after } = turn
  const isAsked = operation !== 'save' && ('ttl' in line.options || line.options['protect'] === 'false')
  // An interrupted change of the end has left two, and the next command may bring the timers to the other one.
  const earliest = (cluster: string) =>
    Math.min(
      ...before.machines.filter((one) => one.cluster === cluster).map(({ endsAt }) => endsAt),
      ...before.resources
        .filter((one) => one.cluster === cluster)
        .map(({ expiresAt }) => expiresAt || Number.POSITIVE_INFINITY),
    )
  for (const { name, cluster, endsAt } of after.machines) {
    const hadMachines = before.machines.some((one) => one.cluster === cluster)
    if (hadMachines && endsAt < earliest(cluster) - 1000 && !(isAsked && cluster === line.cluster))
      yield [
        `${operation} has moved the end earlier`,
        `${name}: ${timeOf(endsAt)}, not ${timeOf(earliest(cluster))}`,
      ]
  }
}

function* asGiven(
  { line, operation, before, after, requests }: Turn,
  machine: SeenMachine,
): Iterable<Violation> {
  const { name, endsAt, tags } = machine
  const tag = tags['rke2-action:expires-at'] ?? ''
  const facts = `${name} ends at ${timeOf(endsAt)}, its tag says ${tag}, and it is ${timeOf(after.now)}`
  if (Math.abs(Date.parse(tag) - endsAt) > 1000)
    yield [`after ${operation} a machine’s timer and tag differ`, facts]
  if (!requests[line.cluster ?? '']?.protect.includes(endsAt > FOR_EVER))
    yield [`after ${operation} protect is not as it was given`, facts]
  const ttl = millisecondsOf(line.options['ttl'] ?? '')
  // Without `confirm`, a later end stays.
  const isKept =
    !line.options['confirm'] && before.resources.some(({ expiresAt }) => expiresAt === Date.parse(tag))
  const isLate = !isKept && endsAt > after.now + ttl + MARGIN_MS
  if (endsAt < FOR_EVER && (endsAt < before.now + ttl - 1000 || isLate))
    yield ['ttl does not count from now', facts]
}

/** A `ttl` counts from now, nothing else moves the end earlier, and no cluster expires while a command works on it. */
export const endKept: Invariant = function* (turn) {
  yield* expiredMeanwhile(turn)
  yield* movedEarlier(turn)
  if (!hasSucceeded(turn)) return
  const setsEnd = ['up', 'provision-nodes'].includes(turn.operation)
  for (const machine of setsEnd ? own(turn, turn.after) : launchedIn(turn)) yield* asGiven(turn, machine)
}
