import { advice } from '../../runtime/advice.ts'
import { step } from '../../runtime/next-step.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { PULL_REQUEST_PREFIX } from '../permissions/repository.ts'
import type { ClusterView } from '../state/cluster-view.ts'
import { endOf, neverExpires, UNLIMITED } from '../state/expiry.ts'
import { latestTime, timeTag } from '../state/tags.ts'

/** What stops every deletion of a cluster, also a sweep's, until somebody removes it. */
export interface DeletionObstacle {
  /** After "because". Undefined if an error has named it already. */
  readonly why?: string
  /** The commands that remove it. */
  readonly commands?: readonly string[]
  readonly isProtection: boolean
}

interface RemainingMachine {
  readonly isRunning: boolean
  /** When its timer shuts it down, in milliseconds since the epoch; NaN if unknown. */
  readonly timerAt: number
  /** Whether a shutdown only stops it. */
  readonly keepsDisk: boolean
}

/** What is left of a cluster that was not deleted. */
export interface Remains {
  readonly cluster: ClusterView
  /** Its EC2 instances. */
  readonly machines: readonly RemainingMachine[]
  /** Other resources that cost money: `1 load balancer, 2 volumes`. */
  readonly charged: string
  /** Names of the kinds that could not be listed. */
  readonly unlisted: readonly string[]
  readonly obstacle: DeletionObstacle | undefined
  /** Whether a deletion has failed, rather than been left out. */
  readonly hasFailed: boolean
}

export const mayCostMoney = ({ machines, charged, unlisted }: Remains): boolean =>
  Boolean(machines.length || charged || unlisted.length)

/**
 * Says what still costs money and until when, what a sweep will do, and how to delete the cluster.
 * @param now in milliseconds since the epoch
 * @param command deletes the cluster, unless it is protected
 */
export const describeRemains = (remains: Remains, now: number, command = step('teardown')): string =>
  `${describeCosts(remains, now)} ${describeEnd(remains, now, command)}`

/**
 * Neither termination nor stop protection prevents a shutdown from inside a machine (EC2 User Guide, "Change instance termination
 * protection" and "Enable stop protection"), so the timers still work. That of a stopped machine doesn't run.
 */
function describeCosts(remains: Remains, now: number): string {
  const { cluster, machines, charged, unlisted } = remains
  if (!mayCostMoney(remains)) return 'What is left is free of charge.'
  const running = machines.filter(({ isRunning }) => isRunning)
  const timed = running.filter(({ timerAt }) => timerAt > now && !neverExpires(timerAt))
  const endless = running.length - timed.length
  const disks = machines.length - running.length + timed.filter(({ keepsDisk }) => keepsDisk).length
  const lasting = [
    endless && pluralize(endless, 'instance'),
    disks && `the disks of ${pluralize(disks, 'instance')}`,
    charged,
  ].filter(Boolean)
  // A sweep moves the timers to a hold, but not the tags.
  const last = timed.map(({ timerAt }) => timerAt).reduce(latestTime, cluster.heldUntil)
  const parts = [
    timed.length &&
      `for ${pluralize(timed.length, 'instance')} until ${timed.length > 1 ? 'they shut' : 'it shuts'} down at ${timeTag(last)}`,
    lasting.length && `for ${lasting.join(', ')} until ${cluster.name} is deleted`,
  ].filter(Boolean)
  return [
    parts.length && `Costs continue ${parts.join(', and ')}.`,
    unlisted.length && `Its ${unlisted.join(', ')} could not be listed, and may cost money.`,
  ]
    .filter(Boolean)
    .join(' ')
}

function describeEnd(remains: Remains, now: number, command: string): string {
  const { cluster, obstacle } = remains
  const byAge = cluster.name.startsWith(PULL_REQUEST_PREFIX)
    ? ' (except at the age limit for pull requests, if there is one)'
    : ''
  if (cluster.isProtected)
    return `No sweep deletes it while it is protected${byAge}. To delete it with all of its data, run ${step('teardown', { protect: false })}.`
  if (!obstacle)
    return `${describeSweep(remains, now)} To ${remains.hasFailed ? 'try again' : 'delete it'} now, run ${command}.`
  const { why, commands = [], isProtection } = obstacle
  const refused = `A sweep can’t delete it${isProtection ? byAge : ''}`
  if (!why) return `${refused}. Fix the cause of the error, then run ${command}.`
  const lift = advice({ aws: commands.map((one) => `\n  ${one}`).join(''), local: '' })
  return `${refused}, because ${why}. Fix that, then run ${command}${lift ? `:${lift}` : '.'}`
}

/** After a failure nothing is promised: the sweep's role may lack the same permission. */
function describeSweep({ cluster, unlisted, hasFailed }: Remains, now: number): string {
  // What Kubernetes has created can only be found by the cluster's name.
  if (!cluster.resources && !unlisted.length)
    return 'No sweep finds it, because nothing with rke2-action’s tags is left.'
  if (cluster.hold.state === 'unreadable')
    return cluster.hold.key === undefined
      ? 'No sweep deletes it while its hold-until tag is not a date.'
      : `No sweep deletes it while it has the tag "${cluster.hold.key}".`
  if (cluster.expiry.state === 'unreadable')
    return 'No sweep deletes it while its expires-at tag is not a date.'
  const does = hasFailed ? 'tries again' : 'deletes it'
  const from = endOf(cluster)
  if (from === UNLIMITED) return 'No sweep deletes it, because it has no ttl.'
  if (from === undefined) return `A later sweep ${does}.`
  return from > now
    ? `A scheduled sweep ${does} after ${timeTag(from)}.`
    : `The next scheduled sweep ${does}.`
}
