import type { ResolvedContext } from '../../context/context.ts'
import { capacityOptions } from '../../decisions/machines/capacity-options.ts'
import { lacksMachines, launchPlan, type PoolRequest } from '../../decisions/machines/launch-plan.ts'
import {
  type MachinePool,
  machinePools,
  poolFaults,
  type TypeFacts,
} from '../../decisions/machines/machine-pools.ts'
import { type PlannedMachines, plannedMachines } from '../../decisions/machines/plan.ts'
import { requestedRanges } from '../../decisions/network/group-rules.ts'
import { type ClusterNodes, subnetsInUse } from '../../decisions/state/nodes.ts'
import { timeTag } from '../../decisions/state/tags.ts'
import { chooseCopied, chooseImage } from '../../features/machine-images/choose-image.ts'
import { canFallBack, describeFailedCall, warnOfFallback } from '../../platform/aws/fallback.ts'
import type { Image } from '../../platform/aws/find-image.ts'
import { describeTypes } from '../../platform/aws/instance-types.ts'
import { findNetwork, type Network } from '../../platform/aws/network.ts'
import { allOf } from '../../runtime/all-of.ts'
import { hintOf, messageOf, UserError } from '../../runtime/errors.ts'
import { fetchWithRetry } from '../../runtime/http-request.ts'
import type { RetryOptions } from '../../runtime/retry-request.ts'
import { originOf } from '../../runtime/shown-url.ts'
import { RUNNER } from '../../settings/table/access.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { checkNodeRights } from './check-node-rights.ts'
import { checkSecurityGroups, planNetwork, validateNetwork } from './choose-network.ts'
import { chooseVersion } from './choose-version.ts'
import { type PlannedEndpoints, planEndpoints } from './plan-endpoints.ts'
import { assertGroupsDetached } from './removed-groups.ts'

/** A pool of machines with all that its launches need. */
export interface ChosenPool extends MachinePool, PoolRequest {
  readonly imageFound: Image
}

/** Everything that is looked up before anything is created, so that an invalid setting costs nothing. */
export interface Choice {
  readonly network: Network
  /** VPC endpoints that are missing in the network. */
  readonly endpoints: PlannedEndpoints
  readonly ranges: ClientRanges
  /** The servers' pool comes first. A pool is left out if it needs no new machine and could not launch one. */
  readonly pools: readonly ChosenPool[]
  readonly rke2Version: string
  /** The cluster's machines before the run. */
  readonly existing: ClusterNodes
  /** The machines that are missing. */
  readonly launches: readonly PlannedMachines[]
}

/** @throws UserError with every invalid setting */
export async function chooseMachines(context: ResolvedContext): Promise<Choice> {
  const { spec } = context
  const existing = await context.nodes()
  assertGroupsDetached(context, existing)
  const found = await lookUpAndValidate(context, existing)
  reportChoice(context, found)
  const launches = plannedMachines(launchPlan(spec.clusterName, found.pools, existing), spec.volumeSize)
  return { ...found, launches }
}

type Lookups = Omit<Choice, 'launches'>

/** Runs all lookups at the same time, so that their errors are reported together. */
async function lookUpAndValidate(context: ResolvedContext, existing: ClusterNodes): Promise<Lookups> {
  const { spec, aws, log } = context
  const requested = machinePools(spec)
  const types = describeTypes(
    aws.ec2,
    requested.flatMap(({ instanceTypes }) => instanceTypes),
    (error) => {
      if (!canFallBack(error, context.signal)) throw error
      warnOfFallback(context, 'every zone is taken to offer the instance types', describeFailedCall(error))
    },
  )
  const networkLookup = spec.createVpc
    ? planNetwork(context, requested, types)
    : findNetwork(aws.ec2, spec, subnetsInUse(existing))
  const version = chooseVersion(context, existing)
  const faults = new Set<string>()
  // Some lookups only matter for a launch. If the affected pools lack no machine, a fault is only a warning.
  const forLaunch = <T>(affected: readonly MachinePool[], lookup: Promise<T>) =>
    lookup.catch((error: unknown) => {
      if (!(error instanceof UserError)) throw error
      if (affected.some((pool) => lacksMachines(pool, existing))) throw error
      faults.add(error.message)
      return undefined
    })
  const [found, endpoints, ranges, chosen, rke2Version] = await allOf([
    Promise.all([networkLookup, context.balancer()]).then(([network, balancer]) => {
      const newBalancer = spec.balancer === 'nlb' && !balancer
      return validateNetwork(network, context, { nodes: existing, newBalancer })
    }),
    networkLookup.then((network) => planEndpoints(context, network)),
    clientRanges(spec, { log: context.log.info, signal: context.signal }),
    Promise.all([networkLookup, types]).then(([network, facts]) => {
      const choose = poolChooser(context, zonesOf(network), facts, version)
      return allOf(requested.map((pool) => forLaunch([pool], choose(pool))))
    }),
    version,
    forLaunch(requested, checkNodeRights(context)),
    networkLookup.then(({ vpcId }) => forLaunch(requested, checkSecurityGroups(context, vpcId))),
  ])
  const pools = chosen.filter((pool) => pool !== undefined)
  if (faults.size)
    log.warning(
      `some machines of ${spec.clusterName} could not be added or replaced later:\n${[...faults].join('\n')}`,
    )
  return { network: found, endpoints, ranges, pools, rke2Version, existing }
}

