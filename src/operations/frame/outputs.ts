import type { Context } from '../../context/context.ts'
import { describeBursting, HOURS_A_MONTH, usdText } from '../../decisions/price/price.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { timeTag } from '../../decisions/state/tags.ts'
import { type Estimate, estimateCost } from '../../phases/plan/estimate-cost.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import { states } from '../../platform/github/job-files.ts'
import type { ActionIo } from '../../runtime/define-action.ts'

export type ClusterOutput = 'cluster' | 'rke2-version' | 'expires-at'

/** Sets the outputs that are already known. */
export async function setClusterOutputs(context: Context, io: ActionIo<ClusterOutput>): Promise<void> {
  const [{ servers, agents }, balancer] = await Promise.all([context.nodes(), context.balancer()])
  const host = balancer?.host ?? (context.spec.balancer === 'none' ? servers[0]?.privateIp : undefined)
  // The load balancer's name means nothing on the host of a local cloud.
  const relays = host ? await currentCloud().findRelays?.(host) : undefined
  const api = relays?.[6443]
  const endpoint = host && `https://${api ?? `${host}:6443`}`
  const { expose } = context.spec
  const addressesOf = (nodes: readonly ClusterNode[]) =>
    nodes.map(({ name, privateIp }) => ({ name, address: privateIp }))
  io.output(
    'cluster',
    JSON.stringify({
      name: context.spec.clusterName,
      region: context.aws.region,
      endpoint,
      host: api?.replace(/:\d+$/, '') ?? host,
      exposed:
        host && expose.length
          ? Object.fromEntries(expose.map((port) => [port, relays ? relays[port] : `${host}:${port}`]))
          : undefined,
      servers: addressesOf(servers),
      agents: addressesOf(agents),
    }),
  )
  const node = [...servers, ...agents][0]
  if (!node) return
  io.output('rke2-version', node.rke2Version)
  if (Number.isNaN(node.expiresAt)) return
  io.output('expires-at', timeTag(node.expiresAt))
  states.expiry.save(io, timeTag(node.expiresAt))
}

export type CostOutput = 'cost-estimate-usd'
type CostIo = Pick<ActionIo<CostOutput>, 'log' | 'output'>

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
export const estimateAndReportCost = async (context: Context, io: CostIo): Promise<void> =>
  currentCloud().hasPrices
    ? reportCost(await estimateCost(context), io)
    : io.output('cost-estimate-usd', usdText(0))
