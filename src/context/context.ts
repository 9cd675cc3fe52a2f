import type { ClusterNodes } from '../decisions/state/nodes.ts'
import type { AwsClients } from '../platform/aws/clients.ts'
import type { Balancer } from '../platform/balancer/balancer.ts'
import type { Env } from '../platform/github/job-store.ts'
import type { RunIdentity } from '../platform/github/run-identity.ts'
import type { NodeRunner } from '../platform/nodes/node-runner.ts'
import type { Waiter } from '../runtime/wait-for.ts'
import type { SettingChanges } from '../settings/resolve/resolve.ts'
import type { ClusterSpec, RunSettings } from '../settings/table/spec.ts'
import type { Copy } from './copy.ts'

/** What a run needs to find a cluster, and to keep, report or delete it. */
export type ClusterRef = Pick<ClusterSpec, 'clusterName'>

/**
 * The context of every phase and check. It is read-only: a phase passes no state to the next one, and queries AWS and the nodes itself.
 * So each phase also works alone, and after a crash.
 * `Spec` is what a function needs of the settings.
 */
export interface Context<Spec extends ClusterRef = ClusterSpec> extends Waiter {
  readonly spec: Spec
  readonly aws: AwsClients
  readonly runner: NodeRunner
  /** The variables of the job, whose files have what its earlier steps were given. */
  readonly env?: Env
  /** The current run, for tags. */
  readonly run: RunIdentity
  /** The cluster's machines that are pending, running, stopping or stopped, found by tags. Each call queries EC2. */
  nodes(): Promise<ClusterNodes>
  /** The cluster's load balancer, undefined when there is none. Each call queries AWS. */
  balancer(): Promise<Balancer | undefined>
}

/** A run before its settings are resolved. It has only those that no cluster stores. */
export type OpenedContext = Context<RunSettings>

/** A run that changes a cluster. Its `spec` is final. */
export interface ResolvedContext extends Context {
  /** What this run changes in the cluster's settings. */
  readonly changes: SettingChanges
  /** The saved cluster that this one is a copy of, until it has started for the first time. */
  readonly copy?: Copy | undefined
}
