import {
  issuerOf,
  PULL_REQUEST_PREFIX,
  type Repository,
  setupNames,
  setupTags,
} from '../../decisions/permissions/repository.ts'
import {
  AGE_LIMIT_TAGS,
  BUDGET_CONDITIONS,
  BUDGET_PARAMETERS,
  BUDGET_TAGS,
  boundaryBudget,
  withinBudget,
} from './budget-template.ts'
import {
  COMPANY_BOUNDARY,
  COMPANY_CONDITIONS,
  COMPANY_PARAMETERS,
  COMPANY_TAGS,
  nodeBoundary,
  STACK_PATH,
} from './company-rules.ts'
import { commonPermissions, mainPermissions, managedPolicies } from './grants.ts'
import { ref, withSubstitutions } from './intrinsics.ts'
import { boundaryPolicy, inOurSpelling, withinBoundaries, withinPrefix } from './limits.ts'
import { AUDIENCES, idKeyOf, trustCondition } from './trust.ts'

export const DEFAULT_BRANCH = 'main'
export const DEFAULT_BUCKET = 'rke2-backups-*'
/** Allows no IAM wildcard, and no character that a shell would interpret. */
export const BRANCH_PATTERN = '[A-Za-z0-9_][A-Za-z0-9_./+-]{0,199}'
export const BUCKET_PATTERN = '[a-z0-9][a-z0-9.-]{2,62}[*]?'

const ACCOUNT = ref('AWS::AccountId')
const ROOT = `arn:${ref('AWS::Partition')}:iam::${ACCOUNT}`

// What a user chooses is a parameter, because `aws cloudformation deploy` keeps the value of a parameter that is left out.
const PARAMETERS = {
  Branch: {
    Type: 'String',
    Default: DEFAULT_BRANCH,
    AllowedPattern: BRANCH_PATTERN,
    Description: 'The default branch of the repository.',
  },
  BackupBucket: {
    Type: 'String',
    Default: DEFAULT_BUCKET,
    AllowedPattern: BUCKET_PATTERN,
    Description: 'The bucket for backups. It may end with a *. The stack does not create it.',
  },
  ProviderOwner: {
    Type: 'String',
    Default: '',
    Description:
      'Empty, or the name of this stack: the stack has the OIDC provider. Any other text: the account has one already.',
  },
  ...COMPANY_PARAMETERS,
  ...BUDGET_PARAMETERS,
}

// Without a default, so that CloudFormation refuses a stack that trusts a name alone.
const REPOSITORY_ID = {
  Type: 'String',
  AllowedPattern: '[0-9]+',
  ConstraintDescription:
    'must be the id of the repository: give it to setup as --repository-id, and deploy with the command that setup prints',
  Description: 'The id of the repository, so that whoever takes over its name gets no role.',
}

// The longest job on GitHub's runners. A job gets one hour unless it asks for more.
const SESSION_SECONDS = 6 * 3600

/** A later run recognizes the template's file by this description. */
export const templateDescription = (repository: Repository): string =>
  `Written by rke2-action setup, as the stack ${setupNames(repository).stack}.`

const managedPolicy = (PolicyDocument: object) => ({
  Type: 'AWS::IAM::ManagedPolicy',
  Properties: { Path: STACK_PATH, PolicyDocument },
})

const numbered = (name: string, policies: readonly object[]) =>
  Object.fromEntries(policies.map((policy, at) => [`${name}${at + 1}`, managedPolicy(policy)]))

// The key policy leaves the decision to IAM. AWS's read-only policies, and those for Systems Manager, don't allow kms:Decrypt.
const KEY = {
  Type: 'AWS::KMS::Key',
  // Backups and saves outlive the stack, and can't be read without it.
  DeletionPolicy: 'RetainExceptOnCreate',
  UpdateReplacePolicy: 'Retain',
  Properties: {
    Description: `Secrets of clusters (${ref('AWS::StackName')})`,
    EnableKeyRotation: true,
    KeyPolicy: {
      Version: '2012-10-17',
      Statement: [{ Effect: 'Allow', Principal: { AWS: `${ROOT}:root` }, Action: 'kms:*', Resource: '*' }],
    },
  },
}

interface CiRole {
  readonly name: string
  /** Undefined for pull requests. */
  readonly branch?: string
  readonly policies: object
  /** The boundary of the roles that it creates. */
  readonly boundary: object
  readonly limits: readonly object[]
  readonly tags: readonly object[]
}

