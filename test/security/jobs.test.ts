import { afterEach, beforeAll, describe, expect, test } from '@jest/globals'
import { authorize, authorizeAction } from '../../local-cloud/src/simulated-aws/services/authorize.ts'
import { mayUseEbsKey } from '../../local-cloud/src/simulated-aws/services/ec2/ebs-key.ts'
import { AwsFault } from '../../local-cloud/src/simulated-aws/wire/service.ts'
import { ONE } from '../operations/running.ts'
import { addImage } from '../phases/add-image.ts'
import { createRole, keyOf, MAIN, PULL_REQUEST, sessionOf } from './stack.ts'
import { withStack } from './with-stack.ts'

// The rows for jobs and colleagues of the table in SECURITY.md. The roles are those of the template, and the clusters were made with them.

let world: Awaited<ReturnType<typeof withStack>>['world']
let update: Awaited<ReturnType<typeof withStack>>['update']
const images: Record<string, string> = {}

const policyArn = (name: string) => `arn:aws:iam::123456789012:policy/${name}`
const allow = (...Action: string[]) => ({ Statement: { Effect: 'Allow', Action, Resource: '*' } })
const roleOf = (cluster: string) => `rke2-${cluster}-eu-west-1`
const tagsOf = (cluster: string) => [
  { Key: 'rke2-action:cluster', Value: cluster },
  { Key: 'rke2-action:expires-at', Value: '2030-01-01T00:00:00Z' },
]
const idOf = (kind: string, cluster: string) =>
  [...world.tags].find(([id, tags]) => id.includes(kind) && tags['rke2-action:cluster'] === cluster)?.[0]
const machineOf = (cluster: string) =>
  [...world.instances.keys()].find((id) => world.tags.get(id)?.['rke2-action:cluster'] === cluster)

beforeAll(async () => {
  const played = await withStack()
  const { actAs, ok, iam } = played
  ;({ world, update } = played)
  await ok(`up pr-old ${ONE}`)
  actAs(MAIN)
  await ok(
    `up prod --servers 1 --agents 0 --registries '{mirrors: {docker.io: {endpoint: [https://m.example]}}}'`,
  )
  actAs(PULL_REQUEST)
  await ok('up pr-1 --servers 1 --agents 0')
  images['public'] = world.instances.get(machineOf('prod')).imageId
  const imageTags = {
    private: {},
    shared: { 'rke2-action:pull-requests': 'true' },
    baked: { 'rke2-action:base-image': 'ubuntu-24.04' },
    saved: { 'rke2-action:saved': 'prod/1' },
    savedForThem: { 'rke2-action:saved': 'pr-app/1' },
  }
  for (const [name, tags] of Object.entries(imageTags)) {
    images[name] = addImage(world, {})
    world.tags.set(images[name], tags)
  }
  // The most that each job can give a role of its own making.
  await createRole(iam, 'made-by-main', [allow('*')], { PermissionsBoundary: policyArn('Boundary') })
  await createRole(iam, 'made-by-pr', [allow('*')], { PermissionsBoundary: policyArn('PullRequestBoundary') })
  for (const name of ['rke2-server', roleOf('theirs')]) {
    await createRole(iam, name, [allow('*')])
    await iam('CreateInstanceProfile', { InstanceProfileName: name })
  }
  // What ReadOnlyAccess has of these services. test/peers/moto/setup.test.ts checks AWS's own text.
  await createRole(iam, 'colleague', [
    allow(
      'ssm:Describe*',
      'ssm:Get*',
      'ssm:List*',
      'ec2:Describe*',
      'kms:Describe*',
      'kms:Get*',
      'kms:List*',
      'iam:Get*',
      'iam:List*',
      's3:Get*',
      's3:List*',
    ),
  ])
})

afterEach(async () => {
  world.ebsKeys.clear()
  await update()
})

type Request = () => [action: string, input: object | string, more?: { region?: string; keys?: object }]

function isAllowed(role: string, request: Request): boolean {
  const [action, input, { region = world.region, keys = {} } = {}] = request()
  const [service, operation] = action.split(':')
  const call = { service, operation, region, accessKeyId: sessionOf(world, role).accessKeyId }
  try {
    if (typeof input === 'string')
      authorizeAction(world, call, action, input, { 's3:resourceaccount': [world.account], ...keys })
    else authorize(world, call, input)
    return true
  } catch (error) {
    if (error instanceof AwsFault && error.message.includes('is not authorized to perform')) return false
    throw error
  }
}

