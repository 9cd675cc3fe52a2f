import { step } from '../../runtime/next-step.ts'
import type { KnownSettings } from '../../settings/stored/kept-settings.ts'
import type { ClusterView } from './cluster-view.ts'
import { NEVER, neverExpires } from './expiry.ts'
import { latestTime, timeTag } from './tags.ts'

/** What a server acts on by itself. */
export interface Applied {
  /** When its timer shuts it down, in milliseconds since the epoch; null without a timer. */
  readonly expiresAt: number | null
  /** How many backups its schedule keeps; null without a schedule. */
  readonly backupKeep: number | null
}

type AppliedLifetime = Pick<ClusterView, 'name' | 'expiresAt' | 'heldUntil' | 'disagreement'>

/** The earliest time of a timer that differs from the tags, in milliseconds since the epoch; undefined if none does. */
export function findStaleTimer(view: AppliedLifetime, servers: readonly Applied[]): number | undefined {
  const end = latestTime(view.expiresAt, view.heldUntil)
  // A timer has whole seconds, and a tag that somebody has typed may have fractions.
  const stale = servers.flatMap(({ expiresAt }) =>
    expiresAt && Math.abs(expiresAt - end) >= 1000 ? expiresAt : [],
  )
  return stale.length ? Math.min(...stale) : undefined
}

/** A warning for a command that reports the end in the tags, and moves no timer. Undefined if the timers agree, or the cluster has expired. */
export function describeStaleTimers(
  view: AppliedLifetime,
  servers: readonly Applied[],
  now: number,
): string | undefined {
  const { name, disagreement } = view
  const end = latestTime(view.expiresAt, view.heldUntil)
  const timer = findStaleTimer(view, servers)
  if (!(end > now)) return undefined
  const remedy = `To move them, run ${step('cluster')}`
  if (disagreement)
    return `${name}: ${disagreement}. A tag doesn’t move the timers of EC2 instances, which may still shut down at the earlier time. ${remedy}`
  if (!timer) return undefined
  const until = end === NEVER ? 'is protected' : `stays until ${timeTag(end)}`
  const shutdown = neverExpires(timer) ? 'never shut down' : `shut down at ${timeTag(timer)}`
  return `${name}: by its tags it ${until}, but its machines ${shutdown}, because a tag doesn’t move their timers. ${remedy}`
}

/** A warning if a server's schedule would delete backups that the stored settings keep. */
export function describeStalePruning(
  name: string,
  settings: KnownSettings,
  servers: readonly Applied[],
): string | undefined {
  const kept = Math.min(...servers.flatMap(({ backupKeep }) => backupKeep ?? []))
  const wanted = Number(settings['backup-keep'])
  return kept < wanted
    ? `${name}: backup-keep is ${wanted}, but a server has missed that change and may delete all but the last ${kept} backups. To update it, run ${step('backup')}`
    : undefined
}
