import type {
  CreateImageRequest,
  CreateSecurityGroupRequest,
  CreateTagsRequest,
  DeregisterImageRequest,
  RunInstancesRequest,
  TagSpecification,
} from '@aws-sdk/client-ec2'
import { snapshotOf } from '../../world/image.ts'
import { defaultVpc } from '../../world/network.ts'
import type { ConditionKeys } from '../../world/policy-condition.ts'
import { imageById, type World } from '../../world/world.ts'
import { anyResource, type Demand, type Rule, type Rules, requestTags } from './demand.ts'
import { existingResource, newResource, tagging } from './ec2-demands.ts'
import { networkRules } from './ec2-network.ts'
import { linkedRole, passRole } from './iam.ts'

const SPOT = 'spot.amazonaws.com'

function runInstances(world: World, input: RunInstancesRequest): Demand[] {
  const { ImageId: image = '', InstanceType: type } = input
  const subnet =
    input.NetworkInterfaces?.[0]?.SubnetId ?? input.SubnetId ?? [...world.network.subnets.keys()][0] ?? ''
  const tagsFor = (kind: string) =>
    requestTags(input.TagSpecifications?.find(({ ResourceType }) => ResourceType === kind)?.Tags)
  const instance = {
    ...tagsFor('instance'),
    ...(type !== undefined && { 'ec2:instancetype': [type] }),
    'ec2:metadatahttptokens': [input.MetadataOptions?.HttpTokens ?? 'optional'],
    'ec2:tenancy': [input.Placement?.Tenancy ?? 'default'],
  }
  const vpcId = world.network.subnets.get(subnet)?.vpcId
  const inVpc = vpcId ? { 'ec2:vpc': [existingResource(world, vpcId).resource] } : {}
  const volume = { ...tagsFor('volume'), 'ec2:encrypted': [String(isEncrypted(world, input))] }
  return [
    launchImage(world, image),
    existingResource(world, subnet, inVpc),
    ...launchGroups(world, input, subnet).map((id) => existingResource(world, id, inVpc)),
    newResource(world, 'instance', instance),
    ...volumeKeys(world, input).map((keys) => newResource(world, 'volume', { ...volume, ...keys })),
    newResource(world, 'network-interface', { ...tagsFor('network-interface'), ...inVpc }),
    ...(input.InstanceMarketOptions?.MarketType === 'spot'
      ? [
          newResource(world, 'spot-instances-request', tagsFor('spot-instances-request')),
          ...linkedRole(world, SPOT, 'AWSServiceRoleForEC2Spot'),
        ]
      : []),
    ...tagging(world, 'RunInstances', input.TagSpecifications),
    ...passProfile(world, input.IamInstanceProfile),
  ]
}

/** An image that is given by a public parameter is public. */
function launchImage(world: World, id: string): Demand {
  const isPublic = imageById(world, id)?.isPublic ?? true
  const { keys } = existingResource(world, id, { 'ec2:public': [String(isPublic)] })
  return { resource: `arn:aws:ec2:${world.region}::image/${id}`, keys }
}

/** Size and IOPS of each volume of a launch, from the request or else from the image. */
function volumeKeys(
  world: World,
  { ImageId, BlockDeviceMappings: mappings = [] }: RunInstancesRequest,
): ConditionKeys[] {
  const disks = imageById(world, ImageId)?.disks ?? []
  const devices = new Set([...disks.map(({ device }) => device), ...mappings.map((one) => one.DeviceName)])
  if (!devices.size) return [{}]
  return [...devices].map((name) => {
    const disk = disks.find(({ device }) => device === name)
    const {
      VolumeSize = disk?.gib,
      Iops = disk?.iops,
      VolumeType = disk?.type,
      Throughput,
    } = mappings.find(({ DeviceName }) => DeviceName === name)?.Ebs ?? {}
    return {
      ...(VolumeSize !== undefined && { 'ec2:volumesize': [String(VolumeSize)] }),
      ...(VolumeType !== undefined && { 'ec2:volumetype': [VolumeType] }),
      ...(Throughput !== undefined && { 'ec2:volumethroughput': [String(Throughput)] }),
      ...(Iops !== undefined && { 'ec2:volumeiops': [String(Iops)] }),
    }
  })
}

/** Whether all volumes are encrypted, including those from the image. */
function isEncrypted(
  world: World,
  { ImageId, BlockDeviceMappings: mappings = [] }: RunInstancesRequest,
): boolean {
  const disks = imageById(world, ImageId)?.disks ?? []
  const silent = disks.filter(({ device }) => !mappings.some(({ DeviceName }) => DeviceName === device))
  return mappings.every(({ Ebs }) => Ebs?.Encrypted) && silent.every(({ encrypted }) => encrypted)
}

/** Security groups of a launch, by id or name. Default: the VPC's default group. */
function launchGroups(world: World, input: RunInstancesRequest, subnetId: string): readonly string[] {
  const { SecurityGroupIds: ids = [], SecurityGroups: names = [] } = input
  const vpcId = world.network.subnets.get(subnetId)?.vpcId
  const wanted = input.NetworkInterfaces?.[0]?.Groups ?? ids
  const sought = wanted.length || names.length ? names : ['default']
  const named = [...world.securityGroups.values()].filter(
    (group) => group.vpcId === vpcId && sought.includes(group.name),
  )
  return [...wanted, ...named.map(({ id }) => id)]
}

