import {
  CreateListenerCommand,
  CreateTargetGroupCommand,
  type CreateTargetGroupCommandInput,
  DeleteListenerCommand,
  DeleteTargetGroupCommand,
  DeregisterTargetsCommand,
  DescribeListenersCommand,
  DescribeTargetGroupsCommand,
  DescribeTargetHealthCommand,
  type ElasticLoadBalancingV2Client,
  ModifyTargetGroupAttributesCommand,
  ModifyTargetGroupCommand,
  paginateDescribeTargetGroups,
  RegisterTargetsCommand,
} from '@aws-sdk/client-elastic-load-balancing-v2'
import type { TargetHealth } from '../../decisions/balancer/target-health.ts'
import { isBalanced } from '../../decisions/network/port-matrix.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import { batches } from '../../runtime/batches.ts'
import { required } from '../../runtime/required.ts'
import { ignoreErrors, isDeleted } from '../aws/errors.ts'
import { tagList } from '../aws/tag-list.ts'
import type { TargetGroup } from './network-balancer.ts'

// AWS rejects larger calls now and then (kubernetes/kubernetes, pull request 101592).
const MAX_TARGETS = 100

/** Health checks: the seconds between them, and how many in a row must succeed or fail. */
const HEALTH_CHECKS = {
  fast: { HealthCheckIntervalSeconds: 10, HealthyThresholdCount: 2, UnhealthyThresholdCount: 2 },
  classic: { HealthCheckIntervalSeconds: 30, HealthyThresholdCount: 3, UnhealthyThresholdCount: 3 },
} satisfies Record<string, Partial<CreateTargetGroupCommandInput>>

export interface TargetGroupOptions {
  readonly name: string
  readonly port: number
  readonly vpcId: string
  readonly healthCheck: keyof typeof HEALTH_CHECKS
  /** Where health checks connect; by default to `port`. */
  readonly healthPort?: number
  readonly tags: Tags
}

/** Finds or creates the target group for a port, with its listener. */
export async function ensureTargetGroup(
  elb: ElasticLoadBalancingV2Client,
  options: TargetGroupOptions & { balancerArn: string },
): Promise<TargetGroup> {
  const arn = (await findTargetGroup(elb, options.name)) ?? (await createTargetGroup(elb, options))
  // The listener comes last, so that a group with a listener is complete even if an earlier run was killed.
  await elb.send(
    new ModifyTargetGroupAttributesCommand({ TargetGroupArn: arn, Attributes: TARGET_GROUP_ATTRIBUTES }),
  )
  await ignoreErrors(
    ['DuplicateListener'],
    elb.send(
      new CreateListenerCommand({
        LoadBalancerArn: options.balancerArn,
        Protocol: 'TCP',
        Port: options.port,
        DefaultActions: [{ Type: 'forward', TargetGroupArn: arn }],
        Tags: tagList(options.tags),
      }),
    ),
  )
  return { arn, port: options.port }
}

/** Deletes the listener that `ensureTargetGroup` has created for a group. Succeeds if there is none. */
export async function deleteListener(
  elb: ElasticLoadBalancingV2Client,
  LoadBalancerArn: string,
  { port }: TargetGroup,
): Promise<void> {
  const { Listeners = [] } = await elb.send(new DescribeListenersCommand({ LoadBalancerArn }))
  const { ListenerArn } = Listeners.find(({ Port }) => Port === port) ?? {}
  if (ListenerArn)
    await ignoreErrors(['ListenerNotFound'], elb.send(new DeleteListenerCommand({ ListenerArn })))
}

/** ARN of a target group, by name. One call per name, since ELB fails if any of several names is missing. */
export async function findTargetGroup(
  elb: ElasticLoadBalancingV2Client,
  name: string,
): Promise<string | undefined> {
  const found = await ignoreErrors(
    ['TargetGroupNotFound'],
    elb.send(new DescribeTargetGroupsCommand({ Names: [name] })),
  )
  return found?.TargetGroups?.[0]?.TargetGroupArn
}

async function createTargetGroup(
  elb: ElasticLoadBalancingV2Client,
  options: TargetGroupOptions,
): Promise<string> {
  const { TargetGroups: [group] = [] } = await elb.send(
    new CreateTargetGroupCommand({
      Name: options.name,
      Protocol: 'TCP',
      Port: options.port,
      VpcId: options.vpcId,
      TargetType: 'instance',
      HealthCheckProtocol: 'TCP',
      HealthCheckPort: options.healthPort === undefined ? 'traffic-port' : String(options.healthPort),
      ...HEALTH_CHECKS[options.healthCheck],
      Tags: tagList(options.tags),
    }),
  )
  return required(group?.TargetGroupArn, 'the ARN of the new target group')
}

