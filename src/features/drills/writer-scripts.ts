import * as z from 'zod'
import { EXPECTED_LEASES } from '../../actions/verify-ha/checks/probes/cluster-script.ts'
import type { BalancerState } from '../../platform/balancer/balancer.ts'
import { defineScript, end, pythonFunction } from '../../platform/nodes/define-script.ts'
import find from './scripts/drill-find.sh'
import sendRequests from './scripts/drill-requests.py'
import start from './scripts/drill-writer.sh'
import stop from './scripts/drill-writer-stop.sh'
import summarize from './scripts/drill-writes.py'
import readWritesBody from './scripts/drill-writes.sh'

export const CONFIG_MAP = 'rke2-action-drill'

const requests = z.object({
  accepted: z.number(),
  refused: z.number(),
  /** The longest time between two accepted requests, or since the last one. */
  longestGapMs: z.number(),
})

const writes = z.object({
  running: z.boolean(),
  ...requests.shape,
  sinceLastMs: z.number(),
  now: z.number(),
  reads: requests,
  /** Reads through the load balancer, up to ten a second. None if there is no load balancer. */
  balancer: requests,
  /** From the last write that the old leader of etcd accepted until there was a new one; null if the leader has not changed. */
  electionMs: z.number().nullable(),
  /** Leases that have a new holder, and how long the component was without an active leader. */
  leases: z.array(z.object({ name: z.string(), idleMs: z.number() })),
  end,
})
export type Writes = z.output<typeof writes>

/** How long the writer continues after its run last read the results, in seconds. */
export const KEEP_SECONDS = 40
/**
 * The requests of an upgrade or `scale` continue for so many seconds more, to outlast an outage of AWS: unlike a drill, a change can't be
 * repeated. After a killed run, the next one stops the writer.
 */
export const graceFor = (isChange: boolean) => ({ GRACE: String(isChange ? 15 * 60 : 0) })
/** The writer changes its ConfigMap all the time. Only an outage this long makes the ConfigMap look like a killed run's. */
const STALE_SECONDS = 20
// An API server without etcd keeps a request open much longer than this.
const REQUEST_TIMEOUT_SECONDS = 3

/** The load balancer may forward a request to a stopped machine. The next attempt must not wait for it. */
const THROUGH_BALANCER_SECONDS = 0.7

/** Who runs a drill, as other runs read it. */
const holder = z.object({
  /** The URL or name of the run. */
  by: z.string(),
  /** The run's process; empty if unknown. */
  process: z.string(),
  /** `upgrade` or `scale`, if the run measures that instead of a drill. Then the writer only writes, and only through `balancer`. */
  change: z.string().optional(),
})
type DrillHolder = z.output<typeof holder>

export interface WriterOptions {
  /** Identifies the drill, however often it starts the writer. */
  readonly run: string
  readonly holder: DrillHolder
  /** Address of a load balancer to write through, instead of the API of the writer's own server. */
  readonly address?: string | undefined
  /** The load balancer to write and read through as well. Without a name, the addresses are those of servers. */
  readonly balancer?: Pick<BalancerState, 'dnsName' | 'addresses'> | undefined
}

/** Answers `busy` if another drill is running. */
export const startWriter = ({ run, holder: by, address, balancer }: WriterOptions) =>
  defineScript({
    name: 'drill-writer',
    body: `${pythonFunction('send_requests', sendRequests)}${start}`,
    settings: {
      RUN: run,
      HOLDER: JSON.stringify(by),
      CHANGE: by.change ?? '',
      KEEP: String(KEEP_SECONDS),
      ...graceFor(by.change !== undefined),
      STALE: String(STALE_SECONDS),
      CONFIG_MAP,
      LEASES: EXPECTED_LEASES.join(' '),
      ADDRESS: address ?? '127.0.0.1',
      BALANCER: balancer?.dnsName ?? '',
      ADDRESSES: balancer?.addresses.join(' ') ?? '',
      REQUEST_TIMEOUT: String(address ? THROUGH_BALANCER_SECONDS : REQUEST_TIMEOUT_SECONDS),
    },
    answer: z.object({ state: z.enum(['started', 'running', 'busy']), end }),
    timeoutSeconds: 60,
  })

/** @param since by the node's clock, in ms since the epoch */
export const readWrites = (since: number) =>
  defineScript({
    name: 'drill-writes',
    body: `${pythonFunction('summarize', summarize)}${readWritesBody}`,
    settings: { SINCE: String(since), KEEP: String(KEEP_SECONDS) },
    answer: writes,
    timeoutSeconds: 30,
  })

const foundDrill = z.object({
  /** The id of the drill; empty if there is no drill. */
  run: z.string(),
  /** Null if the run has not recorded who it is. */
  holder: holder.nullable(),
  /** The drill has ended, and its run may start the next one. */
  stopped: z.boolean(),
  /** The run counts as dead unless it extends this deadline. Like `now`, it is in seconds since the epoch, by the node's clock. */
  until: z.number(),
  now: z.number(),
  end,
})
export type FoundDrill = z.output<typeof foundDrill>

/** Finds the drill that writes on a server. It works without the API, which may be what the drill has switched off. */
export const findDrill = () =>
  defineScript({ name: 'drill-find', body: find, answer: foundDrill, timeoutSeconds: 30 })

/**
 * Does nothing if another drill has started the writer.
 * @param keepSeconds how long other runs then wait for the next drill of this one
 */
export const stopWriter = (run: string, keepSeconds: number) =>
  defineScript({
    name: 'drill-writer-stop',
    body: stop,
    settings: { RUN: run, KEEP: String(keepSeconds), CONFIG_MAP },
    answer: z.object({ end }),
    timeoutSeconds: 40,
  })
