import type { Context, ResolvedContext } from '../../context/context.ts'
import { awaitWithinTimeout } from '../../context/retry-until-visible.ts'
import type { CapacityOption } from '../../decisions/machines/capacity-options.ts'
import { machineDisks } from '../../decisions/machines/disks.ts'
import { launchDelays } from '../../decisions/machines/launch-pace.ts'
import { launchPlan, type PlannedLaunch } from '../../decisions/machines/launch-plan.ts'
import { type ClusterNode, type ClusterNodes, nodePrefixOf, type Role } from '../../decisions/state/nodes.ts'
import { stopsOnShutdown } from '../../decisions/state/shutdown.ts'
import { launchTags, type Tags, tagKeys } from '../../decisions/state/tags.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import type { Launch } from '../../platform/aws/launch-instances.ts'
import { bootScript } from '../../platform/nodes/boot.ts'
import { runForEach } from '../../platform/nodes/run-together.ts'
import { onAws } from '../../runtime/advice.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { pluralize, pluralizeAll } from '../../runtime/pluralize.ts'
import { required } from '../../runtime/required.ts'
import type { Choice, ChosenPool } from './choose-machines.ts'
import { awaitStarted, launchOnce } from './launch-once.ts'
import { tryCapacityOptions } from './try-capacity-options.ts'

export interface LaunchSettings {
  readonly choice: Choice
  readonly securityGroup: string
  readonly instanceProfiles: Readonly<Record<Role, string>>
  /** DNS name of the load balancer, if there is one. */
  readonly balancer?: string | undefined
  readonly tags: Tags
  /** Milliseconds since the epoch. */
  readonly expiresAt: number
}

/**
 * Launches missing machines, as fast as EC2's rate limits allow, and waits until they have started.
 * @returns their ids
 * @throws UserError when there is no capacity, EC2 refuses, or a machine is terminated at its start
 */
export async function launchMachines(context: ResolvedContext, settings: LaunchSettings): Promise<string[]> {
  const { spec, clock, log } = context
  const existing = await context.nodes()
  const plans = launchPlan(spec.clusterName, settings.choice.pools, existing)
  const present = existing.servers.length + existing.agents.length
  if (!plans.some(({ launches }) => launches.length)) {
    log.info(`${pluralizeAll(present, 'machine')} ${present === 1 ? 'already exists' : 'already exist'}`)
    return []
  }
  const prefix = context.copy?.nodePrefix ?? nodePrefixOf(spec.clusterName, existing)
  const tags = { ...settings.tags, ...(prefix === spec.clusterName ? {} : { [tagKeys.nodePrefix]: prefix }) }
  const all = plans.flatMap(({ pool, load, launches }) =>
    launches.map((planned) => ({ pool, load, planned: { ...planned, prefix } })),
  )
  const delays = launchDelays(all.map(({ planned }) => planned.count))
  const launched: string[] = []
  const launches = all.map((request, index) => ({ request, delaySeconds: delays[index] ?? 0 }))
  const launchAfterDelay = async (
    launchContext: ResolvedContext,
    { request, delaySeconds }: (typeof launches)[number],
  ) => {
    await clock.sleep(delaySeconds * 1000, launchContext.signal)
    await tryCapacityOptions(launchContext, request, async (planned, option) => {
      const launch = launchAt(launchContext, { ...settings, tags }, { pool: request.pool, planned, option })
      const instances = await launchOnce(launchContext, launch)
      launched.push(...instances.map(({ id }) => id))
      return instances.length
    })
  }
  // One launch goes first: EC2 refuses a new instance profile for some seconds, and if all launches retried
  // meanwhile, they would use up the rate limit.
  await runForEach(context, launches.slice(0, 1), launchAfterDelay)
  await runForEach(context, launches.slice(1), launchAfterDelay)
  await awaitStarted(context, launched)
  return launched
}

function launchAt(
  { clock, copy, spec }: ResolvedContext,
  { choice, ...settings }: LaunchSettings,
  { pool, planned, option }: { pool: ChosenPool; planned: PlannedLaunch; option: CapacityOption },
): Omit<Launch, 'clientToken'> {
  const { rke2Version, network } = choice
  const subnet = network.subnets.find(({ zone }) => zone === option.zone)
  // verify-ha uses this tag to explain why a zone has too many servers.
  const plannedZone =
    pool.role === 'server' && option.zone !== planned.first.zone ? planned.first.zone : undefined
  // Termination protection follows later: any role can set it at a launch, but not every role can lift it.
  const stops =
    stopsOnShutdown({ start: clock.now(), end: settings.expiresAt }) && option.capacityType !== 'spot'
  return {
    count: planned.count,
    minCount: 1,
    capacityType: option.capacityType,
    imageId: pool.imageFound.id,
    disks: machineDisks(pool.imageFound, spec.volumeSize),
    hopLimit: spec.metadataHopLimit,
    instanceType: option.instanceType,
    subnetId: required(subnet, `the subnet in ${option.zone}`).id,
    securityGroupIds: [settings.securityGroup, ...spec.securityGroupIds],
    instanceProfile: settings.instanceProfiles[planned.role],
    userData: bootScript(spec, {
      version: rke2Version,
      expiresAt: settings.expiresAt,
    }),
    ...(stops && { stopsOnShutdown: true }),
    tags: {
      ...settings.tags,
      ...launchTags({ ...planned, plannedZone, rke2Version, wanted: spec }),
      ...(stops && { [tagKeys.protection]: 'shutdown' }),
    },
    ...(planned.copied && copy?.describeLaunch(spec, planned.copied, settings)),
  }
}

const isRunning = ({ state, privateIp, isBeingReplaced }: ClusterNode) =>
  state === 'running' && privateIp !== '' && !isBeingReplaced

/** Waits until every machine of the cluster is running. @returns the machines, because another call may list fewer for a while */
export async function awaitRunning(context: Context): Promise<ClusterNodes> {
  const { spec } = context
  const wanted = spec.servers + spec.agents
  return await awaitWithinTimeout(context, {
    ...currentCloud().slowPolling,
    what: pluralize(wanted, 'running machine'),
    next: onAws(`Check the state reason of the instances in the EC2 console, then run ${thisStep()} again.`),
    probe: async () => {
      const nodes = await context.nodes()
      const servers = nodes.servers.filter(isRunning).length
      const agents = nodes.agents.filter(isRunning).length
      // Roles are counted separately: extra agents don't replace a missing server.
      if (servers >= spec.servers && agents >= spec.agents) return { done: nodes }
      return {
        notYet: `${servers} of ${pluralize(spec.servers, 'server')} running, ${agents} of ${pluralize(spec.agents, 'agent')}`,
      }
    },
  })
}
