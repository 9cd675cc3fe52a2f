import type { Clock } from '../../../../src/runtime/clock.ts'
import type { Activation } from './activation.ts'
import type { Bucket } from './bucket.ts'
import { type Cipher, createCipher } from './cipher.ts'
import type { Command } from './command.ts'
import type { CustomerPolicy } from './customer-policy.ts'
import { createFaults, type Faults, type TriggeredFault } from './faults.ts'
import { IMAGES, type Image, type OwnImage } from './image.ts'
import type { Instance } from './instance.ts'
import type { Credentials } from './instance-credentials.ts'
import type { IssuedKey } from './issued-key.ts'
import type { ClassicBalancer, Listener, LoadBalancer } from './load-balancer.ts'
import type { ManagedNode, Registration } from './managed-node.ts'
import { defaultNetwork, type Network } from './network.ts'
import type { NetworkInterface } from './network-interface.ts'
import type { NodeSession } from './node-session.ts'
import type { Parameter } from './parameter.ts'
import type { Policy } from './policy.ts'
import type { InstanceProfile, Role } from './role.ts'
import type { RoleSession } from './role-session.ts'
import { defaultGroup, type SecurityGroup } from './security-group.ts'
import type { Snapshot } from './snapshot.ts'
import type { TargetGroup } from './target-group.ts'
import { newUserKey, type UserKey } from './user-key.ts'
import type { Volume } from './volume.ts'

interface IdempotentResult {
  /** The request without its token. */
  request: string
  ids: readonly string[]
}

/**
 * The state of the local cloud: one account in one region. Records are replaced, never modified.
 * It is kept in memory only.
 */
export interface World {
  readonly account: string
  readonly region: string
  readonly userKey: UserKey
  readonly clock: Clock
  /** How many times shorter waits are than on AWS. Deadlines set by a caller are not shortened. */
  readonly speed: number
  /** Aborted when the cloud closes, which ends all waits. */
  readonly signal: AbortSignal
  readonly faults: Faults
  /** Whether calls are throttled at AWS's documented limits. */
  readonly throttles: boolean
  /** Whether AWS still refuses what it refuses to new accounts on the free plan. */
  readonly isNewAccount: boolean
  /** When a new account first tried to launch a machine, by region. */
  readonly firstLaunches: Map<string, number>
  /** ARN of the default key for EBS, by region, where it is a customer managed key and not aws/ebs. */
  readonly ebsKeys: Map<string, string>
  /** Policy of the account's user. Without one everything is allowed. */
  readonly userPolicy: Policy | undefined
  /** The organization's service control policy, which limits every caller. */
  readonly orgPolicy: Policy | undefined
  readonly cipher: Cipher
  readonly network: Network
  /** Number of calls by `service:Operation`. */
  readonly calls: Map<string, number>
  /** Tags of all resources, by id, ARN or `parameter/<name>`. */
  readonly tags: Map<string, Readonly<Record<string, string>>>
  /** The last address assigned, by subnet. */
  readonly lastAddresses: Map<string, string>
  /** By operation and token. */
  readonly clientTokens: Map<string, IdempotentResult>
  readonly instances: Map<string, Instance>
  readonly volumes: Map<string, Volume>
  readonly snapshots: Map<string, Snapshot>
  /** Made from instances of the account. */
  readonly images: Map<string, OwnImage>
  readonly interfaces: Map<string, NetworkInterface>
  readonly securityGroups: Map<string, SecurityGroup>
  readonly loadBalancers: Map<string, LoadBalancer>
  /** By name. */
  readonly classicBalancers: Map<string, ClassicBalancer>
  readonly listeners: Map<string, Listener>
  readonly targetGroups: Map<string, TargetGroup>
  readonly roles: Map<string, Role>
  readonly profiles: Map<string, InstanceProfile>
  /** Customer managed policies, by ARN. */
  readonly policies: Map<string, CustomerPolicy>
  readonly parameters: Map<string, Parameter>
  /** By name. */
  readonly buckets: Map<string, Bucket>
  /** Quotas that differ from AWS's defaults, by quota code. */
  readonly quotas: Map<string, number>
  /** Latest credentials of a machine's role, by instance id. */
  readonly credentials: Map<string, Credentials>
  /** Latest credentials of a machine's instance identity, by instance id. */
  readonly identityCredentials: Map<string, Credentials>
  /** Valid access keys of machines, by access key id. */
  readonly keys: Map<string, IssuedKey>
  /** Sessions of assumed roles, by access key id. */
  readonly sessions: Map<string, RoleSession>
  /** Services with a service-linked role in this account. The first load balancer creates the one for ELB. */
  readonly linkedServices: Set<string>
  readonly activations: Map<string, Activation>
  /** By node id. */
  readonly registrations: Map<string, Registration>
  readonly nodes: Map<string, ManagedNode>
  readonly commands: Map<string, Command>
  /** Sessions of Session Manager, including those that have ended. */
  readonly nodeSessions: Map<string, NodeSession>
  /** Cancel messages not yet delivered: instance id → command ids. */
  readonly cancellations: Map<string, readonly string[]>
}

