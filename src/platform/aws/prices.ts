import { type PricingClient, paginateGetProducts } from '@aws-sdk/client-pricing'
import * as z from 'zod'
import type { Charge } from '../../decisions/price/price.ts'
import type { Rate } from '../../decisions/price/price-list.ts'
import { priceListRegion } from '../../decisions/price/price-list.ts'
import { UserError } from '../../runtime/errors.ts'
import { type AwsClients, priceListClient } from './clients.ts'
import { awsCode } from './errors.ts'
import { describeFailedCall, isUnexpectedRefusal } from './fallback.ts'
import { allPages } from './pages.ts'

/** The fields of a price list entry that are used. AWS only documents the format by example, so most are optional. */
const entrySchema = z.object({
  product: z.object({ attributes: z.record(z.string(), z.string()) }),
  terms: z.object({
    OnDemand: z
      .record(
        z.string(),
        z.object({
          priceDimensions: z.record(
            z.string(),
            z.object({
              unit: z.string(),
              /** Start of a price tier. The first one starts at 0. */
              beginRange: z.string().optional(),
              pricePerUnit: z.object({ USD: z.string().optional() }),
            }),
          ),
        }),
      )
      .optional(),
  }),
})

/** The on-demand price of one unit, in USD. @throws Error if the list has no such price, or several, or can't be read */
export async function readPrice(pricing: PricingClient, rate: Rate): Promise<number> {
  const found = new Set<number>()
  for (const entry of await entriesOf(pricing, rate))
    for (const price of pricesIn(entry, rate)) if (price > 0) found.add(price)
  const [price] = found
  if (price === undefined) throw new Error(`the price list has no price for ${rate.what}`)
  if (found.size > 1) throw new Error(`the price list has ${found.size} prices for ${rate.what}`)
  return price
}

async function entriesOf(client: PricingClient, { serviceCode, attributes }: Rate): Promise<string[]> {
  const Filters = Object.entries(attributes).map(([Field, Value]) => ({
    Type: 'TERM_MATCH' as const,
    Field,
    Value,
  }))
  const pages = paginateGetProducts({ client }, { ServiceCode: serviceCode, Filters })
  return (await allPages(pages, 'PriceList')).map(String)
}

function pricesIn(entry: string, { unit, usageType }: Rate): number[] {
  const { product, terms } = entrySchema.parse(JSON.parse(entry))
  if (usageType && !usageType.test(product.attributes['usagetype'] ?? '')) return []
  return Object.values(terms.OnDemand ?? {})
    .flatMap((offer) => Object.values(offer.priceDimensions))
    .filter((dimension) => dimension.unit === unit && (dimension.beginRange ?? '0') === '0')
    .map((dimension) => Number(dimension.pricePerUnit.USD ?? 0))
}

type KnownPrices = Map<string, Promise<number>>

const pricesByRun = new WeakMap<AwsClients, KnownPrices>()

/** A run that reports many clusters reads each price once. */
export function knownPricesOf(aws: AwsClients): KnownPrices {
  const known = pricesByRun.get(aws) ?? new Map()
  pricesByRun.set(aws, known)
  return known
}

type Price = (charges: readonly Charge[]) => Promise<(Charge & { usd: number })[]>

export async function withPriceList<Result>(
  region: string,
  estimate: (price: Price) => Promise<Result>,
  known: KnownPrices = new Map(),
): Promise<Result | { readonly unknown: string }> {
  const listRegion = priceListRegion(region)
  if (!listRegion) return { unknown: `AWS has no price list in USD for ${region}` }
  const pricing = priceListClient(listRegion)
  const priced = async (charge: Charge) => {
    const key = JSON.stringify({ ...charge.rate, usageType: charge.rate.usageType?.source })
    const usd = known.get(key) ?? readPrice(pricing, charge.rate)
    known.set(key, usd)
    return { ...charge, usd: await usd }
  }
  try {
    return await estimate((charges) => Promise.all(charges.map(priced)))
  } catch (error) {
    return { unknown: reasonOf(error), ...(isUnexpectedRefusal(error) && { isUnexpected: true }) }
  }
}

function reasonOf(error: unknown): string {
  if (awsCode(error) === 'AccessDenied')
    return 'the role of this run may not read AWS’s price list: allow pricing:GetProducts'
  // Our own errors say what is missing.
  if (error instanceof UserError) return error.message
  return `AWS’s price list cannot be read: ${describeFailedCall(error)}`
}
