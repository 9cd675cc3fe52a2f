import type { UserSetting } from '../../../../decisions/failures/user-settings.ts'
import type { ClusterNode, ClusterNodes, MachineCounts } from '../../../../decisions/state/nodes.ts'
import type { StandIn } from '../../../../platform/aws/stand-ins.ts'
import type { BalancerState } from '../../../../platform/balancer/balancer.ts'
import type { NodeRunner } from '../../../../platform/nodes/node-runner.ts'
import type { Waiter } from '../../../../runtime/wait-for.ts'
import type { ClusterSpec } from '../../../../settings/table/spec.ts'
import type { RequestedLabelsAndTaints } from '../../../../settings/values/labels-and-taints.ts'
import type { ConformanceMode, ConnectivityTestMode } from './test-modes.ts'

/** What checks and drills can read of a cluster, and the two changes that a drill can make. */
export interface CheckContext extends Waiter {
  readonly cluster: string
  readonly region: string
  /** Whether another tool may have created it, with other names, labels and another network plugin. */
  readonly isForeign?: boolean
  /** Whether `connectivity` may start test pods. */
  readonly startsPods?: boolean
  /** The namespace in which test pods may have started already. */
  readonly testNamespace?: string | undefined
  /** What the local cloud simulates. It is only known after `nodes` has returned. */
  standIns?(): readonly StandIn[]
  /** Labels and taints that nodes should have. */
  readonly labelsAndTaints: RequestedLabelsAndTaints
  readonly wireguard: boolean
  /** The releases and workloads that the settings ask for. */
  readonly configured?: readonly string[]
  /** The keys that the user has set, as suspects for a failure. */
  userSettings?(): readonly UserSetting[]
  /** Removes the job's secrets from a file that it may upload. */
  redact?(text: string): string
  /** Whether the user gave this step `wireguard: true`, which may also be a default. */
  readonly expectsEncryption?: boolean | undefined
  /** The network settings that the cluster was last set up with; undefined if unknown, as for a cluster that another tool created. */
  links?(): Promise<{ readonly mesh?: unknown; readonly wireguard?: unknown } | undefined>
  /** Where the settings say that backups go. */
  readonly backupTo?: string | undefined
  /** Whether the key that opens the backups is still there; `unknown` if the role may not find out. */
  checkBackupKey?(): Promise<'present' | 'lost' | 'unknown'>
  /** How many machines there should be, if this run knows it. Otherwise their tags are used. */
  readonly wanted?: MachineCounts | undefined
  /** How many conformance tests to run, smoke by default, and where the results of longer runs go. */
  readonly conformance?: { readonly mode: ConformanceMode; readonly directory: string } | undefined
  /** Which of Cilium's connectivity tests to run, and where the results of longer runs go. */
  readonly connectivityTest?: { readonly mode: ConnectivityTestMode; readonly directory: string } | undefined
  /** Image of kube-bench, if not the usual one. */
  readonly cisImage?: string | undefined
  /** URL of the user's application, which drills request all the time. */
  readonly probe?: string | undefined
  /** The name of the node that the drill must power off. Otherwise it chooses one. */
  readonly victim?: string | undefined
  /** How long the user lets that URL go unanswered, in ms. */
  readonly longestProbeGap?: number | undefined
  readonly runner: NodeRunner
  /** The URL or name of this run, shown to other runs that find its drill. */
  readonly runUrl: string
  /** What to do while another run has a drill on this cluster. The timeout is in seconds. */
  readonly whenBusy: Pick<ClusterSpec, 'onBusy' | 'timeout'>
  nodes(): Promise<ClusterNodes>
  /** The load balancer and its health; undefined if the cluster has none. */
  balancer(): Promise<BalancerState | undefined>
  /** Waits until the load balancer has checked its servers for the first time, which takes far fewer calls than repeating a check. */
  awaitBalancer?(): Promise<void>
  /** Waits for the end of the start that this verification overlaps. Drills and the report come after it. */
  awaitStart?(): Promise<unknown>
  /** Whether drills can cut the power of this machine. */
  canCutPower(node: ClusterNode): boolean
  /** Simulates a power loss: EC2 StopInstances with SkipOsShutdown, after tagging the machine as under a drill. */
  cutPower(instanceId: string): Promise<void>
  /** EC2 StartInstances, then removes the tag. EC2 refuses to start it while the instance is still stopping. */
  restorePower(instanceId: string): Promise<void>
}