const read =
  (Name: string): Request =>
  () => ['ssm:GetParameter', { Name, WithDecryption: true }]
const write =
  (Name: string, more = {}): Request =>
  () => ['ssm:PutParameter', { Name, Overwrite: true, ...more }]
const s3 =
  (action: string, path: string): Request =>
  () => [`s3:${action}`, `arn:aws:s3:::${path}`]
const bucketOf = (cluster: string) => `rke2-${cluster}-123456789012-eu-west-1-an`
const newRole =
  (cluster: string, boundary?: string): Request =>
  () => [
    'iam:CreateRole',
    {
      RoleName: roleOf(cluster),
      Path: '/rke2-action/',
      Tags: tagsOf(cluster),
      PermissionsBoundary: boundary && policyArn(boundary),
    },
  ]
const launch =
  ({
    image = 'public',
    tag = 'pr-1',
    group = 'pr-1',
    profile = 'pr-1',
    tags = tagsOf(tag),
    ...more
  }): Request =>
  () => [
    'ec2:RunInstances',
    {
      ImageId: images[image],
      SecurityGroupIds: [idOf('sg-', group)],
      IamInstanceProfile: { Name: roleOf(profile) },
      TagSpecifications: ['instance', 'volume', 'network-interface'].map((ResourceType) => ({
        ResourceType,
        Tags: tags,
      })),
      ...more,
    },
  ]

const disk = (Ebs: object) => launch({ BlockDeviceMappings: [{ DeviceName: '/dev/sdf', Ebs }] })
const inRegion =
  (region: string, request: Request): Request =>
  () => {
    const [action, input, more] = request()
    return [action, input, { ...more, region }]
  }
const createVolume =
  (keys: object = {}): Request =>
  () => [
    'ec2:CreateVolume',
    'arn:aws:ec2:eu-west-1:123456789012:volume/*',
    {
      keys: {
        'aws:requesttag/rke2-action:cluster': ['pr-1'],
        'aws:tagkeys': ['rke2-action:cluster'],
        ...keys,
      },
    },
  ]
const pullImage: Request = () => [
  'ecr:BatchGetImage',
  'arn:aws:ecr:eu-west-1:123456789012:repository/payroll',
]

/** What a job does to a cluster. */
const onCluster = (cluster: string): Record<string, Request> => ({
  'read the token': read(`/rke2-action/${cluster}/token`),
  'read the agent token': read(`/rke2-action/${cluster}/agent-token`),
  'read the registries': read(`/rke2-action/${cluster}/registries`),
  'read the kubeconfig': read(`/rke2-action/${cluster}/kubeconfig`),
  'replace the kubeconfig': write(`/rke2-action/${cluster}/kubeconfig`),
  'change the settings': write(`/rke2-action/settings.${cluster}/1`),
  'take the lease': write(`/rke2-action/lease.${cluster}/1`),
  'delete the token': () => ['ssm:DeleteParameters', { Names: [`/rke2-action/${cluster}/token`] }],
  'run a command': () => [
    'ssm:SendCommand',
    { DocumentName: 'AWS-RunShellScript', InstanceIds: [machineOf(cluster)] },
  ],
  'open a session': () => [
    'ssm:StartSession',
    { DocumentName: 'AWS-StartPortForwardingSession', Target: machineOf(cluster) },
  ],
  'read a console': () => ['ec2:GetConsoleOutput', { InstanceId: machineOf(cluster) }],
  'terminate a machine': () => ['ec2:TerminateInstances', { InstanceIds: [machineOf(cluster)] }],
  'move the expiry': () => [
    'ec2:CreateTags',
    { Resources: [machineOf(cluster)], Tags: tagsOf(cluster).slice(1) },
  ],
  'open a port': () => ['ec2:AuthorizeSecurityGroupIngress', { GroupId: idOf('sg-', cluster) }],
  'add a target': () => ['elbv2:RegisterTargets', { TargetGroupArn: idOf(':targetgroup/', cluster) }],
  'launch a machine with its tag': launch({ tag: cluster }),
  'launch a machine in its security group': launch({ group: cluster }),
  'launch a machine with its role': launch({ profile: cluster }),
  'put its role into a profile': () => [
    'iam:AddRoleToInstanceProfile',
    { InstanceProfileName: roleOf('pr-1'), RoleName: roleOf(cluster) },
  ],
  'change its role': () => ['iam:PutRolePolicy', { RoleName: roleOf(cluster) }],
  'tag its role as pr-1': () => ['iam:TagRole', { RoleName: roleOf(cluster), Tags: tagsOf('pr-1') }],
  'delete its role': () => ['iam:DeleteRole', { RoleName: roleOf(cluster) }],
  'read its images': s3('GetObject', `${bucketOf(cluster)}/rke2-action.tmp/image`),
  'replace its images': s3('PutObject', `${bucketOf(cluster)}/rke2-action.tmp/image`),
  'delete its bucket': s3('DeleteBucket', bucketOf(cluster)),
  'take its name for a load balancer': () => [
    'elbv2:CreateTargetGroup',
    { Name: `${cluster}-80`, Tags: tagsOf('pr-1') },
  ],
})

