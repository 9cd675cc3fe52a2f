import type { TargetHealth } from '../../decisions/balancer/target-health.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import type { Waiter } from '../../runtime/wait-for.ts'
import type { AwsClients } from '../aws/clients.ts'
import type { NodeRunner } from '../nodes/node-runner.ts'
import type { TargetGroup } from './network-balancer.ts'

/** The load balancer in front of the servers. Phases, checks and drills don't depend on which kind it is. */
export interface Balancer {
  readonly name: string
  /** DNS name or address, which the certificate of every server must include. */
  readonly host: string
  /** Set only for an AWS load balancer. */
  readonly scheme?: 'internal' | 'internet-facing'
  /** One for each port. Set only for an AWS load balancer. */
  readonly targetGroups?: readonly TargetGroup[]
  /** Address for nodes that join. Undefined if the load balancer starts working too late for that: then nodes join through a server. */
  readonly joinAddress?: string
  readState(reach: Pick<BalancerReach, 'aws' | 'runner'>): Promise<BalancerState>
  /** Sets the servers that receive connections. Undefined if the load balancer finds them by itself. */
  passTo?(reach: BalancerReach, servers: readonly ClusterNode[]): Promise<void>
  /** Fails unless the load balancer can replace a machine of its own. Undefined where AWS sees to that. */
  assertFailover?(reach: Pick<BalancerReach, 'runner'>): Promise<void>
  /** Sends a machine that is leaving no more connections. Undefined where `passTo` does that. */
  release?(aws: AwsClients, machine: ClusterNode): Promise<void>
}

/** What `passTo` needs. */
export interface BalancerReach extends Waiter {
  readonly aws: AwsClients
  readonly runner: NodeRunner
  readonly cluster: string
  /** Tags for new AWS resources. */
  readonly tags: Tags
  readonly spec: { readonly kmsKey?: string | undefined }
}

/** The input of the checks. */
export interface BalancerState {
  readonly dnsName: string
  /** Private addresses by which nodes reach it; empty if its DNS name resolves to them. */
  readonly addresses: readonly string[]
  /** Undefined for a load balancer without health checks of its own. */
  readonly targets?: readonly TargetHealth[]
  /** Health of the targets of exposed ports. */
  readonly exposed?: readonly TargetHealth[]
  /** Whether port 9345 of RKE2's supervisor is not behind the load balancer. */
  readonly isForApiOnly?: boolean
  /** The load balancer's machines, if they are the user's own. */
  readonly sides?: readonly BalancerSide[]
}

export interface BalancerSide {
  /** Its id in Systems Manager. */
  readonly instanceId: string
  readonly name: string
  /** Whether each program runs, and whether the floating address is on this machine; undefined without an answer. */
  readonly answer?: {
    readonly nginx: boolean
    readonly keepalived: boolean
    readonly active: boolean
    /** The addresses of the servers in the configuration of nginx. */
    readonly servers: readonly string[]
  }
}