const TARGET_GROUP_ATTRIBUTES = [
  // Client IP preservation is on by default. With it, a connection from a server that is forwarded to the same server would hang.
  { Key: 'preserve_client_ip.enabled', Value: 'false' },
  // The default delay is 300 s, which is much longer than a typical request.
  { Key: 'deregistration_delay.timeout_seconds', Value: '5' },
]

// Without a client certificate RKE2's API server answers 401. Where anonymous requests are allowed, it answers 500 while it is not ready.
const API_ANSWERS = { HealthCheckPath: '/readyz', Matcher: { HttpCode: '200-499' } }

/** Changes how a group of API servers is checked. Port, interval and thresholds stay. */
export async function setHealthProtocol(
  elb: ElasticLoadBalancingV2Client,
  arn: string,
  protocol: 'TCP' | 'HTTPS',
): Promise<void> {
  await elb.send(
    new ModifyTargetGroupCommand({
      TargetGroupArn: arn,
      HealthCheckProtocol: protocol,
      ...(protocol === 'HTTPS' && API_ANSWERS),
    }),
  )
}

/** Registers running machines. Existing targets stay. */
export async function registerTargets(
  elb: ElasticLoadBalancingV2Client,
  arn: string,
  instanceIds: readonly string[],
): Promise<void> {
  for (const batch of batches(instanceIds, MAX_TARGETS))
    await elb.send(new RegisterTargetsCommand({ TargetGroupArn: arn, Targets: batch.map((Id) => ({ Id })) }))
}

/**
 * Deregisters a running machine. Open connections to RKE2's ports are closed after the deregistration delay, so that their clients move to
 * another server: by default AWS would keep them (Network Load Balancers guide, "Deregistration delay").
 */
export async function releaseTarget(
  elb: ElasticLoadBalancingV2Client,
  group: TargetGroup,
  instanceId: string,
): Promise<void> {
  const Attributes = [{ Key: 'deregistration_delay.connection_termination.enabled', Value: 'true' }]
  if (isBalanced(group))
    await elb.send(new ModifyTargetGroupAttributesCommand({ TargetGroupArn: group.arn, Attributes }))
  await deregisterTargets(elb, group.arn, [instanceId])
}

/** Deregisters targets. Succeeds for machines that are not targets. */
export async function deregisterTargets(
  elb: ElasticLoadBalancingV2Client,
  arn: string,
  instanceIds: readonly string[],
): Promise<void> {
  for (const batch of batches(instanceIds, MAX_TARGETS))
    await elb.send(
      new DeregisterTargetsCommand({ TargetGroupArn: arn, Targets: batch.map((Id) => ({ Id })) }),
    )
}

/** Target groups of a VPC, for these ports or for all, with the ARNs of their load balancers. */
export async function targetGroupsOn(
  elb: ElasticLoadBalancingV2Client,
  vpcId: string,
  ports?: readonly number[],
): Promise<(TargetGroup & { balancers: readonly string[] })[]> {
  const found: (TargetGroup & { balancers: readonly string[] })[] = []
  for await (const { TargetGroups = [] } of paginateDescribeTargetGroups({ client: elb }, {}))
    for (const { TargetGroupArn: arn = '', Port: port = 0, VpcId, LoadBalancerArns = [] } of TargetGroups)
      if (VpcId === vpcId && (ports?.includes(port) ?? true))
        found.push({ arn, port, balancers: LoadBalancerArns })
  return found
}

/** Health of each target in a group. */
export async function targetHealth(
  elb: ElasticLoadBalancingV2Client,
  group: TargetGroup,
): Promise<TargetHealth[]> {
  const { TargetHealthDescriptions = [] } = await elb.send(
    new DescribeTargetHealthCommand({ TargetGroupArn: group.arn }),
  )
  return TargetHealthDescriptions.map(({ Target, TargetHealth: health }) => ({
    instanceId: Target?.Id ?? '',
    port: group.port,
    state: health?.State ?? '',
    reason: health?.Reason ?? '',
    description: health?.Description ?? '',
    ...(group.healthySeconds ? { healthySeconds: group.healthySeconds } : {}),
  }))
}

/** @returns whether the group is deleted; false while its load balancer is still being deleted, which ends by itself */
export const deleteTargetGroup = (elb: ElasticLoadBalancingV2Client, arn: string): Promise<boolean> =>
  isDeleted(elb.send(new DeleteTargetGroupCommand({ TargetGroupArn: arn })), {
    notFound: 'TargetGroupNotFound',
    inUse: ['ResourceInUse'],
  })