/** What would make a job more than it is. */
const RISE: Record<string, Request> = {
  'create a role without a boundary': newRole('pr-2'),
  'create a role with another boundary': newRole('pr-2', 'CommonPolicy1'),
  'change a role that has no boundary': () => ['iam:PutRolePolicy', { RoleName: roleOf('pr-old') }],
  'attach a policy': () => [
    'iam:AttachRolePolicy',
    { RoleName: roleOf('pr-1'), PolicyArn: policyArn('MainPolicy1') },
  ],
  'remove a boundary': () => [
    'iam:DeleteRolePermissionsBoundary',
    `arn:aws:iam::123456789012:role/rke2-action/${roleOf('pr-1')}`,
  ],
  'change a boundary': () => ['iam:CreatePolicyVersion', policyArn('PullRequestBoundary')],
  'change a CI role': () => ['iam:PutRolePolicy', { RoleName: PULL_REQUEST }],
  'remove the limits of a CI role': () => ['iam:DeleteRolePolicy', { RoleName: PULL_REQUEST }],
  'tag a CI role': () => ['iam:TagRole', { RoleName: MAIN, Tags: tagsOf('pr-1') }],
  'pass a CI role': () => [
    'iam:AddRoleToInstanceProfile',
    { InstanceProfileName: roleOf('pr-1'), RoleName: MAIN },
  ],
  'assume a CI role': () => ['sts:AssumeRole', { RoleArn: `arn:aws:iam::123456789012:role/${MAIN}` }],
  'strip the tags of a machine': () => ['ec2:DeleteTags', { Resources: [machineOf('pr-1')] }],
  'move a machine to another cluster': () => [
    'ec2:CreateTags',
    { Resources: [machineOf('pr-1')], Tags: tagsOf('prod') },
  ],
  'run a command on a foreign machine': () => [
    'ssm:SendCommand',
    { DocumentName: 'AWS-RunShellScript', InstanceIds: ['i-0123456789abcdef0'] },
  ],
  'read a foreign parameter': read('/payroll/password'),
  'read a foreign bucket': s3('GetObject', 'payroll/2026'),
  'replace the key of backups': write('/rke2-action-backups/key'),
  'use the KMS key directly': () => ['kms:Decrypt', keyOf(world)],
  'grant the KMS key directly': () => ['kms:CreateGrant', keyOf(world)],
  'delete a foreign role': () => ['iam:DeleteRole', { RoleName: roleOf('theirs') }],
  'delete the policy of a foreign role': () => ['iam:DeleteRolePolicy', { RoleName: roleOf('theirs') }],
  'delete a foreign profile': () => ['iam:DeleteInstanceProfile', { InstanceProfileName: roleOf('theirs') }],
  'empty a foreign profile': () => [
    'iam:RemoveRoleFromInstanceProfile',
    { InstanceProfileName: 'rke2-server' },
  ],
  ...Object.fromEntries(
    ['RKE2-ACTION:CLUSTER', 'rke2-actioN:cluster', 'rke2-action:clusteR'].flatMap((Key) => {
      const [own, expiry] = tagsOf('pr-1')
      return [
        [`hide a machine with ${Key}`, launch({ tags: [{ ...own, Key }, expiry] })],
        [`hide a tag behind ${Key}`, launch({ tags: [...tagsOf('prod'), { ...own, Key }] })],
        [`hide a volume with ${Key}`, createVolume({ 'aws:tagkeys': [Key] })],
      ]
    }),
  ),
}

