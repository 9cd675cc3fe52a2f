import { isDeepStrictEqual } from 'node:util'
import type {
  CreateTargetGroupInput,
  DeleteTargetGroupInput,
  DescribeTargetGroupsInput,
  ModifyTargetGroupInput,
  TargetGroup as TargetGroupView,
} from '@aws-sdk/client-elastic-load-balancing-v2'
import { AwsFault } from '../../wire/service.ts'
import { HEALTH_CHECK, type TargetGroup, targetGroupAttributes } from '../../world/target-group.ts'
import type { World } from '../../world/world.ts'
import type { Cloud } from '../cloud.ts'
import { paginate } from '../paginate.ts'
import { enforceQuota } from '../quotas/quota-table.ts'
import { checkName, elbArn, groupByArn, resourceId } from './find.ts'
import { healthCheckOf } from './health-check-settings.ts'
import { startHealthChecks } from './health-checks.ts'
import { tagResource } from './tags.ts'
import { balancerFor } from './target-context.ts'

const PAGE = 400

/** Idempotent for the same settings. @throws AwsFault DuplicateTargetGroupName */
export function createTargetGroup(cloud: Cloud, input: CreateTargetGroupInput) {
  const { world } = cloud
  const name = input.Name ?? ''
  checkName(name, 'Target group')
  checkTargetGroupInput(world, input)
  const targetType = input.TargetType === 'ip' ? 'ip' : 'instance'
  const wanted = {
    port: input.Port ?? 0,
    targetType,
    vpcId: input.VpcId ?? '',
    healthCheck: healthCheckOf(input, HEALTH_CHECK),
  } as const
  const existing = sameNamed(world, name, wanted)
  const group: TargetGroup = existing ?? {
    ...wanted,
    name,
    arn: elbArn(world, `targetgroup/${name}/${resourceId(world, name)}`),
    attributes: targetGroupAttributes(targetType),
    targets: new Map(),
  }
  if (!existing) {
    enforceQuota(world, 'L-B22855CB', world.targetGroups.size + 1)
    tagResource(world, group.arn, input.Tags)
    world.targetGroups.set(group.arn, group)
    startHealthChecks(cloud, group.arn)
  }
  return { TargetGroups: [groupView(world, group)] }
}

function checkTargetGroupInput(world: World, input: CreateTargetGroupInput): void {
  if (input.Protocol !== 'TCP')
    throw new AwsFault('InvalidConfigurationRequest', 'the local cloud supports only TCP target groups')
  if (input.TargetType !== undefined && input.TargetType !== 'instance' && input.TargetType !== 'ip')
    throw new AwsFault(
      'InvalidConfigurationRequest',
      `the local cloud does not support the target type ${input.TargetType}`,
    )
  if (input.Port === undefined) throw new AwsFault('ValidationError', 'A port must be specified')
  if (!world.network.vpcs.has(input.VpcId ?? ''))
    throw new AwsFault('ValidationError', `The VPC ID '${input.VpcId}' is not found`)
}

function sameNamed(
  world: World,
  name: string,
  wanted: Pick<TargetGroup, 'port' | 'targetType' | 'vpcId' | 'healthCheck'>,
): TargetGroup | undefined {
  const existing = [...world.targetGroups.values()].find((one) => one.name === name)
  if (!existing) return undefined
  const { port, targetType, vpcId, healthCheck } = existing
  if (isDeepStrictEqual({ port, targetType, vpcId, healthCheck }, wanted)) return existing
  throw new AwsFault(
    'DuplicateTargetGroupName',
    `A target group with the same name '${name}' exists, but with different settings`,
  )
}

/** @throws AwsFault TargetGroupNotFound */
export function describeTargetGroups({ world }: Cloud, input: DescribeTargetGroupsInput) {
  const all = [...world.targetGroups.values()]
  const missing = input.Names?.filter((name) => !all.some((one) => one.name === name)) ?? []
  if (missing.length > 0)
    throw new AwsFault('TargetGroupNotFound', `Target groups '[${missing.join(', ')}]' not found`)
  const named = input.TargetGroupArns?.length
    ? input.TargetGroupArns.map((arn) => groupByArn(world, arn))
    : all.filter(({ name }) => !input.Names?.length || input.Names.includes(name))
  const wanted = named.filter(
    ({ arn }) =>
      input.LoadBalancerArn === undefined || balancerFor(world, arn)?.arn === input.LoadBalancerArn,
  )
  const page = paginate(wanted, input.PageSize ?? PAGE, input.Marker, 'ValidationError')
  return { TargetGroups: page.items.map((group) => groupView(world, group)), NextMarker: page.next }
}

export function modifyTargetGroup({ world }: Cloud, input: ModifyTargetGroupInput) {
  const group = groupByArn(world, input.TargetGroupArn)
  const healthCheck = healthCheckOf(input, group.healthCheck)
  const fails = healthCheck.https && world.faults.triggers('https-check-fails')
  const changed = { ...group, healthCheck, ...(fails && { failsHandshakes: true }) }
  world.targetGroups.set(group.arn, changed)
  return { TargetGroups: [groupView(world, changed)] }
}

/** Succeeds for a missing group. @throws AwsFault ResourceInUse while a listener forwards to it */
export function deleteTargetGroup({ world }: Cloud, { TargetGroupArn: arn = '' }: DeleteTargetGroupInput) {
  if (balancerFor(world, arn))
    throw new AwsFault('ResourceInUse', `Target group '${arn}' is currently in use by a listener or a rule`)
  world.targetGroups.delete(arn)
  world.tags.delete(arn)
  return {}
}

function groupView(world: World, group: TargetGroup): TargetGroupView {
  const balancer = balancerFor(world, group.arn)
  const { https } = group.healthCheck
  return {
    TargetGroupArn: group.arn,
    TargetGroupName: group.name,
    Protocol: 'TCP',
    Port: group.port,
    VpcId: group.vpcId,
    TargetType: group.targetType,
    IpAddressType: 'ipv4',
    HealthCheckEnabled: true,
    HealthCheckProtocol: https ? 'HTTPS' : 'TCP',
    ...(https && { HealthCheckPath: https.path, Matcher: { HttpCode: https.codes } }),
    HealthCheckPort: group.healthCheck.port,
    HealthCheckIntervalSeconds: group.healthCheck.intervalSeconds,
    HealthCheckTimeoutSeconds: group.healthCheck.timeoutSeconds,
    HealthyThresholdCount: group.healthCheck.healthyThreshold,
    UnhealthyThresholdCount: group.healthCheck.unhealthyThreshold,
    LoadBalancerArns: balancer ? [balancer.arn] : [],
  }
}
