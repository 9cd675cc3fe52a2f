import { compact } from '../../runtime/compact.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { hasCredentialProvider } from '../../settings/values/credential-provider.ts'
import { balancerStatements } from '../balancer/balancer-policy.ts'
import { names } from '../state/names.ts'
import type { Role } from '../state/nodes.ts'
import { harmlessTags } from './node-tags.ts'
import { type ArnScope, allow } from './permission.ts'
import type { SimulatedRequest } from './simulated-request.ts'
import { backupFolder, snapshotBucket, snapshotStatements } from './snapshot-policy.ts'
import { volumeStatements } from './volume-policy.ts'

// What the SSM agent needs for Run Command. The managed policy AmazonSSMManagedInstanceCore would also allow every node to read every
// parameter of the account.
const AGENT_ACTIONS = [
  'ec2messages:AcknowledgeMessage',
  'ec2messages:DeleteMessage',
  'ec2messages:FailMessage',
  'ec2messages:GetEndpoint',
  'ec2messages:GetMessages',
  'ec2messages:SendReply',
  'ssm:ListAssociations',
  'ssm:ListInstanceAssociations',
  'ssm:UpdateInstanceAssociationStatus',
  'ssm:UpdateInstanceInformation',
  'ssmmessages:CreateControlChannel',
  'ssmmessages:CreateDataChannel',
  'ssmmessages:OpenControlChannel',
  'ssmmessages:OpenDataChannel',
]

const onAnything = (...actions: string[]): SimulatedRequest => ({ actions, resources: ['*'], context: {} })

/** What an agent needs to register. */
export const registrationRequest = onAnything('ssm:UpdateInstanceInformation')

/**
 * The channels on which an agent receives commands. It falls back to the second one if the first is not allowed (Systems Manager user
 * guide, "Reference: ec2messages, ssmmessages, and other API operations").
 */
export const channelRequests: readonly SimulatedRequest[] = [
  onAnything('ssmmessages:CreateControlChannel', 'ssmmessages:OpenControlChannel'),
  onAnything('ec2messages:GetMessages', 'ec2messages:SendReply'),
]

const arnOf = (parameter: string, { partition, region, account }: ArnScope) =>
  `arn:${partition}:ssm:${region}:${account}:parameter/${parameter.replace(/^\//, '')}`

/** What servers need for their cluster's parameters: they store the kubeconfig, and tag it in the same call. */
export const parameterRequest = (place: ArnScope): SimulatedRequest => ({
  actions: ['ssm:GetParameter', 'ssm:PutParameter', 'ssm:AddTagsToResource'],
  resources: [arnOf(names.kubeconfig(place.cluster), place)],
  context: {},
})

/** What no node should be allowed: to read the kubeconfig of another cluster. */
export const foreignRequest = (place: ArnScope): SimulatedRequest => ({
  actions: ['ssm:GetParameter'],
  resources: [arnOf(names.kubeconfig(`other-than-${place.cluster}`), place)],
  context: {},
})

/** The settings of a cluster that need rights of their own. */
export type NodeNeeds = Partial<
  Pick<
    ClusterSpec,
    | 'storage'
    | 'cloudProvider'
    | 'rke2Config'
    | 'rke2ServerConfig'
    | 'rke2AgentConfig'
    | 'balancer'
    | 'tailscaleKey'
    | 'kmsKey'
    | 'backupTo'
  >
>

/** What the machines of a role may use, for the log and the plan. */
export function nodeRights(needs: NodeNeeds, role: Role = 'server'): string {
  const { bucket } = snapshotBucket(needs) ?? {}
  const own = compact([
    'parameters',
    needs.storage === 'ebs' && 'volumes',
    needs.cloudProvider === 'aws' && 'load balancers',
  ])
  const rights = [
    role === 'server'
      ? `the SSM agent and this cluster’s ${own.join(' and ')}`
      : 'the SSM agent and what agents read to join',
    ...(bucket && role === 'server' ? [`snapshots in the bucket ${bucket}`] : []),
    ...(hasCredentialProvider(needs) ? ['images in Amazon ECR'] : []),
  ]
  return `${rights.join(', ')} only`
}

/**
 * The IAM policy of a cluster's servers, or of its other machines. The servers' policy includes the other one. The controllers for volumes and
 * load balancers run on servers, so only servers get their rights.
 * @param formers settings that nodes may still have, until RKE2 restarts
 */
