import {
  AuthorizeSecurityGroupIngressCommand,
  CreateSecurityGroupCommand,
  type EC2Client,
} from '@aws-sdk/client-ec2'
import {
  CreateLoadBalancerCommand as CreateClassicBalancerCommand,
  type ElasticLoadBalancingClient,
  RegisterInstancesWithLoadBalancerCommand,
} from '@aws-sdk/client-elastic-load-balancing'
import {
  CreateListenerCommand,
  CreateLoadBalancerCommand,
  CreateTargetGroupCommand,
  type ElasticLoadBalancingV2Client,
  RegisterTargetsCommand,
} from '@aws-sdk/client-elastic-load-balancing-v2'
import { allEgress } from '../../local-cloud/src/simulated-aws/world/security-group.ts'
import type { World } from '../../local-cloud/src/simulated-aws/world/world.ts'

interface Clients {
  ec2: EC2Client
  elb: ElasticLoadBalancingV2Client
  classicElb: ElasticLoadBalancingClient
}

/** What Kubernetes creates in AWS for a Service of type LoadBalancer, classic by default, and for a volume claim. */
export async function createdByKubernetes(clients: Clients, world: World, cluster: string): Promise<void> {
  const key = `kubernetes.io/cluster/${cluster}`
  const tags = [{ Key: key, Value: 'owned' }]
  await addBalancer(clients, world, cluster, { name: 'a1', tags })
  await addClassicBalancer(clients, world, cluster, { name: 'c1', tags })
  addVolume(world, 'vol-0aaaaaaaaaaaaaaa1', { [key]: 'owned' }, [...world.instances.keys()][0])
}

/** What the AWS Load Balancer Controller creates for a Service, with the `clusterName` that it was given. */
export const createdByController = (
  clients: Clients,
  world: World,
  cluster: string,
  clusterName = cluster,
): Promise<void> =>
  addBalancer(clients, world, cluster, {
    name: 'b1',
    tags: [
      { Key: 'elbv2.k8s.aws/cluster', Value: clusterName },
      { Key: 'service.k8s.aws/stack', Value: 'default/shop' },
    ],
  })

interface OwnerTags {
  name: string
  tags: { Key: string; Value: string }[]
}

async function addClassicBalancer(
  clients: Clients,
  world: World,
  cluster: string,
  options: OwnerTags,
): Promise<void> {
  const GroupId = await addGroup(clients, world, cluster, options)
  await clients.classicElb.send(
    new CreateClassicBalancerCommand({
      LoadBalancerName: options.name,
      Listeners: [{ Protocol: 'TCP', LoadBalancerPort: 80, InstancePort: 31_001 }],
      Subnets: [...world.network.subnets.keys()],
      SecurityGroups: [GroupId],
      Tags: options.tags,
    }),
  )
  const Instances = runningIds(world, cluster).map((InstanceId) => ({ InstanceId }))
  if (Instances.length)
    await clients.classicElb.send(
      new RegisterInstancesWithLoadBalancerCommand({ LoadBalancerName: options.name, Instances }),
    )
}

const runningIds = ({ instances, tags }: World, cluster: string) =>
  [...instances.values()]
    .filter(({ id, state }) => state === 'running' && tags.get(id)?.['rke2-action:cluster'] === cluster)
    .map(({ id }) => id)

/** The security group of a load balancer, which the nodes allow. */
async function addGroup(
  { ec2 }: Pick<Clients, 'ec2'>,
  world: World,
  cluster: string,
  { name, tags }: OwnerTags,
): Promise<string> {
  const { GroupId = '' } = await ec2.send(
    new CreateSecurityGroupCommand({
      GroupName: `k8s-elb-${name}`,
      Description: 'Security group for Kubernetes',
      TagSpecifications: [{ ResourceType: 'security-group', Tags: tags }],
    }),
  )
  // This rule of the nodes' group blocks the deletion of the new group.
  const nodes = [...world.securityGroups.values()].find(({ name }) => name === `${cluster}-nodes`)
  await ec2.send(
    new AuthorizeSecurityGroupIngressCommand({
      GroupId: nodes?.id,
      IpPermissions: [{ IpProtocol: '-1', UserIdGroupPairs: [{ GroupId }] }],
    }),
  )
  return GroupId
}

async function addBalancer(
  clients: Clients,
  world: World,
  cluster: string,
  options: OwnerTags,
): Promise<void> {
  const { elb } = clients
  const { name, tags } = options
  const GroupId = await addGroup(clients, world, cluster, options)
  const { LoadBalancers } = await elb.send(
    new CreateLoadBalancerCommand({
      Name: name,
      Type: 'network',
      Scheme: 'internal',
      Subnets: [...world.network.subnets.keys()],
      SecurityGroups: [GroupId],
      Tags: tags,
    }),
  )
  const { TargetGroups } = await elb.send(
    new CreateTargetGroupCommand({
      Name: `k8s-${name}`,
      Protocol: 'TCP',
      Port: 31_000,
      VpcId: [...world.network.vpcs.keys()][0],
      TargetType: 'instance',
      Tags: tags,
    }),
  )
  const [{ LoadBalancerArn }, { TargetGroupArn }] = [LoadBalancers[0], TargetGroups[0]]
  const DefaultActions = [{ Type: 'forward', TargetGroupArn }]
  await elb.send(new CreateListenerCommand({ LoadBalancerArn, Protocol: 'TCP', Port: 80, DefaultActions }))
  const Targets = runningIds(world, cluster).map((Id) => ({ Id }))
  if (Targets.length) await elb.send(new RegisterTargetsCommand({ TargetGroupArn, Targets }))
}

/** A volume that is detached, or is not deleted with its machine. */
export function addVolume(
  world: World,
  id: string,
  tags: Record<string, string>,
  instanceId: string | undefined = undefined,
  createdAt: number = Date.now(),
): void {
  world.volumes.set(id, {
    id,
    zone: 'eu-west-1a',
    sizeGib: 8,
    type: 'gp3',
    device: '',
    encrypted: true,
    deleteOnTermination: false,
    instanceId,
    createdAt,
  })
  world.tags.set(id, tags)
}

/** A machine outside EC2 that registered with an activation. */
export function addHybridNode(
  world: World,
  { nodeId, activationId, cluster }: { nodeId: string; activationId: string; cluster: string },
): void {
  const now = Date.now()
  world.tags.set(nodeId, { 'rke2-action:cluster': cluster })
  world.registrations.set(nodeId, {
    nodeId,
    fingerprint: 'f',
    publicKey: '',
    activation: { id: activationId, iamRole: 'hybrid', name: 'edge-1' },
    registeredAt: now,
  })
  world.nodes.set(nodeId, {
    instanceId: nodeId,
    agentVersion: '3.3.0.0',
    computerName: 'edge-1',
    ipAddress: '192.0.2.1',
    platformName: 'Ubuntu',
    platformType: 'Linux',
    platformVersion: '24.04',
    registeredAt: now,
    lastContactAt: now,
  })
}

/** Outbound rules with which the groups of a cluster's nodes and of its load balancer name each other. */
export function addOutboundCycle({ securityGroups }: World, cluster: string): void {
  const groups = [...securityGroups.values()].filter(({ name }) =>
    ['nodes', 'balancer'].some((one) => name === `${cluster}-${one}`),
  )
  for (const [at, group] of groups.entries()) {
    const rule = { ...allEgress(`sgr-${at}`), peer: { groupId: groups[1 - at].id } }
    securityGroups.set(group.id, { ...group, rules: [...group.rules, rule] })
  }
}