function passProfile(world: World, wanted: RunInstancesRequest['IamInstanceProfile']): Demand[] {
  const profile = [...world.profiles.values()].find(
    ({ name, arn }) => name === wanted?.Name || arn === wanted?.Arn,
  )
  return profile?.roleName === undefined ? [] : [passRole(world, profile.roleName)]
}

const createSecurityGroup = (world: World, input: CreateSecurityGroupRequest): Demand[] => [
  newResource(world, 'security-group', requestTags(input.TagSpecifications?.[0]?.Tags)),
  existingResource(world, input.VpcId ?? defaultVpc(world.network)?.id ?? 'vpc-'),
  ...tagging(world, 'CreateSecurityGroup', input.TagSpecifications),
]

/** The tags are checked on the resources that get them. */
function createImage(
  world: World,
  { InstanceId = '', TagSpecifications = [] }: CreateImageRequest,
): Demand[] {
  const created = (type: string) =>
    newResource(
      world,
      type,
      requestTags(TagSpecifications.find(({ ResourceType }) => ResourceType === type)?.Tags),
    )
  return [
    existingResource(world, InstanceId),
    created('image'),
    created('snapshot'),
    ...tagging(world, 'CreateImage', TagSpecifications),
  ]
}

/** Without the permission for the snapshots, AWS only deletes the image and says so. Here the call fails, so that nobody misses it. */
function deregisterImage(
  world: World,
  { ImageId: id = '', DeleteAssociatedSnapshots }: DeregisterImageRequest,
): Demand[] {
  const image = DeleteAssociatedSnapshots ? world.images.get(id) : undefined
  const snapshots = image?.disks.map((disk) => snapshotOf(image, disk)) ?? []
  return [
    existingResource(world, id),
    ...snapshots.map((one) => ({ ...existingResource(world, one), action: 'ec2:DeleteSnapshot' })),
  ]
}

const changeTags = (world: World, { Resources: ids = [], Tags: tags }: CreateTagsRequest): Demand[] =>
  ids.map((id) => existingResource(world, id, requestTags(tags)))

const ofInstances: Rule = (world, { InstanceIds: ids = [] }: { InstanceIds?: string[] }) =>
  ids.map((id) => existingResource(world, id))

const ofInstance: Rule = (world, { InstanceId: id = '' }: { InstanceId?: string }) => [
  existingResource(world, id),
]

/** A group can also be given by its name. */
const ofGroup: Rule = (world, input: { GroupId?: string; GroupName?: string }) => {
  const named = [...world.securityGroups.values()].find(({ name }) => name === input.GroupName)
  return [existingResource(world, input.GroupId ?? named?.id ?? 'sg-')]
}

/** The permission on the new rules is checked only if the request has tags for them. */
const ofGroupAndRules =
  (action: string): Rule =>
  (world, input: { GroupId?: string; TagSpecifications?: TagSpecification[] }) => [
    ...ofGroup(world, input),
    ...(input.TagSpecifications ?? []).map(({ Tags }) =>
      newResource(world, 'security-group-rule', requestTags(Tags)),
    ),
    ...tagging(world, action, input.TagSpecifications),
  ]

const DESCRIBING =
  'DescribeIamInstanceProfileAssociations DescribeImages DescribeInstanceStatus DescribeInstanceTypeOfferings DescribeInstanceTypes DescribeInstances DescribeNetworkInterfaces DescribeSecurityGroups DescribeSnapshots DescribeTags DescribeVolumes'

/** "Actions, resources, and condition keys for Amazon EC2" of the service authorization reference. */
export const ec2Rules: Rules = {
  ...anyResource(DESCRIBING),
  ...networkRules,
  RunInstances: runInstances,
  StartInstances: ofInstances,
  StopInstances: ofInstances,
  TerminateInstances: ofInstances,
  DescribeInstanceAttribute: ofInstance,
  // EC2's user guide has this key for the parameter Attribute, and another one for each attribute that is a parameter itself.
  ModifyInstanceAttribute: (
    world,
    { InstanceId = '', Attribute }: { InstanceId?: string; Attribute?: string },
  ) => [existingResource(world, InstanceId, Attribute ? { 'ec2:attribute': [Attribute] } : {})],
  ReplaceIamInstanceProfileAssociation: (world, { AssociationId = '', IamInstanceProfile }) => [
    existingResource(world, AssociationId.replace('iip-assoc-', 'i-')),
    ...passProfile(world, IamInstanceProfile),
  ],
  GetConsoleOutput: ofInstance,
  ModifyInstanceMetadataOptions: ofInstance,
  DeleteVolume: (world, { VolumeId: id = '' }) => [existingResource(world, id)],
  CreateImage: createImage,
  DeregisterImage: deregisterImage,
  DeleteSnapshot: (world, { SnapshotId: id = '' }) => [existingResource(world, id)],
  CreateSecurityGroup: createSecurityGroup,
  DeleteSecurityGroup: ofGroup,
  AuthorizeSecurityGroupIngress: ofGroupAndRules('AuthorizeSecurityGroupIngress'),
  AuthorizeSecurityGroupEgress: ofGroupAndRules('AuthorizeSecurityGroupEgress'),
  RevokeSecurityGroupIngress: ofGroup,
  RevokeSecurityGroupEgress: ofGroup,
  CreateTags: changeTags,
  DeleteTags: changeTags,
}
