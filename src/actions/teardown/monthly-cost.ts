import { type Lasting, monthlyCharges } from '../../decisions/price/price.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import { knownPricesOf, withPriceList } from '../../platform/aws/prices.ts'

/** What a resource costs in USD a month, to the cent; null if AWS's price list doesn't say. Never throws. */
export async function monthlyCost(aws: AwsClients, resource: Lasting): Promise<number | null> {
  const charges = monthlyCharges(resource, aws.region)
  const priced = charges.length
    ? await withPriceList(aws.region, (price) => price(charges), knownPricesOf(aws))
    : []
  if ('unknown' in priced) return null
  return Math.round(priced.reduce((sum, one) => sum + one.quantity * one.usd, 0) * 100) / 100
}
