import { expect, test } from '@jest/globals'
import { rules } from '../../local-cloud/src/simulated-aws/services/authorization/rules.ts'
import { SIGNING_NAMES } from '../../local-cloud/src/simulated-aws/wire/router.ts'
import type { Handlers } from '../../local-cloud/src/simulated-aws/wire/service.ts'
import {
  decide,
  type Policy,
  policySchema,
  type Question,
} from '../../local-cloud/src/simulated-aws/world/policy.ts'
import type { World } from '../../local-cloud/src/simulated-aws/world/world.ts'
import { type Permission, POLICY_ROLES, type PolicyRole } from '../../src/decisions/permissions/permission.ts'
import { rolePolicy } from '../../src/decisions/permissions/role-policy.ts'
import { describeError } from '../../src/runtime/errors.ts'
import { flows } from '../phases/policy-flows.ts'
import { assumePolicies, asUser, permissionsOf } from '../phases/role-session.ts'
import { wrapHandlers } from '../simulator/account/wrap-handlers.ts'
import { fakeCluster } from '../simulator/fake-cluster.ts'

/** Small clusters are enough, as permissions don't depend on the number of machines. The sweep needs an expired one. */
const SETTINGS = { servers: 1, agents: 1, ttl: 1, timeout: 600, 'agent-capacity-type': 'spot' }

/** Records the permissions that each call of an assumed role needs. */
const writtenDown =
  (demands: Question[]) =>
  (world: World, handlers: Handlers): Handlers =>
    wrapHandlers(handlers, (input, { service, operation, accessKeyId }) => {
      const prefix = SIGNING_NAMES[service]
      const demanded = rules[service][operation]?.(world, input) ?? []
      if (world.sessions.has(accessKeyId ?? ''))
        demands.push(...demanded.map((demand) => ({ action: `${prefix}:${operation}`, ...demand })))
    })

/** Policies that are attached in addition to another one. */
const BENEATH: Partial<Readonly<Record<PolicyRole, readonly PolicyRole[]>>> = {
  network: ['deploy'],
  backup: ['deploy', 'network'],
  kubernetes: ['teardown'],
  'own-machines': ['deploy'],
  bake: ['deploy', 'teardown'],
  save: ['deploy'],
  kms: ['deploy', 'backup'],
  images: ['deploy'],
  protect: ['deploy'],
  restrict: ['deploy'],
  // Only an isolated restore creates an outbound rule.
  tags: ['deploy', 'backup'],
}

const withThoseBeneath = (role: PolicyRole): PolicyRole[] => [...(BENEATH[role] ?? []), role]

/** A policy as a user attaches it. */
const filledIn = (rights: readonly Permission[], role: PolicyRole) =>
  JSON.stringify(rolePolicy(rights, role)).replaceAll('CLUSTER', 'pr-42').replaceAll('BUCKET', 'acme')

async function runUnder(role: PolicyRole, rights: readonly Permission[], demands: Question[] = []) {
  const cluster = await fakeCluster(SETTINGS, writtenDown(demands))
  asUser(cluster.world)
  await flows[role].before(cluster)
  const documents = withThoseBeneath(role).map((one) =>
    filledIn(one === role ? rights : permissionsOf(one), one),
  )
  await assumePolicies(cluster.world, documents)
  // IAM takes a moment to see new tags.
  await cluster.context.clock.sleep(1000)
  await flows[role].run(cluster, cluster.contextOf())
}

const only = (right: Permission, role: PolicyRole): Policy => policySchema.parse(filledIn([right], role))

// The local cloud requires these, but calls to S3, and those of EC2 to KMS, are not written down.
const isUnrecorded = ({ action, condition }: Permission) =>
  action.startsWith('s3:') || /"(s3\.\*"|ec2\.\*\.)/.test(JSON.stringify(condition ?? {}))

const distinct = (demands: Question[]) => [
  ...new Map(demands.map((one) => [JSON.stringify(one), one])).values(),
]

const message = ({ action, resource }: Permission) => `${action} on ${resource}`

// Only beside target groups of another controller, as in teardown.test.ts.
const FOREIGN_TARGETS = 'elasticloadbalancing:DescribeTargetHealth on *'

// Only for a volume that stays, as in namesakes.test.ts.
const RETAINED_VOLUME = 'ec2:CreateTags on ec2:*:*:volume/*'

const OUTSIDE_EC2 = [
  'ssm:DeleteActivation on *',
  'ssm:DeregisterManagedInstance on ssm:*:*:managed-instance/*',
]

const SESSIONS = [
  'ssm:StartSession on ec2:*:*:instance/*',
  'ssm:StartSession on ssm:*::document/AWS-StartPortForwardingSession',
  'ssm:ResumeSession on ssm:*:*:session/*',
  'ssm:TerminateSession on ssm:*:*:session/*',
  'ssmmessages:OpenDataChannel on *',
]

// Read when a machine does not answer.
const CONSOLE = 'ec2:GetConsoleOutput on ec2:*:*:instance/*'

