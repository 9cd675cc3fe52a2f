import type { Context } from '../../../context/context.ts'
import { defaults } from '../../../decisions/settings/spec.ts'
import { describeUnreadable, timeFrom, workingExpiry } from '../../../decisions/state/expiry.ts'
import { isAfter } from '../../../decisions/state/read-time.ts'
import { timeTag } from '../../../decisions/state/tags.ts'
import { currentAccount } from '../../../platform/aws/account.ts'
import { settingOf, thisStep } from '../../../runtime/next-step.ts'

/** The default `ttl` suits a test on EC2. On the user's own machines, it erases a cluster that was probably meant to stay. */
export function warnOfDefaultLifetime(context: Context): void {
  const { log, spec } = context
  // These clusters end with their job or command, before a sweep could come.
  if (spec.teardown === 'always' || currentAccount().endsWithCommand) return
  const expiry = defaultExpiry(context)
  if (expiry === undefined) return
  log.warning(
    `${spec.clusterName} has the default ttl of ${spec.ttl / 3600} hours: the first sweep after ${timeTag(expiry)} erases RKE2 and all its data from your machines. To keep them, run ${thisStep()} again with a longer lifetime, such as ${settingOf('ttl', '30d')}, or with ${settingOf('protect', true)}`,
  )
}

/** When the cluster expires, in milliseconds since the epoch; undefined if somebody has chosen its lifetime, in this run or earlier. */
function defaultExpiry({ changes, clock, spec: { ttl } }: Context): number | undefined {
  if (changes?.formerExpiry === undefined || 'ttl' in changes.chosen || ttl !== defaults()['ttl'])
    return undefined
  const { formerExpiry: current, expiresAt: requested, view } = changes
  const now = clock.now()
  const expiry = workingExpiry({ current, now, ttl }, requested)
  // It is protected, or somebody has edited its tags.
  const isKeptLonger = expiry > timeFrom(now, ttl) || isAfter(view.hold, expiry) || describeUnreadable(view)
  return isKeptLonger ? undefined : expiry
}