function reportChoice({ log, copy }: ResolvedContext, { network, pools, rke2Version }: Lookups): void {
  if (copy)
    log.info(`a copy of ${copy.name}, which was saved from ${copy.cluster} at ${timeTag(copy.savedAt)}`)
  if (network.chosen) log.info(network.chosen)
  log.info(`RKE2 ${rke2Version} in ${zonesOf(network).join(', ')}`)
  for (const { imageFound, instanceTypes, group, copied } of pools) {
    const image = `${copied ? 'the saved disks' : imageFound.id} (${imageFound.architecture})`
    log.info(`${group ?? 'servers'}: ${instanceTypes.join(', ')} with ${image}${describeBaked(imageFound)}`)
  }
}

/** Says where a baked image comes from, because the user won't recognize its id. */
const describeBaked = ({ baked }: Image) =>
  baked ? `, which has RKE2 installed: made by bake-image at ${baked.at} from ${baked.from}` : ''

const zonesOf = (network: Network) => network.subnets.map((subnet) => subnet.zone)

function poolChooser(
  context: ResolvedContext,
  zones: readonly string[],
  facts: ReadonlyMap<string, TypeFacts>,
  version: Promise<string>,
) {
  const { aws, copy } = context
  const place = { region: aws.region, zones }
  const images = new Map<string, Promise<Image>>()
  return async (pool: MachinePool): Promise<ChosenPool> => {
    const faults = poolFaults(pool, (name) => facts.get(name), place)
    if (faults.length)
      throw new UserError(faults.join('\n'), {
        code: 'instance-type-unusable',
        hint: 'Nothing was changed. Choose other instance types.',
      })
    const architecture = facts.get(pool.instanceTypes[0] ?? '')?.architecture ?? 'amd64'
    const capacity = capacityOptions({ ...pool, zones, offered: (name) => facts.get(name)?.zones ?? zones })
    const copied = copy ? await chooseCopied(context, copy, { ...pool, architecture, capacity }) : []
    if (copied[0]) return { ...pool, capacity, copied, imageFound: copied[0].image }
    const key = `${pool.image} ${architecture}`
    const image = images.get(key) ?? chooseImage(context, { image: pool.image, architecture, version })
    images.set(key, image)
    return { ...pool, capacity, imageFound: await image }
  }
}

const TIMEOUT_MS = 10_000
const ADDRESS = /^\d{1,3}(\.\d{1,3}){3}$/

/** Ranges outside the VPC. */
export interface ClientRanges {
  /** The ranges that may reach the API. */
  readonly allowed: readonly string[]
  /** The ranges that may reach the exposed ports. */
  readonly exposed: readonly string[]
  /** The range that `runner` stands for, if a setting has it. */
  readonly runner?: string
}

/** The ranges in the settings, with `runner` replaced by its public address. @throws UserError when that can't be determined */
export async function clientRanges(spec: ClusterSpec, retry: RetryOptions = {}): Promise<ClientRanges> {
  const ranges = requestedRanges(spec)
  if (![...ranges.allowed, ...ranges.exposed].includes(RUNNER)) return ranges
  const input = ranges.allowed.includes(RUNNER) ? 'allowed-cidrs' : 'expose-cidrs'
  const own = `${await ownAddress(spec.addressUrl, input, retry)}/32`
  const resolve = (some: readonly string[]) => some.map((range) => (range === RUNNER ? own : range))
  return { allowed: resolve(ranges.allowed), exposed: resolve(ranges.exposed), runner: own }
}

async function ownAddress(url: string, input: string, retry: RetryOptions): Promise<string> {
  const answer = await fetchWithRetry(url, { method: 'GET', timeoutMs: TIMEOUT_MS, ...retry }).catch(
    (cause) => {
      retry.signal?.throwIfAborted()
      throw unknownAddress(input, `${originOf(url)}: ${messageOf(cause)}`, cause)
    },
  )
  const address = answer.text.trim()
  if (ADDRESS.test(address)) return address
  throw unknownAddress(input, `${originOf(url)} did not return an IPv4 address (status ${answer.status})`)
}

const unknownAddress = (input: string, what: string, cause?: unknown) =>
  new UserError(`${input}: the public address of this machine is unknown: ${what}`, {
    code: 'own-address-unknown',
    hint: hintOf(cause) ?? 'Replace "runner" with this machine’s CIDR range, or set another address-url.',
    cause,
  })