function ciRole(repository: Repository, { name, branch, policies, boundary, limits, tags }: CiRole) {
  const existing = `${ROOT}:oidc-provider/${issuerOf(repository)}`
  const trusted = {
    Effect: 'Allow',
    Principal: { Federated: { 'Fn::If': ['HasProvider', { Ref: 'Provider' }, existing] } },
    Action: 'sts:AssumeRoleWithWebIdentity',
    Condition: trustCondition(repository, branch, ref('RepositoryId')),
  }
  return {
    Type: 'AWS::IAM::Role',
    Properties: {
      RoleName: name,
      Path: STACK_PATH,
      PermissionsBoundary: COMPANY_BOUNDARY,
      AssumeRolePolicyDocument: { Version: '2012-10-17', Statement: [trusted] },
      MaxSessionDuration: SESSION_SECONDS,
      ManagedPolicyArns: Object.keys(policies).map((Ref) => ({ Ref })),
      Policies: [{ PolicyName: 'limits', PolicyDocument: { Version: '2012-10-17', Statement: limits } }],
      Tags: [
        { Key: setupTags.boundary, Value: boundary },
        { Key: setupTags.kmsKey, Value: ref('Key.Arn') },
        ...COMPANY_TAGS,
        ...tags,
      ],
    },
  }
}

function resourcesOf(repository: Repository) {
  const { mainRole, pullRequestRole } = setupNames(repository)
  const bucket = ref('BackupBucket')
  const [boundary, pullRequestBoundary] = [nodeBoundary('Boundary'), nodeBoundary('PullRequestBoundary')]
  const common = numbered('CommonPolicy', managedPolicies(commonPermissions, bucket))
  const more = numbered('MainPolicy', managedPolicies(mainPermissions, bucket))
  return {
    Provider: {
      Type: 'AWS::IAM::OIDCProvider',
      Condition: 'HasProvider',
      Properties: {
        Url: `https://${issuerOf(repository)}`,
        ClientIdList: AUDIENCES,
        Tags: [{ Key: setupTags.stack, Value: { Ref: 'AWS::StackName' } }],
      },
    },
    Key: KEY,
    MainRole: ciRole(repository, {
      name: mainRole,
      branch: ref('Branch'),
      policies: { ...common, ...more },
      boundary,
      limits: [...withinBoundaries([boundary, pullRequestBoundary]), ...inOurSpelling()],
      tags: AGE_LIMIT_TAGS,
    }),
    PullRequestRole: ciRole(repository, {
      name: pullRequestRole,
      policies: common,
      boundary: pullRequestBoundary,
      limits: [
        ...withinBoundaries([pullRequestBoundary]),
        ...inOurSpelling(),
        ...withinPrefix(),
        ...withinBudget(),
      ],
      tags: BUDGET_TAGS,
    }),
    Boundary: managedPolicy(
      boundaryPolicy({
        clusters: '*',
        account: ACCOUNT,
        bucket,
        tailscaleKey: '*tailscale-key',
      }),
    ),
    PullRequestBoundary: managedPolicy(
      boundaryPolicy({
        clusters: `${PULL_REQUEST_PREFIX}*`,
        account: ACCOUNT,
        limits: boundaryBudget(),
      }),
    ),
    ...common,
    ...more,
  }
}

/** JSON with one line for each statement of a policy. More indentation would exceed the 51,200 bytes of a template without S3. */
function format(value: unknown, indent = ''): string {
  const line = JSON.stringify(value)
  if (typeof value !== 'object' || value === null || 'Effect' in value || line.length < 500) return line
  const inner = Array.isArray(value) ? indent : `${indent}\t`
  const [open, close] = Array.isArray(value) ? '[]' : '{}'
  const items = Object.entries(value).map(
    ([key, one]) => `${inner}${Array.isArray(value) ? '' : `${JSON.stringify(key)}:`}${format(one, inner)}`,
  )
  return `${open}\n${items.join(',\n')}\n${indent}${close}`
}

/** The CloudFormation template for a repository, as text. It is the same in every account, region and partition. */
export function setupTemplate(repository: Repository): string {
  const owner = { Ref: 'ProviderOwner' }
  const hasId = idKeyOf(repository) !== undefined
  const template = {
    AWSTemplateFormatVersion: '2010-09-09',
    Description: templateDescription(repository),
    Parameters: { ...PARAMETERS, ...(hasId && { RepositoryId: REPOSITORY_ID }) },
    Conditions: {
      HasProvider: {
        'Fn::Or': [{ 'Fn::Equals': [owner, ''] }, { 'Fn::Equals': [owner, { Ref: 'AWS::StackName' }] }],
      },
      ...COMPANY_CONDITIONS,
      ...BUDGET_CONDITIONS,
    },
    Resources: resourcesOf(repository),
    Outputs: {
      Role: { Description: 'For the variable RKE2_ROLE', Value: ref('MainRole.Arn') },
      PullRequestRole: { Description: 'For the variable RKE2_PR_ROLE', Value: ref('PullRequestRole.Arn') },
      Boundary: {
        Description: 'For permissions-boundary, with other credentials',
        Value: nodeBoundary('Boundary'),
      },
      Key: { Description: 'For kms-key, with other credentials', Value: ref('Key.Arn') },
    },
  }
  return `${format(withSubstitutions(template))}\n`
}
