import type { Choice } from '../../actions/provision-nodes/choose-machines.ts'
import { balancers } from '../../actions/teardown/balancer-leftovers.ts'
import type { Context, ResolvedContext } from '../../context/context.ts'
import { ownership } from '../../context/ownership.ts'
import { machineRequests } from '../../decisions/machines/plan.ts'
import { HOURS_A_MONTH } from '../../decisions/price/price.ts'
import { neverExpires } from '../../decisions/state/expiry.ts'
import { tagKeys, timeOfTag } from '../../decisions/state/tags.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import { ANY_STATE, findInstances, type TaggedInstance } from '../../platform/aws/instances.ts'
import type { Leftover } from '../../platform/aws/leftover.ts'
import { endpointInterfaces } from '../../platform/aws/network-leftovers.ts'
import { knownPricesOf, withPriceList } from '../../platform/aws/prices.ts'
import { sourceFor } from '../../platform/machines/find-machines.ts'
import { chargedNetwork, dataDisksGib } from './charged-resources.ts'
import {
  type ChargedSoFar,
  chargesSoFar,
  endByTimer,
  type Spent,
  snapshotCharge,
  unknownMachines,
} from './cost-so-far.ts'
import { type Cost, chargesOf, costOf, machinesByType } from './hourly-cost.ts'

/** What a cluster costs, or why that is unknown. Prices are never guessed. */
export type Estimate = { readonly cost: Cost } | { readonly unknown: string; readonly isUnexpected?: true }

/**
 * The cost of the cluster after this run, from now until `expires-at`, by AWS's price list. The user's own machines cost nothing per hour. Never throws.
 * @param chosen network and images, when they are known already
 */
export async function estimateCost(context: ResolvedContext, chosen?: Choice): Promise<Estimate> {
  const { aws, clock, spec } = context
  if (!sourceFor(spec).isCharged) return { cost: costOf([], 0) }
  return withPriceList(aws.region, async (price) => {
    const [nodes, expiresAt, dataGib] = await Promise.all([
      context.nodes(),
      context.changes.expiresAt ?? ownership(context).then((owner) => owner.expiresAt),
      dataDisksGib(context, chosen),
    ])
    const machines = machinesByType(nodes, machineRequests(spec))
    const count = [...machines.values()].reduce((sum, one) => sum + one, 0)
    const network = await chargedNetwork(context, { nodes, machines: count }, chosen)
    const priced = await price(
      chargesOf({
        ...network,
        machines,
        region: aws.region,
        volumeGib: spec.volumeSize,
        dataGib,
        balancers: spec.balancer === 'nlb' ? 1 : 0,
      }),
    )
    return {
      cost: costOf(
        priced,
        neverExpires(expiresAt) ? HOURS_A_MONTH : Math.max(0, expiresAt - clock.now()) / 3_600_000,
      ),
    }
  })
}

/**
 * What a cluster has cost so far by AWS's on-demand prices, as far as AWS still lists its resources. Never throws.
 * @param listed its resources, if the caller has them
 */
export function costSoFar(
  { aws, clock }: Pick<Context, 'aws' | 'clock'>,
  cluster: string,
  listed?: ChargedResources,
): Promise<Spent> {
  return withPriceList(
    aws.region,
    async (price) => {
      const now = clock.now()
      const charged = await chargedSoFar(aws, cluster, now, listed)
      const charges = chargesSoFar(charged, aws.region, now)
      const without = unknownMachines(charged.machines)
      if (!charges.length && without) return { unknown: without }
      const usd = (await price(charges)).reduce((sum, one) => sum + one.quantity * one.usd, 0)
      return { usd, ...(without ? { without } : {}) }
    },
    knownPricesOf(aws),
  )
}

/** Reads the price of snapshots once, and returns what given ones have cost so far. Never throws. */
export async function snapshotCosts({
  aws,
  clock,
}: Pick<Context, 'aws' | 'clock'>): Promise<(snapshots: Parameters<typeof snapshotCharge>[0]) => Spent> {
  const now = clock.now()
  const unit = await withPriceList(aws.region, async (price) => {
    const [charged] = await price([snapshotCharge([], aws.region, now)])
    return { usd: charged?.usd ?? 0 }
  })
  return (snapshots) =>
    'unknown' in unit ? unit : { usd: snapshotCharge(snapshots, aws.region, now).quantity * unit.usd }
}

interface ChargedResources {
  /** In any state. */
  readonly instances: readonly TaggedInstance[]
  readonly balancers: readonly Leftover[]
  readonly hasEndpoints: boolean
}

async function chargedSoFar(
  aws: AwsClients,
  cluster: string,
  now: number,
  listed?: ChargedResources,
): Promise<ChargedSoFar> {
  const [instances, existing, endpoints] = await Promise.all([
    listed?.instances ?? findInstances(aws.ec2, { cluster, states: ANY_STATE }),
    listed?.balancers ?? balancers.find(aws, { cluster }),
    listed?.hasEndpoints === false ? [] : endpointInterfaces(aws.ec2, cluster),
  ])
  const machines = instances.map(({ instanceType, firstLaunchedAt, endedAt, reason, tags }) => ({
    instanceType,
    // EC2 does not tell how long a machine was stopped in between, as for a save, so that time counts too.
    launchedAt: firstLaunchedAt,
    endedAt: Number.isNaN(endedAt)
      ? endByTimer(reason?.code, timeOfTag(tags[tagKeys.expiresAt]), now)
      : endedAt,
  }))
  return { machines, balancers: existing.flatMap(({ createdAt }) => createdAt ?? []), endpoints }
}
