import { openSession } from '../../local-cloud/src/simulated-aws/world/role-session.ts'
import type { World } from '../../local-cloud/src/simulated-aws/world/world.ts'
import { setupNames } from '../../src/decisions/permissions/repository.ts'
import { setupTemplate } from '../../src/features/setup/template.ts'

export const SHOP = { path: 'acme/shop' }
export const { mainRole: MAIN, pullRequestRole: PULL_REQUEST } = setupNames(SHOP)

type Place = { account: string; region: string; partition?: string }
export const keyOf = ({ account, region, partition = 'aws' }: Place) =>
  `arn:${partition}:kms:${region}:${account}:key/11111111-2222-3333-4444-555555555555`

const SHOP_TEMPLATE = setupTemplate(SHOP)
const NO_VALUE = Symbol('AWS::NoValue')

/** The resources of the template, with what CloudFormation would fill in. */
export function resolveStack(
  place: Place,
  parameters: Record<string, string> = {},
  repository = SHOP,
  template = repository === SHOP ? SHOP_TEMPLATE : setupTemplate(repository),
) {
  const { account, partition = 'aws' } = place
  const { Parameters, Resources, Conditions } = JSON.parse(template)
  const values = {
    ...Object.fromEntries(
      Object.keys(Resources).map((id) => [
        id,
        `arn:${partition}:iam::${account}:policy${parameters['IamPath'] ?? '/'}${id}`,
      ]),
    ),
    ...Object.fromEntries(Object.keys(Parameters).map((name) => [name, String(Parameters[name].Default)])),
    RepositoryId: '4711',
    ...parameters,
    'AWS::NoValue': NO_VALUE,
    'AWS::AccountId': account,
    'AWS::Partition': partition,
    'AWS::Region': place.region,
    'AWS::StackName': setupNames(repository).stack,
    'Key.Arn': keyOf(place),
  }
  const functions = {
    Ref: (name) => values[name],
    'Fn::Sub': (text) =>
      text.replace(/\$\{(!?)(.*?)\}/g, (_, literal, name) => (literal ? `\${${name}}` : values[name])),
    'Fn::Not': ([one]) => !one,
    'Fn::Split': ([delimiter, text]) => text.split(delimiter),
    'Fn::Join': ([delimiter, all]) => all.join(delimiter),
    'Fn::Or': (all) => all.some(Boolean),
    'Fn::Equals': ([one, other]) => one === other,
  }
  function resolve(value) {
    // Only the chosen branch is resolved.
    const [condition, yes, no] = value?.['Fn::If'] ?? []
    if (condition) return resolve(resolve(Conditions[condition]) ? yes : no)
    if (Array.isArray(value)) return value.map(resolve).filter((one) => one !== NO_VALUE)
    if (typeof value !== 'object') return value
    const entries = Object.entries(value)
      .map(([key, one]) => [key, resolve(one)])
      .filter(([, one]) => one !== NO_VALUE)
    const [name, argument] = entries[0] ?? []
    return name in functions ? functions[name](argument) : Object.fromEntries(entries)
  }
  const existing = Object.keys(Resources).filter((id) => resolve(Conditions[Resources[id].Condition] ?? true))
  return Object.fromEntries(existing.map((id) => [id, resolve(Resources[id])]))
}

export type CallIam = (operation: string, input: object) => Promise<unknown>

/** The local cloud has no OIDC, so there the account assumes the roles. test/features/setup has the tests of their trust policies. */
const trustOf = (account: string) =>
  JSON.stringify({ Statement: { Effect: 'Allow', Action: 'sts:AssumeRole', Principal: { AWS: account } } })

/** Creates the policies and roles of the template in the local cloud. */
export async function deployStack(
  iam: CallIam,
  place: Place,
  parameters: Record<string, string> = {},
  template?: string,
  /** CloudFormation gives the tags of a stack to its resources. */
  tags: readonly object[] = [],
): Promise<void> {
  const resources = Object.entries(resolveStack(place, parameters, SHOP, template))
  const ofType = (type: string) => resources.filter(([, { Type }]) => Type === `AWS::IAM::${type}`)
  for (const [PolicyName, { Properties }] of ofType('ManagedPolicy'))
    await iam('CreatePolicy', {
      PolicyName,
      Path: Properties.Path,
      PolicyDocument: JSON.stringify(Properties.PolicyDocument),
    })
  for (const [, { Properties }] of ofType('Role')) {
    const { RoleName, Path, PermissionsBoundary, Tags, ManagedPolicyArns, Policies, MaxSessionDuration } =
      Properties
    await iam('CreateRole', {
      RoleName,
      Path,
      PermissionsBoundary,
      Tags: [...Tags, ...tags],
      MaxSessionDuration,
      AssumeRolePolicyDocument: trustOf(place.account),
    })
    for (const PolicyArn of ManagedPolicyArns) await iam('AttachRolePolicy', { RoleName, PolicyArn })
    for (const { PolicyName, PolicyDocument } of Policies)
      await iam('PutRolePolicy', { RoleName, PolicyName, PolicyDocument: JSON.stringify(PolicyDocument) })
  }
}

/** Creates a role with these policies. */
export async function createRole(
  iam: CallIam,
  RoleName: string,
  policies: readonly object[],
  more = {},
): Promise<void> {
  await iam('CreateRole', { RoleName, AssumeRolePolicyDocument: trustOf('123456789012'), ...more })
  for (const [at, policy] of policies.entries())
    await iam('PutRolePolicy', { RoleName, PolicyName: `p${at}`, PolicyDocument: JSON.stringify(policy) })
}

export const sessionOf = (world: World, roleName: string) =>
  openSession(world, { roleName, sessionName: 'job', lifetimeMs: 365 * 86_400_000 })
