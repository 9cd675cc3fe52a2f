import type { ClusterNode } from '../../decisions/state/nodes.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import type { AwsClients } from '../aws/clients.ts'

/** Where machines come from: EC2, or the user. A method is missing if the source can't do that. See also phases/machine-lifecycle.ts. */
export interface MachineSource {
  /** The cluster's machines, found by tags. */
  find(aws: AwsClients, cluster: string): Promise<ClusterNode[]>
  tag(aws: AwsClients, ids: readonly string[], tags: Tags): Promise<void>
  /** When each machine was launched, in milliseconds since the epoch, to the second. */
  launchTimes?(aws: AwsClients, ids: readonly string[]): Promise<{ id: string; launchedAt: number }[]>
  /** The CPU architectures of a cluster's machines, before they exist. */
  architectures?(aws: AwsClients, spec: ClusterSpec): Promise<string[]>
  /** Cuts and restores the power of a machine, for drills. */
  readonly power?: Record<'cut' | 'restore', (aws: AwsClients, id: string) => Promise<void>> | undefined
  /** The console output of a machine that does not answer. */
  console?(aws: AwsClients, id: string): Promise<string>
  /** The AWS CLI command that opens a shell on a machine. */
  shellCommand?(node: ClusterNode, region: string): string
  /** Whether Session Manager can connect to the machines. */
  readonly hasSessions: boolean
  /** Whether a timer on each machine shuts it down when the cluster expires. */
  readonly hasTimers: boolean
  readonly hasSecurityGroups: boolean
  /** Whether a load balancer in front of the machines is one of AWS. */
  readonly hasAwsBalancer: boolean
  /** Whether AWS charges for the machines. */
  readonly isCharged: boolean
  /** Whether a machine holds nothing but its node, so that it may be wiped. */
  readonly isDisposable: boolean
  /** Whether machines join by invitation, under their own host names, and possibly before the cluster has a node. */
  readonly isInvited: boolean
  /** Words for plans and errors: what adding and removing a machine does, and the state of one that is not running. */
  readonly wording: {
    readonly add: string
    readonly remove: string
    down(node: ClusterNode): string
    /** All that may have happened to servers whose data can't be found, and how to get it back. */
    lost(): { causes: string; remedy: string }
  }
  /** The error for an API server that this machine can't reach. */
  unreachableApi(server: string, cause: string): Error
}
