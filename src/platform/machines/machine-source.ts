import type { ClusterNode } from '../../decisions/state/nodes.ts'
import type { AwsClients } from '../aws/clients.ts'

/** Where the machines of a cluster come from. Phases, checks and drills only see nodes. */
export interface MachineSource {
  /** The cluster's machines, found by tags. */
  find(aws: AwsClients, cluster: string): Promise<ClusterNode[]>
  /** Cuts and restores the power of a machine, for drills. Undefined if only its owner can do that. */
  readonly power?: {
    cut(aws: AwsClients, id: string): Promise<void>
    restore(aws: AwsClients, id: string): Promise<void>
  }
  /** The console output of a machine that does not answer. Undefined if there is no way to read it. */
  readonly console?: (aws: AwsClients, id: string) => Promise<string>
  /** Whether Session Manager can connect to the machines. */
  readonly hasSessions: boolean
  /** The AWS CLI command that opens a shell on a machine. Undefined without sessions. */
  shellCommand?(node: ClusterNode, region: string): string
}
