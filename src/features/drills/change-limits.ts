import type * as z from 'zod'
import { duration, text } from '../../decisions/values/values.ts'
import type { TrafficLimits } from './evaluate-traffic.ts'
import { RESTART_SECONDS, type TrafficInputs, WRITE_GAP_SECONDS } from './traffic-inputs.ts'

const FAILED_PERCENT = 1
/** The pace of drill-requests.py during a change. */
const WRITES_A_SECOND = 5

const percent = text(/^(100|\d{1,2}(\.\d{1,3})?) ?%$/, 'must be a percentage, such as 0.5%').transform(
  (share) => Number.parseFloat(share),
)

/** Inputs of `upgrade` and `scale`. Their defaults depend on the cluster, so action.yml has none. */
export const changeLimitInputs = {
  'max-failed-writes': percent
    .optional()
    .meta({ valueName: 'PERCENT' })
    .describe(
      `Share of API writes that may fail, such as 0.5%. Default: ${FAILED_PERCENT}%, but at least ${WRITE_GAP_SECONDS * WRITES_A_SECOND} writes; no limit with a single server or without a load balancer.`,
    ),
  'longest-server-outage': duration
    .optional()
    .describe(
      `How long one server’s API or etcd may be down. Default: ${RESTART_SECONDS}s, or \`longest-write-gap\` if that is longer; no limit with a single server.`,
    ),
}

export type ChangeLimitInputs = z.output<z.ZodObject<typeof changeLimitInputs>> &
  Pick<TrafficInputs, 'longest-write-gap'>

/**
 * The limits for the API during an upgrade or a change of size; times in ms.
 * @param change `servers` is the number of servers that exist both before and after the change
 */
export function limitsOfChange(
  given: ChangeLimitInputs,
  change: { servers: number; hasBalancer: boolean; restartsServer: boolean },
): TrafficLimits {
  const { servers, hasBalancer, restartsServer } = change
  const isSingle = servers < 2
  const gap = given['longest-write-gap'] ?? (isSingle && restartsServer ? RESTART_SECONDS : WRITE_GAP_SECONDS)
  const outage = given['longest-server-outage'] ?? (isSingle ? undefined : Math.max(gap, RESTART_SECONDS))
  const share = given['max-failed-writes']
  // In a short run, even one allowed gap is a large share of the writes, so there is a minimum.
  const usual = { percent: FAILED_PERCENT, atLeast: Math.max(gap, WRITE_GAP_SECONDS) * WRITES_A_SECOND }
  // Only a load balancer with another server behind it keeps writes away from a server that restarts.
  const byDefault = hasBalancer && !isSingle ? usual : undefined
  return {
    writeGap: gap * 1000,
    serverOutage: outage && outage * 1000,
    failedWrites: share === undefined ? byDefault : { percent: share, atLeast: 0 },
  }
}
