import type { ResolvedContext } from '../../context/context.ts'
import { HOURS_A_MONTH, usdText } from '../../decisions/price/price.ts'
import type { CostIo } from '../../operations/outputs.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import { type Estimate, estimateCost } from './estimate-cost.ts'
import { describeBursting } from './hourly-cost.ts'

/** Sets the output and logs the cost, or why it is unknown. */
export function reportCost(estimate: Estimate, { log, output }: CostIo): void {
  if ('unknown' in estimate) {
    output('cost-estimate-usd', '')
    log[estimate.isUnexpected ? 'warning' : 'info'](`no cost estimate: ${estimate.unknown}`, { type: 'cost' })
    return
  }
  const { lines, usdPerHour, usdUntilExpiry, hours } = estimate.cost
  output('cost-estimate-usd', usdText(usdUntilExpiry))
  if (!lines.length) {
    log.info(
      'cost: nothing per hour for your own machines; each script that Systems Manager runs on them is extra',
      { type: 'cost', usdPerHour },
    )
    return
  }
  const bursting = describeBursting(estimate.cost)
  log.info(
    `cost: ${usdPerHour.toFixed(3)} USD per hour, ${usdText(usdUntilExpiry)} USD ${hours === HOURS_A_MONTH ? 'a month' : `until expires-at in ${hours.toFixed(1)} h`}; ${bursting ? `traffic and ${bursting} are` : 'traffic is'} extra`,
    { type: 'cost', usdPerHour },
  )
}

/** Estimates the cost and reports it. Never throws. */
export const estimateAndReportCost = async (context: ResolvedContext, io: CostIo): Promise<void> =>
  currentCloud().hasPrices
    ? reportCost(await estimateCost(context), io)
    : io.output('cost-estimate-usd', usdText(0))
