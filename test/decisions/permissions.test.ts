import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { permissions } from '../../src/decisions/permissions/all-permissions.ts'
import { POLICY_ROLES } from '../../src/decisions/permissions/permission.ts'
import { policyFilesWith, rolePolicy } from '../../src/decisions/permissions/role-policy.ts'

const PREFIXES: Readonly<Record<string, string>> = {
  'elastic-load-balancing': 'elasticloadbalancing',
  'elastic-load-balancing-v2': 'elasticloadbalancing',
  'service-quotas': 'servicequotas',
}

/**
 * Permissions with another name than the call that needs them ("Dependent actions" of the service authorization reference). That ELB
 * reads a VPC's security groups with the caller's permissions is only known from its errors.
 */
const BESIDES = [
  'ec2:DescribeAccountAttributes',
  'ec2:DescribeAddresses',
  'ec2:GetSecurityGroupsForVpc',
  'elasticloadbalancing:AddTags',
  'iam:CreateServiceLinkedRole',
  'iam:PassRole',
  'iam:TagInstanceProfile',
  'iam:TagRole',
  'route53:AssociateVPCWithHostedZone',
  'ssm:AddTagsToResource',
  // Signed without a client of the SDK.
  ...['s3:GetObject', 's3:PutObject', 's3:DeleteObject', 's3:AbortMultipartUpload'],
  ...[
    's3:CreateBucket',
    's3:TagResource',
    's3:DeleteBucket',
    's3:GetBucketTagging',
    's3:GetEncryptionConfiguration',
  ],
  ...['s3:ListAllMyBuckets', 's3:ListBucket', 's3:ListBucketMultipartUploads'],
  // S3 calls it in the caller's name.
  'kms:Decrypt',
  'kms:Encrypt',
  'kms:GenerateDataKey',
  // So does EC2.
  ...[
    'kms:CreateGrant',
    'kms:DescribeKey',
    'kms:GenerateDataKeyWithoutPlaintext',
    'kms:ReEncryptFrom',
    'kms:ReEncryptTo',
  ],
  // For a session's websocket, which is not an SDK call.
  'ssmmessages:OpenDataChannel',
]

/** Everybody may call the first, and a role's trust policy controls the second. */
const WITHOUT_RIGHT = ['sts:GetCallerIdentity', 'sts:AssumeRoleWithWebIdentity']

const sources = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts'))
  .map((file) => `src/${file}`)

/** The AWS operations whose commands or paginators a file imports. */
const called = sources.flatMap((file) =>
  [...readFileSync(file, 'utf8').matchAll(/import \{([^}]*)\} from '@aws-sdk\/client-([\w-]+)'/g)].flatMap(
    ([, names = '', client = '']) =>
      [...names.matchAll(/\b(?:(\w+)Command|paginate(\w+))(?=\s*(?:,|$))/gm)].map(
        ([, command, pages]) => `${PREFIXES[client] ?? client}:${command ?? pages}`,
      ),
  ),
)

test('the permissions match the AWS calls of the code', () => {
  const calls = new Set(called.filter((action) => !WITHOUT_RIGHT.includes(action)))
  expect(calls.size).toBeGreaterThan(40)
  const listed = new Set(permissions.map(({ action }) => action))
  const missing = [...calls].filter((action) => !listed.has(action))
  const unused = [...listed].filter((action) => !calls.has(action) && !BESIDES.includes(action))
  // A missing one needs a row in src/decisions/permissions and a call in test/phases/policy-flows.ts.
  expect({ missing, unused }).toEqual({ missing: [], unused: [] })
})

// For what policies/README.md tells users to add, such as another IAM path.
const ROOM = 200

test.each(POLICY_ROLES)(
  'the policy of %s fits into a managed policy, which is smaller than an inline one',
  (role) => {
    const { Statement } = rolePolicy(permissions, role)
    expect(Statement.length).toBeGreaterThan(0)
    // IAM counts no white space: 6,144 characters for a managed policy, 10,240 for the inline ones of a role (IAM quotas).
    expect(JSON.stringify(rolePolicy(permissions, role)).length).toBeLessThan(6144 - ROOM)
  },
)

test('every write permission is limited to our tag, path or service', () => {
  const free = permissions.filter(
    ({ action, resource, condition }) =>
      !/:(Describe|List|Get|Simulate)/.test(action) && !condition && !resource.includes('rke2'),
  )
  expect(free.map(({ action, resource }) => `${action} on ${resource}`)).toEqual([
    'ec2:RunInstances on ec2:*::image/*',
    'ec2:RunInstances on ec2:*:*:subnet/*',
    'ec2:CreateSecurityGroup on ec2:*:*:vpc/*',
    'ec2:CreateVpcEndpoint on ec2:*:*:vpc/*',
    'ec2:CreateVpcEndpoint on ec2:*:*:subnet/*',
    'ec2:CreateVpcEndpoint on ec2:*:*:route-table/*',
    'route53:AssociateVPCWithHostedZone on *',
    'ssm:SendCommand on ssm:*::document/AWS-RunShellScript',
    'ssm:CancelCommand on *',
    'ssm:StartSession on ssm:*::document/AWS-StartPortForwardingSession',
    'ssmmessages:OpenDataChannel on *',
    // The sweep's: it moves the timers of machines that are held.
    'ssm:SendCommand on ssm:*::document/AWS-RunShellScript',
    'ssm:DeleteActivation on *',
    // A teardown asks a server what Kubernetes has created.
    'ssm:SendCommand on ssm:*::document/AWS-RunShellScript',
    // For the user's own machines.
    'ssm:DeleteActivation on *',
    'ssm:SendCommand on ssm:*::document/AWS-RunShellScript',
  ])
})

test('a hint names the policy files with the permission', () => {
  expect(policyFilesWith(permissions, 'ec2:TerminateInstances')).toEqual([
    'policies/deploy.json',
    'policies/teardown.json',
    'policies/sweep.json',
  ])
  expect(policyFilesWith(permissions, 'ec2:DeleteVolume')).toEqual([
    'policies/teardown.json',
    'policies/sweep.json',
    'policies/kubernetes.json',
  ])
})