export function nodePolicy(
  place: ArnScope,
  needs: NodeNeeds = {},
  role: Role = 'server',
  formers: readonly NodeNeeds[] = [],
): string {
  const isServer = role === 'server'
  const ofSettings = [needs, ...formers].flatMap((one) => settingStatements(one, place.partition, role))
  return JSON.stringify({
    Version: '2012-10-17',
    Statement: [
      allow(AGENT_ACTIONS, '*'),
      allow('ssm:GetParameter', readable(place, needs, role)),
      ...(isServer ? writeStatements(place) : []),
      ...keyStatements(place, needs, role),
      ...(isServer && needs.storage === 'ebs' ? volumeStatements(place) : []),
      ...(isServer && needs.cloudProvider === 'aws' ? balancerStatements(place) : []),
      ...new Map(ofSettings.map((one) => [JSON.stringify(one), one])).values(),
      ...(isServer ? backupStatements(place, needs) : []),
    ],
  })
}

/** Roles keep these statements under their Sid, by which a later run replaces them. */
function backupStatements({ cluster, partition }: ArnScope, { backupTo }: NodeNeeds): object[] {
  const { bucket, key: folder = '' } = backupFolder(backupTo, cluster) ?? {}
  const statements = bucket ? snapshotStatements({ bucket, folder }, partition) : []
  return statements.map((one, at) => ({ Sid: `Backup${at}`, ...one }))
}

/** The ARNs of the parameters that a role reads. The machines of an nginx balancer have the agents' role. */
function readable(place: ArnScope, { balancer, tailscaleKey }: NodeNeeds, role: Role): string[] {
  const { cluster } = place
  const ofAgents = [
    names.agentToken(cluster),
    names.imageUrl(cluster),
    ...(balancer === 'nginx' ? [names.balancerIdentity(cluster)] : []),
  ]
  return [
    ...(role === 'server' ? [`${names.parameters(cluster)}/*`] : ofAgents),
    ...(tailscaleKey ? [tailscaleKey] : []),
  ].map((name) => arnOf(name, place))
}

const writable = (place: ArnScope) =>
  [names.kubeconfig(place.cluster), names.balancerIdentity(place.cluster)].map((name) => arnOf(name, place))

const writeStatements = (place: ArnScope): object[] => [
  allow('ssm:PutParameter', writable(place)),
  allow('ssm:AddTagsToResource', writable(place), harmlessTags(place.cluster)),
]

/**
 * Allows `kms-key` only through Parameter Store, and only for the role's own parameters. A standard parameter needs kms:Encrypt, an advanced
 * one kms:GenerateDataKey (Systems Manager user guide, "AWS KMS encryption for Parameter Store SecureString parameters").
 */
export function keyStatements(place: ArnScope, needs: NodeNeeds, role: Role): object[] {
  const { kmsKey } = needs
  if (!kmsKey) return []
  const forParameters = (actions: string[], arns: string[]) =>
    allow(actions, kmsKey, {
      StringLike: {
        'kms:ViaService': [`ssm.${place.region}.amazonaws.com`, `ssm.${place.region}.amazonaws.com.cn`],
        'kms:EncryptionContext:PARAMETER_ARN': arns,
      },
    })
  return [
    forParameters(['kms:Decrypt'], readable(place, needs, role)),
    ...(role === 'server' ? [forParameters(['kms:Encrypt', 'kms:GenerateDataKey'], writable(place))] : []),
  ]
}

/** What servers need of `kms-key`. */
export const keyRequest = (place: ArnScope, kmsKey: string): SimulatedRequest => ({
  actions: ['kms:Decrypt', 'kms:Encrypt', 'kms:GenerateDataKey'],
  resources: [kmsKey],
  context: {
    'kms:ViaService': [`ssm.${place.region}.amazonaws.com`],
    'kms:EncryptionContext:PARAMETER_ARN': [arnOf(names.kubeconfig(place.cluster), place)],
  },
})

/** What RKE2’s settings need on a role. */
export function settingStatements(needs: NodeNeeds, partition: string, role: Role = 'server'): object[] {
  const snapshots = role === 'server' ? snapshotBucket(needs) : undefined
  return [
    ...(snapshots ? snapshotStatements(snapshots, partition) : []),
    ...(hasCredentialProvider(needs) ? imageStatements(partition) : []),
  ]
}

/** What the program that logs in to registries (credential-provider.ts) needs on the nodes’ role to pull images from Amazon ECR. Repositories of other accounts must allow it too. */
const imageStatements = (partition: string): object[] => [
  allow('ecr:GetAuthorizationToken', '*'),
  allow(['ecr:BatchGetImage', 'ecr:GetDownloadUrlForLayer'], `arn:${partition}:ecr:*:*:repository/*`),
]