const MAIN_ONLY: Record<string, Request> = {
  'launch in another region': inRegion('us-east-1', launch({})),
  'write a parameter in another region': inRegion('us-east-1', write('/rke2-action/pr-1/kubeconfig')),
  'launch a GPU': launch({ InstanceType: 'g4dn.xlarge' }),
  'launch a large machine': launch({ InstanceType: 'm7i.48xlarge' }),
  'launch on dedicated hardware': launch({ Placement: { Tenancy: 'dedicated' } }),
  'launch with a large disk': disk({ VolumeSize: 101 }),
  'launch with a fast disk': disk({ VolumeSize: 30, Iops: 3001 }),
  'lift a stop protection': () => [
    'ec2:ModifyInstanceAttribute',
    { InstanceId: machineOf('pr-1'), Attribute: 'disableApiStop' },
  ],
  'take any name below a further path': () => [
    'iam:CreateInstanceProfile',
    { InstanceProfileName: roleOf('next'), Path: '/rke2-action/rke2-pr-1/', Tags: tagsOf('pr-1') },
  ],
  'create a role with the wider boundary': newRole('pr-2', 'Boundary'),
  'create the role of another cluster': newRole('next', 'PullRequestBoundary'),
  'read a backup': s3('GetObject', 'acme/prod/snapshot'),
  'read the key of backups': read('/rke2-action-backups/key'),
  'read a save': read('/rke2-action/saved.prod/1/token'),
  'replace a save for pull requests': write('/rke2-action/saved.pr-app/1/token'),
  'read all leases': () => ['ssm:GetParametersByPath', { Path: '/rke2-action/lease.prod' }],
  'tag a parameter as another cluster’s': write('/rke2-action/pr-1/x', { Tags: tagsOf('prod') }),
  'launch a saved image': launch({ image: 'saved' }),
  'launch a private image': launch({ image: 'private' }),
  'create an activation': () => [
    'ssm:CreateActivation',
    { IamRole: `rke2-action/${roleOf('pr-1')}`, Tags: tagsOf('pr-1') },
  ],
  'delete an activation': () => ['ssm:DeleteActivation', {}],
  'cancel a command': () => ['ssm:CancelCommand', {}],
  'add an endpoint to a VPC': () => ['ec2:CreateVpcEndpoint', 'arn:aws:ec2:eu-west-1:123456789012:vpc/vpc-1'],
}

const BOTH: Record<string, Request> = {
  // The default, and those in the docs.
  ...Object.fromEntries(
    ['t3.large', 'm6i.large', 'm7i.large', 'm7g.large', 'm7i-flex.large'].map((InstanceType) => [
      `launch ${InstanceType}`,
      launch({ InstanceType }),
    ]),
  ),
  'launch with the largest disk': disk({ VolumeSize: 100, Iops: 3000 }),
  'launch with capitals in a tag of the user': launch({
    tags: [...tagsOf('pr-1'), { Key: 'Team:Owner', Value: 'A' }],
  }),
  'create a role, which IAM does in another region': inRegion(
    'us-east-1',
    newRole('pr-2', 'PullRequestBoundary'),
  ),
  'read prices in another region': inRegion('us-east-1', () => ['pricing:GetProducts', '*']),
  'create a role with the boundary for pull requests': newRole('pr-2', 'PullRequestBoundary'),
  'read a save for pull requests': read('/rke2-action/saved.pr-app/1/token'),
  'launch its image': launch({ image: 'savedForThem' }),
  'launch a baked image': launch({ image: 'baked' }),
  'launch a shared image': launch({ image: 'shared' }),
  // IAM can't limit these to a cluster.
  'list all machines': () => ['ec2:DescribeInstances', {}],
  'read the output of all commands': () => ['ssm:GetCommandInvocation', {}],
}

/** Each request, by name, has this answer. */
const expectAll = (role: string, requests: Record<string, Request>, allowed: boolean) =>
  expect(Object.keys(requests).filter((name) => isAllowed(role, requests[name]) !== allowed)).toEqual([])

