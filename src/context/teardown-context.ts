import type { AwsClients } from '../platform/aws/clients.ts'
import type { RegionScan } from '../platform/aws/region-scan.ts'
import { countdown } from '../runtime/countdown.ts'
import type { Waiter } from '../runtime/wait-for.ts'
import type { Permit, Reason } from './destroy.ts'

/** Deleting a cluster needs its name and nothing else: no spec, no runner, no output of an earlier step. */
export interface TeardownContext extends Waiter {
  readonly cluster: string
  readonly aws: AwsClients
  /** Seconds for all waits together. */
  readonly timeout: number
  readonly reason: Reason
  /** The input `protect`, if it was given. */
  readonly protect?: boolean | undefined
  /** Whether the cluster only existed for a job, so that even its volumes with the reclaim policy Retain are deleted. */
  readonly endsWithJob?: boolean
  /** The ids of what an earlier post step of the job has proven to be the cluster's. */
  readonly proven?: readonly string[] | undefined
  /** Asked with those ids before a wait for a service that is down. @returns whether a later step finishes the deletion instead */
  readonly postpone?: ((proven: string[]) => boolean) | undefined
  /** Shared by all searches before the deletion. It must have begun under the cluster's lease. */
  readonly scan?: RegionScan | undefined
}

/** A teardown that destroy.ts has permitted. */
export type Permitted = TeardownContext & { readonly permit: Permit }

/** A teardown in progress. */
export interface Deletion extends Permitted {
  /** The seconds until every wait ends. */
  readonly remaining: () => number
}

export const withDeadline = (context: Permitted): Deletion => ({
  ...context,
  remaining: countdown(context.clock, context.timeout),
})

/** Extends the deadline to at least this many seconds from now, but not beyond `timeout`. */
export const extendDeadline = (context: Deletion, seconds: number): Deletion => {
  const least = countdown(context.clock, Math.min(context.timeout, seconds))
  return { ...context, remaining: () => Math.max(context.remaining(), least()) }
}

export const secondsLeft = ({ remaining }: Deletion): number => remaining()
