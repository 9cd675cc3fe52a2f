import { hasSucceeded, type Invariant } from './turn.ts'

/** What was on one of the user's own machines before us is there after us, and what we have installed is not. */
export const hostsKept: Invariant = function* (turn) {
  const { operation, before, after, dryRun, line } = turn
  for (const { hostname, software, hasOurs } of before.hosts) {
    const host = after.hosts.find((one) => one.hostname === hostname)
    const lost = software.filter((one) => !host?.software.includes(one))
    if (lost.length) yield [`${operation} has removed the user’s own software`, `${lost} from ${hostname}`]
    const isNamed = !dryRun || dryRun.text.includes(hostname)
    if (hasOurs && !host?.hasOurs && operation !== 'up' && !isNamed)
      yield [`${operation} has uninstalled RKE2 from a machine that its dry run didn’t name`, hostname]
    const isDeleted = operation === 'down' && line.cluster === 'shop' && !line.options['only-own']
    if (isDeleted && hasSucceeded(turn) && host?.hasOurs)
      yield ['down has left our RKE2 on a machine', hostname]
  }
}
