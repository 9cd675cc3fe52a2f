import { findEntryAddress, findRelays } from '../../features/local/local-cloud-api.ts'
import { withLocalMirror } from '../../features/local/local-mirror.ts'
import { localFaults } from '../../features/local/local-settings.ts'
import type { InputError } from '../../runtime/errors.ts'
import type { Polling } from '../../runtime/wait-for.ts'
import type { KnownSettings } from '../../settings/stored/kept-settings.ts'
import { type Account, currentAccount } from './account.ts'

/** Where clusters run: in AWS, or in a local cloud that runs workloads. One that stands in for AWS in a test counts as AWS. */
export interface Cloud {
  /** The only region, if there is no choice. */
  readonly region?: string
  /** The CPU architecture of all machines, if their instance types don't decide it. */
  readonly architecture?: string
  /** The longest pause between two polls, if the cloud doesn't throttle. */
  readonly maxPauseMs?: number
  /** For what takes AWS from ten seconds to minutes, such as starting a machine. All clusters of an account share its rate limits. */
  readonly slowPolling: Polling
  /** Whether this machine is the cluster's host, so that ports and Services can be opened on it, as with kind. */
  readonly isOnThisMachine: boolean
  /** Whether its price list is real. */
  readonly hasPrices: boolean
  /** Whether machines fail independently, so that more servers are safer. */
  readonly hasSeparateHosts: boolean
  /** Whether HTTPS health checks may fail a ready server, so that they must be watched after a switch. */
  readonly hasUnprovenHealthChecks: boolean
  /** Whether it comes back after it has stopped answering, so that waiting helps. */
  readonly recoversFromOutages: boolean
  /** Whether a post step stops the cloud, so that clusters need no teardown. */
  readonly endsWithJob: boolean
  /** The loopback addresses that forward to a load balancer's listeners, by port. Missing if clients connect directly. */
  findRelays?(host: string): Promise<Record<number, string>>
  /** The address of the node through which this machine reaches a cluster's Services of type LoadBalancer. */
  findEntryAddress?(cluster: string): Promise<string | undefined>
  /** The settings that a later step of the job can't give a cluster on this cloud. */
  findRefusedSettings?(chosen: KnownSettings): InputError[]
  /** Points a run's inputs to the cloud's own mirror of RKE2's releases. */
  readonly withMirror?: typeof withLocalMirror
}

const aws: Cloud = {
  slowPolling: { firstPauseMs: 2_000, growth: 2 },
  isOnThisMachine: false,
  hasPrices: true,
  hasSeparateHosts: true,
  hasUnprovenHealthChecks: true,
  recoversFromOutages: true,
  endsWithJob: false,
}

const localCloud = ({ region, endsWithJob }: NonNullable<Account['local']>, endpoint?: string): Cloud => ({
  region,
  architecture: process.arch === 'x64' ? 'amd64' : process.arch,
  maxPauseMs: 1_000,
  slowPolling: {},
  isOnThisMachine: true,
  hasPrices: false,
  hasSeparateHosts: false,
  // Watching them would delay a local cluster by 35 s.
  hasUnprovenHealthChecks: false,
  recoversFromOutages: false,
  endsWithJob,
  ...(endsWithJob && { findRefusedSettings: (chosen) => localFaults(chosen, { isEmpty: false }) }),
  ...(endpoint && {
    withMirror: withLocalMirror,
    findRelays: (host) => findRelays(endpoint, host),
    findEntryAddress: (cluster) => findEntryAddress(endpoint, cluster),
  }),
})

export function currentCloud(): Cloud {
  const { endpoint, local } = currentAccount()
  return local ? localCloud(local, endpoint) : aws
}