/** Permissions whose calls the flows don't make: quotas that Service Quotas doesn't have, machines outside EC2, marks of sweeps. */
const NOT_REACHED: Readonly<Record<PolicyRole, readonly string[]>> = {
  // Only a cluster that exists has its parameters listed.
  deploy: [
    'servicequotas:GetAWSDefaultServiceQuota on *',
    CONSOLE,
    'ssm:DescribeParameters on *',
    ...SESSIONS,
  ],
  network: [],
  backup: [],
  images: [],
  protect: [],
  restrict: [],
  tags: ['AddTagsToResource', 'RemoveTagsFromResource'].map(
    (action) => `ssm:${action} on ssm:*:*:managed-instance/*`,
  ),
  access: SESSIONS,
  // The second is for clusters with backups, as in restorable.test.ts.
  verify: [CONSOLE, 'ssm:DescribeParameters on *'],
  teardown: [FOREIGN_TARGETS, ...OUTSIDE_EC2],
  sweep: [
    // For a held cluster, as in shutdown.test.ts.
    'ec2:CreateTags on ec2:*:*:instance/*',
    ...Array(2).fill('ec2:ModifyInstanceAttribute on ec2:*:*:instance/*'),
    RETAINED_VOLUME,
    FOREIGN_TARGETS,
    'ec2:CreateTags on ec2:*:*:*/*',
    'elasticloadbalancing:AddTags on elasticloadbalancing:*:*:loadbalancer/net/*',
    'elasticloadbalancing:AddTags on elasticloadbalancing:*:*:targetgroup/*',
    'iam:TagRole on iam::*:role/rke2-action/rke2-*',
    'iam:TagInstanceProfile on iam::*:instance-profile/rke2-action/rke2-*',
    ...OUTSIDE_EC2,
  ],
  kubernetes: [RETAINED_VOLUME],
  bake: [],
  save: [],
  // For advanced parameters.
  kms: Array(2).fill('kms:GenerateDataKey on kms:*:*:key/*'),
  // Those that deploy.json has too: teardown.json and verify.json don't.
  'own-machines': [
    'ssm:DescribeInstanceInformation on *',
    'ssm:SendCommand on ssm:*::document/AWS-RunShellScript',
    'ssm:ListCommandInvocations on *',
  ],
}

test.each(POLICY_ROLES)(
  '%s runs with exactly its policy, and needs each of its permissions',
  async (role) => {
    const demands: Question[] = []
    await runUnder(role, permissionsOf(role), demands)
    const rights = withThoseBeneath(role).flatMap((of) =>
      permissionsOf(of).map((right) => ({ right, policy: only(right, of) })),
    )
    // No other permission allows the same call.
    const indispensable = new Set(
      distinct(demands).flatMap((demand) => {
        const granting = rights.filter(({ policy }) => decide([policy], demand) === 'allowed')
        return granting.length === 1 ? granting.map(({ right }) => right) : []
      }),
    )
    expect(
      permissionsOf(role)
        .filter((right) => !indispensable.has(right) && !isUnrecorded(right))
        .map(message),
    ).toEqual(NOT_REACHED[role])
  },
)

test.each<[PolicyRole, string]>([
  ['deploy', 'ec2:CreateSecurityGroup'],
  ['deploy', 'ec2:RunInstances'],
  ['deploy', 'iam:PassRole'],
  ['deploy', 'iam:CreateServiceLinkedRole'],
  ['network', 'ec2:CreateVpc'],
  ['network', 'route53:AssociateVPCWithHostedZone'],
  ['verify', 'elasticloadbalancing:DescribeTargetHealth'],
  ['teardown', 'iam:DeleteRole'],
  ['sweep', 'iam:ListRoles'],
  ['kubernetes', 'elasticloadbalancing:DeleteLoadBalancer'],
  ['bake', 'ec2:CreateImage'],
])('%s without %s fails, and the hint names the permission and its policy file', async (role, action) => {
  const rest = permissionsOf(role).filter((right) => right.action !== action)
  const message = await runUnder(role, rest).then(() => 'it succeeded', describeError)
  expect(message).toContain(`is not authorized to perform: ${action}`)
  expect(message).toMatch(new RegExp(`→ This run’s role lacks ${action} .*policies/${role}\\.json`))
})

test('resources that Kubernetes created need a second policy beside teardown.json, and the error names it', async () => {
  const cluster = await fakeCluster(SETTINGS)
  const { world } = cluster
  asUser(world)
  await flows.kubernetes.before(cluster)
  const teardown = filledIn(permissionsOf('teardown'), 'teardown')
  await assumePolicies(world, [teardown])
  const failure = await flows.kubernetes.run(cluster, cluster.contextOf()).catch(describeError)
  expect(failure).toMatch(/→ This run’s role lacks ec2:DeleteVolume .*policies\/kubernetes\.json/)
  expect(failure).toMatch(/lacks elasticloadbalancing:DeleteLoadBalancer .*policies\/kubernetes\.json/)
  expect([...world.loadBalancers.values()].map(({ name }) => name)).toEqual(['a1', 'b1'])
  expect(world.classicBalancers.size).toBe(1)
  await assumePolicies(world, [teardown, filledIn(permissionsOf('kubernetes'), 'kubernetes')])
  await flows.kubernetes.run(cluster, cluster.contextOf())
  // Only a server could have proven the detached volume, and the first role may not ask one.
  expect([world.loadBalancers.size, world.targetGroups.size, world.volumes.size]).toEqual([0, 0, 1])
  expect(world.classicBalancers.size).toBe(0)
  expect([...world.securityGroups.values()].map(({ name }) => name)).toEqual(['default'])
})
