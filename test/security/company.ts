import { type CallIam, deployStack } from './stack.ts'

// The rules of a company's account, and a stack that meets them.

export const BOUNDARY = 'arn:aws:iam::123456789012:policy/company'
export const PATH = '/teams/shop/'
export const TAGS = [{ Key: 'cost-center', Value: '4711' }]

const creating = (resources: Record<string, string>) =>
  Object.entries(resources).map(([Action, Resource]) => ({
    Effect: 'Deny',
    Action,
    Resource,
    Condition: { Null: { 'aws:RequestTag/cost-center': 'true' } },
  }))

/** Denies roles without the boundary or the path, and resources without the tag. */
export const COMPANY_RULES = {
  Statement: [
    { Effect: 'Allow', Action: '*', Resource: '*' },
    {
      Effect: 'Deny',
      Action: 'iam:CreateRole',
      Resource: '*',
      Condition: { StringNotEquals: { 'iam:PermissionsBoundary': BOUNDARY } },
    },
    {
      Effect: 'Deny',
      Action: ['iam:CreateRole', 'iam:CreateInstanceProfile'],
      NotResource: `arn:*:iam::*:*${PATH}*`,
    },
    ...creating({
      'iam:CreateRole': '*',
      'iam:CreateInstanceProfile': '*',
      'ec2:RunInstances': 'arn:*:ec2:*:*:instance/*',
      'ec2:CreateSecurityGroup': 'arn:*:ec2:*:*:security-group/*',
      'elasticloadbalancing:Create*': '*',
    }),
    // An overwrite can't carry tags.
    {
      Effect: 'Deny',
      Action: 'ssm:PutParameter',
      Resource: '*',
      Condition: { Null: { 'aws:RequestTag/cost-center': 'true', 'aws:ResourceTag/cost-center': 'true' } },
    },
  ],
}

const ALL_BUT_USERS = {
  Statement: { Effect: 'Allow', NotAction: ['iam:*User*', 'organizations:*'], Resource: '*' },
}

export const createBoundary = (iam: CallIam, policy: object = ALL_BUT_USERS) =>
  iam('CreatePolicy', { PolicyName: 'company', PolicyDocument: JSON.stringify(policy) })

export const deployInCompany = (iam: CallIam, place, template?: string) =>
  deployStack(iam, place, { BackupBucket: 'acme', CompanyBoundary: BOUNDARY, IamPath: PATH }, template, TAGS)