export interface WorldOptions {
  /** The first two numbers of the default VPC's range; default as on AWS. */
  vpcPrefix?: string | undefined
  clock: Clock
  /** 1 is AWS's own pace. */
  speed: number
  signal: AbortSignal
  region?: string
  account?: string
  /** Default false. */
  throttles?: boolean
  /** Default false. */
  isNewAccount?: boolean
  userPolicy?: Policy | undefined
  orgPolicy?: Policy | undefined
  /** Called for each injected fault. */
  onFault?: (fault: TriggeredFault) => void
}

const VCPU_QUOTA = 'L-1216C47A'
// AWS's documented default. It raises the quota of an account with its use; new accounts report 1 to 32.
const NEW_ACCOUNT_VCPUS = 5

export function createWorld({
  clock,
  speed,
  signal,
  region = 'eu-west-1',
  account = '123456789012',
  throttles = false,
  isNewAccount = false,
  userPolicy,
  orgPolicy,
  onFault,
  vpcPrefix,
}: WorldOptions): World {
  const network = defaultNetwork(account, region, vpcPrefix)
  return {
    account,
    region,
    userKey: newUserKey(),
    clock,
    speed,
    signal,
    network,
    faults: createFaults(onFault),
    throttles,
    isNewAccount,
    firstLaunches: new Map(),
    ebsKeys: new Map(),
    userPolicy,
    orgPolicy,
    cipher: createCipher(),
    calls: new Map(),
    tags: new Map(),
    lastAddresses: new Map(),
    clientTokens: new Map(),
    instances: new Map(),
    volumes: new Map(),
    snapshots: new Map(),
    images: new Map(),
    interfaces: new Map(),
    securityGroups: new Map([...network.vpcs.values()].map((vpc) => [vpc.defaultGroupId, defaultGroup(vpc)])),
    loadBalancers: new Map(),
    classicBalancers: new Map(),
    listeners: new Map(),
    targetGroups: new Map(),
    roles: new Map(),
    profiles: new Map(),
    policies: new Map(),
    parameters: new Map(),
    buckets: new Map(),
    quotas: new Map(isNewAccount ? [[VCPU_QUOTA, NEW_ACCOUNT_VCPUS]] : []),
    credentials: new Map(),
    identityCredentials: new Map(),
    keys: new Map(),
    sessions: new Map(),
    linkedServices: new Set(),
    activations: new Map(),
    registrations: new Map(),
    nodes: new Map(),
    commands: new Map(),
    nodeSessions: new Map(),
    cancellations: new Map(),
  }
}

export const imageById = ({ images }: World, id: string | undefined): Image | undefined =>
  IMAGES.find((image) => image.id === id) ?? images.get(id ?? '')