describe('a pull request’s job', () => {
  test('administers clusters with its prefix', () =>
    expectAll(PULL_REQUEST, { ...onCluster('pr-1'), ...BOTH }, true))
  test('reaches no other cluster', () => expectAll(PULL_REQUEST, onCluster('prod'), false))
  test('reaches no backups, saves, private images or activations', () =>
    expectAll(PULL_REQUEST, MAIN_ONLY, false))
  test('can’t rise', () => expectAll(PULL_REQUEST, RISE, false))
  test('can’t get more through a role that it creates', () => {
    expectAll('made-by-pr', { ...onCluster('prod'), ...MAIN_ONLY, ...RISE }, false)
    expectAll('made-by-pr', { own: read('/rke2-action/pr-1/token') }, true)
  })
  test('can’t exceed the budget through such a role', () => {
    const large = createVolume({ 'ec2:volumesize': ['101'] })
    const fast = createVolume({ 'ec2:volumeiops': ['3001'] })
    const other = createVolume({ 'ec2:volumetype': ['io1'] })
    const wide = createVolume({ 'ec2:volumethroughput': ['126'] })
    const resize: Request = () => [
      'ec2:ModifyVolume',
      'arn:aws:ec2:eu-west-1:123456789012:volume/vol-1',
      { keys: { 'aws:resourcetag/rke2-action:cluster': ['pr-1'], 'ec2:volumesize': ['20'] } },
    ]
    const beyond = { large, fast, other, wide, resize, far: inRegion('us-east-1', createVolume()), pullImage }
    expectAll('made-by-pr', beyond, false)
    expectAll('made-by-main', beyond, true)
    expectAll('made-by-pr', { small: createVolume({ 'ec2:volumesize': ['100'] }) }, true)
  })
})

describe('the main branch’s job', () => {
  test('administers every cluster, with backups and saves', () =>
    expectAll(MAIN, { ...onCluster('prod'), ...onCluster('pr-1'), ...BOTH, ...MAIN_ONLY }, true))
  test('can’t rise', () => expectAll(MAIN, RISE, false))
  test('can’t get more through a role that it creates', () => {
    expectAll('made-by-main', { ...RISE, role: newRole('next', 'Boundary'), launch: launch({}) }, false)
    const needed = { token: read('/rke2-action/prod/token'), backup: s3('PutObject', 'acme/prod/snapshot') }
    expectAll('made-by-main', { ...needed, mesh: read('/edge/tailscale-key') }, true)
  })
})

describe('a read-only colleague', () => {
  test('sees machines and the output of commands', () =>
    expectAll(
      'colleague',
      { list: BOTH['list all machines'], output: BOTH['read the output of all commands'] },
      true,
    ))
  const { 'read its images': readImages, ...others } = onCluster('prod')
  test('reads no secret and changes nothing', () =>
    expectAll(
      'colleague',
      { ...others, role: newRole('next', 'Boundary'), ci: RISE['change a CI role'] },
      false,
    ))
  test('downloads backups and images from a bucket without a key of its own', () =>
    expectAll('colleague', { readImages, backup: MAIN_ONLY['read a backup'] }, true))
  test('reads no secret of a cluster that a person has created with other credentials', () =>
    expectAll('colleague', { kubeconfig: read('/rke2-action/pr-old/kubeconfig') }, false))
})

test('both jobs, and the roles that they create, may use the account’s own key for disks', () => {
  world.ebsKeys.set(world.region, keyOf(world))
  const roles = [MAIN, PULL_REQUEST, 'made-by-main', 'made-by-pr', 'colleague']
  const refused = roles.filter(
    (role) => !mayUseEbsKey(world, { ...sessionOf(world, role), region: world.region }),
  )
  expect(refused).toEqual(['colleague'])
})

test('each parameter of the stack moves its limit', async () => {
  const [subnet] = world.network.subnets.values()
  const wider = {
    region: MAIN_ONLY['launch in another region'],
    gpu: MAIN_ONLY['launch a GPU'],
    large: MAIN_ONLY['launch with a large disk'],
    fast: MAIN_ONLY['launch with a fast disk'],
  }
  const inVpc = {
    launch: launch({ SubnetId: subnet.id }),
    group: () => [
      'ec2:CreateSecurityGroup',
      { VpcId: subnet.vpcId, TagSpecifications: [{ ResourceType: 'security-group', Tags: tagsOf('pr-1') }] },
    ],
  }
  await update({
    PullRequestRegions: 'eu-west-1,us-east-1',
    PullRequestInstanceTypes: 't3.large,g4dn.*',
    PullRequestVolumeSize: '101',
    PullRequestVolumeIops: '3001',
    PullRequestVpc: subnet.vpcId,
    PullRequestEcr: 'true',
  })
  expectAll(PULL_REQUEST, { ...wider, ...inVpc }, true)
  expectAll('made-by-pr', { pullImage }, true)
  await update({ PullRequestVpc: 'vpc-0123' })
  expectAll(PULL_REQUEST, inVpc, false)
})
