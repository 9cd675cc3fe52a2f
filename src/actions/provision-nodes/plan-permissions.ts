import type { Context, ResolvedContext } from '../../context/context.ts'
import { ownerTags } from '../../context/ownership.ts'
import type { PlannedMachines, PlannedResource } from '../../decisions/machines/plan.ts'
import { names } from '../../decisions/state/names.ts'
import { launchTags, type Tags } from '../../decisions/state/tags.ts'
import { type DryRun, tryCreateSecurityGroup, tryCreateVpc, tryLaunch } from '../../platform/aws/dry-run.ts'
import { findSecurityGroups } from '../../platform/aws/security-groups.ts'
import { isOrAre } from '../../runtime/pluralize.ts'
import { required } from '../../runtime/required.ts'
import type { Choice } from './choose-machines.ts'

/** A call that a run would make, tried with EC2's DryRun. */
export interface TriedCall extends DryRun {
  readonly call: string
}

/** The distinct refusals of these calls, each with the calls that it applies to. */
export function refusalsOf(calls: readonly TriedCall[]): { message: string; hint: string | undefined }[] {
  const refused = calls.filter(({ refusal }) => refusal)
  return [...new Set(refused.map(({ refusal }) => refusal))].map((refusal) => {
    const same = refused.filter((one) => one.refusal === refusal)
    const names = same.map(({ call }) => call).join(' and ')
    return { message: `${names} ${isOrAre(same.length)} refused: ${refusal}`, hint: same[0]?.hint }
  })
}

/** Tries the calls that create paid resources or come first, one for each kind of launch. EC2 executes none of them. */
export async function planPermissions(
  context: ResolvedContext,
  choice: Choice,
  resources: readonly PlannedResource[],
): Promise<TriedCall[]> {
  const { aws, spec } = context
  const tags = await ownerTags(context)
  const { vpcId } = choice.network
  if (!vpcId) {
    const options = { name: names.vpc(spec.clusterName), cidr: spec.vpcCidr, tags }
    const [vpc, launches] = await Promise.all([
      tryCreateVpc(aws.ec2, options),
      tryLaunches(context, choice, tags),
    ])
    // Launches are tried in the default VPC, so only a refusal that concerns the whole account counts.
    return [{ call: `ec2:CreateVpc ${spec.vpcCidr}`, ...vpc }, ...launches.filter(({ hint }) => hint)]
  }
  const groups = resources.filter(({ kind, change }) => kind === 'security group' && change === 'create')
  const triedGroups = groups.map(async ({ name }) => ({
    call: `ec2:CreateSecurityGroup ${name}`,
    ...(await tryCreateSecurityGroup(aws.ec2, { name, vpcId, tags })),
  }))
  return (await Promise.all([...triedGroups, tryLaunches(context, choice, tags)])).flat()
}

/** Tries a launch of each kind. */
export async function tryLaunches({ aws, spec }: Context, choice: Choice, tags: Tags): Promise<TriedCall[]> {
  const groups = await findSecurityGroups(aws.ec2, { cluster: spec.clusterName })
  const nodesGroup = groups.find(({ name }) => name === names.nodesSecurityGroup(spec.clusterName))
  const { rke2Version, launches } = choice
  return Promise.all(
    onePerKind(launches).map(async (launch) => ({
      call: `ec2:RunInstances ${launch.role} ${launch.first.instanceType}`,
      ...(await tryLaunch(aws.ec2, {
        count: launch.count,
        minCount: 1,
        capacityType: launch.first.capacityType,
        imageId: imageOf(choice, launch),
        disks: launch.disks,
        hopLimit: spec.metadataHopLimit,
        instanceType: launch.first.instanceType,
        subnetId: choice.network.subnets.find(({ zone }) => zone === launch.first.zone)?.id ?? '',
        securityGroupIds: nodesGroup ? [nodesGroup.id, ...spec.securityGroupIds] : [],
        instanceProfile: spec.instanceProfile ?? '',
        tags: { ...tags, ...launchTags({ ...launch, plannedZone: undefined, rke2Version, wanted: spec }) },
      })),
    })),
  )
}

/** The largest launch of each role and type: when that one is allowed, smaller ones are too. */
function onePerKind(launches: readonly PlannedMachines[]): PlannedMachines[] {
  const largest = new Map<string, PlannedMachines>()
  for (const launch of launches) {
    const kind = `${launch.role} ${launch.first.instanceType} ${launch.first.capacityType}`
    if (launch.count > (largest.get(kind)?.count ?? 0)) largest.set(kind, launch)
  }
  return [...largest.values()]
}

function imageOf({ pools }: Choice, launch: PlannedMachines): string {
  const pool = pools.find(({ role, group }) => role === launch.role && group === launch.group)
  return required(pool, `the pool of a planned ${launch.role}`).imageFound.id
}
