import type { ResolvedContext } from '../../context/context.ts'
import { NEVER, UNLIMITED } from '../../decisions/state/expiry.ts'
import { timeTag } from '../../decisions/state/tags.ts'
import { settingOf, thisStep } from '../../runtime/next-step.ts'

/** Says what the run does to the end of its cluster. */
export function reportLifetime({
  changes,
  clock,
  log,
  spec: { clusterName: cluster },
}: ResolvedContext): void {
  const { lifetime, formerExpiry: from, expiresAt: to = from } = changes
  if (to === NEVER)
    log.notice(
      `${cluster} is protected. Regardless of its ttl, it can’t be deleted until a run sets ${settingOf('protect', false)}`,
    )
  if (to === NEVER || from === undefined || to === undefined) return
  const before = `${cluster} ${describeFormerEnd(from, clock.now())}`
  if (lifetime === 'unconfirmed') {
    const unchanged = from === UNLIMITED ? 'still never expires' : `still expires at ${timeTag(from)}`
    log.warning(
      `${cluster} ${unchanged}, because ttl doesn’t shorten the life of a running cluster. To end it earlier, run ${thisStep()} again with ${settingOf('confirm', cluster)}`,
    )
  } else if (to === UNLIMITED && from !== to) log.notice(`${before}. It has no ttl, so it never expires`)
  else if (to < from) log.warning(`${before}. With the new ttl, it expires earlier, at ${timeTag(to)}`)
  else if (to > from) log.notice(`${before}. With the new ttl, it expires at ${timeTag(to)}`)
}

function describeFormerEnd(expiresAt: number, now: number): string {
  if (expiresAt === NEVER) return 'is no longer protected'
  if (expiresAt === UNLIMITED) return 'had no ttl'
  return `${expiresAt <= now ? 'expired' : 'was due to expire'} at ${timeTag(expiresAt)}`
}
