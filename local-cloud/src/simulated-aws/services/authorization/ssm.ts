import type {
  CreateActivationRequest,
  GetConnectionStatusRequest,
  PutParameterRequest,
  SendCommandRequest,
  StartSessionRequest,
} from '@aws-sdk/client-ssm'
import type { ConditionKeys } from '../../world/policy-condition.ts'
import type { World } from '../../world/world.ts'
import {
  anyResource,
  type Demand,
  type Rule,
  type Rules,
  removedTags,
  requestTags,
  resourceTags,
} from './demand.ts'

function parameter(world: World, name: string, keys: ConditionKeys = {}): Demand {
  // AWS's public parameters have no account id.
  const account = name.startsWith('/aws/') ? '' : world.account
  return {
    resource: `arn:aws:ssm:${world.region}:${account}:parameter/${name.replace(/^\//, '')}`,
    keys: { ...keys, ...resourceTags(world.tags.get(`parameter/${name}`), 'ssm') },
  }
}

function document({ region, account }: World, name: string): Demand {
  // AWS's own documents have no account id.
  const owner = name.startsWith('AWS-') ? '' : account
  return { resource: `arn:aws:ssm:${region}:${owner}:document/${name}`, keys: {} }
}

function node({ region, account, tags }: World, id: string): Demand {
  const resource = id.startsWith('mi-')
    ? `arn:aws:ssm:${region}:${account}:managed-instance/${id}`
    : `arn:aws:ec2:${region}:${account}:instance/${id}`
  return { resource, keys: resourceTags(tags.get(id), 'ssm') }
}

function sendCommand(world: World, input: SendCommandRequest): Demand[] {
  const { DocumentName: name = '', InstanceIds: ids, Targets: targets = [] } = input
  const nodes = ids ?? (targets.length ? ['*'] : [])
  return [document(world, name), ...nodes.map((id) => node(world, id))]
}

/**
 * With a document name, the request needs a permission on the document. Without one, the default shell document is allowed with the node,
 * unless a policy requires the check ("Start a session with a document by specifying the session documents in IAM policies").
 */
function startSession(world: World, { Target: id = '', DocumentName: name }: StartSessionRequest): Demand[] {
  const checked = { 'ssm:sessiondocumentaccesscheck': [String(name !== undefined)] }
  const demands = [node(world, id), ...(name === undefined ? [] : [document(world, name)])]
  return demands.map(({ resource, keys }) => ({ resource, keys: { ...keys, ...checked } }))
}

/** The service tags each session with its owner and its target. */
const ofSession: Rule = (world, { SessionId: id = '' }) => {
  const session = world.nodeSessions.get(id)
  const tags = session && {
    'aws:ssmmessages:session-id': session.ownerId,
    'aws:ssmmessages:target-id': session.target,
  }
  const resource = `arn:aws:ssm:${world.region}:${world.account}:session/${id}`
  return [{ resource, keys: resourceTags(tags, 'ssm') }]
}

/**
 * The caller passes the role on to Systems Manager, and tags additionally require AddTagsToResource. AWS documents no resource for either
 * action. A published denial of CreateActivation names the role.
 */
function createActivation(
  world: World,
  { IamRole: role = '', Tags: tags }: CreateActivationRequest,
): Demand[] {
  const demand = { resource: `arn:aws:iam::${world.account}:role/${role}`, keys: requestTags(tags) }
  return [
    demand,
    ...(tags?.length ? [{ ...demand, action: 'ssm:AddTagsToResource' }] : []),
    { ...demand, action: 'iam:PassRole', keys: { 'iam:passedtoservice': ['ssm.amazonaws.com'] } },
  ]
}

function putParameter(world: World, input: PutParameterRequest): Demand[] {
  const { Name: name = '', Tags: tags, Overwrite: overwrite = false } = input
  const demand = parameter(world, name, { ...requestTags(tags), 'ssm:overwrite': [String(overwrite)] })
  return tags?.length ? [demand, { ...demand, action: 'ssm:AddTagsToResource' }] : [demand]
}

const ofParameter: Rule = (world, { Name: name = '' }) => [parameter(world, name)]
const ofParameters: Rule = (world, { Names: names = [] }: { Names?: string[] }) =>
  names.map((name) => parameter(world, name))

/** The tagged resource: a parameter, or another SSM resource given by type and id. */
const ofTagged: Rule = (
  world,
  { ResourceType: type = '', ResourceId: id = '', Tags: tags, TagKeys: keys },
) => {
  const ofRequest = { ...requestTags(tags), ...removedTags(keys) }
  if (type === 'Parameter') return [parameter(world, id, ofRequest)]
  const kind = type.replace(/(?<=[a-z])(?=[A-Z])/g, '-').toLowerCase()
  const resource = `arn:aws:ssm:${world.region}:${world.account}:${kind}/${id}`
  return [{ resource, keys: { ...ofRequest, ...resourceTags(world.tags.get(id), 'ssm') } }]
}

/** Channels have no resource-level permissions. A token proves which channel the caller may open. */
export const ssmmessagesRules: Rules = anyResource(
  'CreateControlChannel CreateDataChannel OpenControlChannel OpenDataChannel',
)

/** "Actions, resources, and condition keys for AWS Systems Manager" of the service authorization reference. */
export const ssmRules: Rules = {
  ...anyResource('CancelCommand GetCommandInvocation ListCommandInvocations ListCommands'),
  ...anyResource('DescribeInstanceInformation DescribeParameters DescribeActivations DeleteActivation'),
  ...anyResource('UpdateInstanceInformation ListInstanceAssociations'),
  CreateActivation: createActivation,
  ...anyResource('DescribeSessions'),
  SendCommand: sendCommand,
  StartSession: startSession,
  ResumeSession: ofSession,
  TerminateSession: ofSession,
  GetConnectionStatus: (world, { Target: id = '' }: GetConnectionStatusRequest) => [node(world, id)],
  DeregisterManagedInstance: (world, { InstanceId: id = '' }) => [node(world, id)],
  PutParameter: putParameter,
  GetParameter: ofParameter,
  GetParameters: ofParameters,
  GetParametersByPath: (world, { Path: path = '' }) => [parameter(world, path)],
  DeleteParameter: ofParameter,
  DeleteParameters: ofParameters,
  AddTagsToResource: ofTagged,
  RemoveTagsFromResource: ofTagged,
  ListTagsForResource: ofTagged,
}
