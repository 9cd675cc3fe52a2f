import { type Clock, steadyNow } from '../../runtime/clock.ts'
import type { Env } from '../github/job-store.ts'
import { ReachedHosts } from './reached-hosts.ts'

/** How long a call waits for AWS in an operation without the input `timeout`: the default of that input. */
export const TIMEOUT_SECONDS = 20 * 60

// After a call has waited in vain, the run's reports and cleanup must not each wait as long again.
const GIVEN_UP_MS = 60_000
// A service that is down gets another chance after this time, even if no call needs it.
const DOWN_MS = 5 * 60_000
const REPORT_MS = 15_000

/** Called before each attempt of a call that changes something. It may delay the attempt, or throw. */
type ChangeGuard = () => Promise<void>

interface ServiceCall {
  readonly service: string
  readonly operation: string
  /** That of its last attempt. */
  readonly error?: unknown
}

const skippedErrors = new WeakSet<object>()

/** Whether a call has failed because the run goes on without its service, and not because it has waited in vain. */
export const isSkipped = (error: unknown): boolean =>
  error instanceof Object && (skippedErrors.has(error) || isSkipped((error as Error).cause))

/** What all clients of a run know about AWS's availability. */
export class Outages {
  readonly reached: ReachedHosts
  readonly guards = new Set<ChangeGuard>()
  readonly #clock: Clock
  readonly #waiting = new Set<object>()
  /** Calls of these operations and services have waited in vain, and none has succeeded since. */
  readonly #givenUp = new Set<string>()
  /** By service: why and when a call has last given up on it, unless one has succeeded since. */
  readonly #down = new Map<string, { readonly error: unknown; readonly at: number }>()
  #hasSkipped = false
  #waitingSince = 0
  #waitedMs = 0
  #gaveUpAt = Number.NEGATIVE_INFINITY
  #reportedAt = Number.NEGATIVE_INFINITY
  #endsAt = Number.POSITIVE_INFINITY

  constructor(clock: Clock, env: Env = {}) {
    this.#clock = clock
    this.reached = new ReachedHosts(env)
  }

  /** For how long at least one call has waited for AWS. */
  waitedMs(): number {
    return this.#waitedMs + (this.#waiting.size ? this.#now() - this.#waitingSince : 0)
  }

  startWaiting(call: object): void {
    if (!this.#waiting.size) this.#waitingSince = this.#now()
    this.#waiting.add(call)
  }

  stopWaiting(call: object): void {
    if (this.#waiting.delete(call) && !this.#waiting.size) this.#waitedMs += this.#now() - this.#waitingSince
  }

  /** For a run that will be killed: after these seconds, every wait is over. */
  endWithin(seconds: number): void {
    this.#endsAt = Math.min(this.#endsAt, this.#now() + seconds * 1000)
  }

  /** The seconds until the end that `endWithin` has set; infinite without one. */
  secondsLeft(): number {
    return Math.max(0, this.#endsAt - this.#now()) / 1000
  }

  noteSuccess({ service, operation }: ServiceCall): void {
    this.#givenUp.delete(operation)
    this.#givenUp.delete(service)
    this.#down.delete(service)
  }

  giveUp({ service, operation, error }: ServiceCall): void {
    this.#givenUp.add(operation).add(service)
    this.#gaveUpAt = this.#now()
    this.#down.set(service, { error, at: this.#now() })
  }

  /** Notes that the run goes on without a call whose service is down. */
  skip({ service, error }: ServiceCall): void {
    this.#hasSkipped = true
    skippedErrors.add(error as object)
    if (!this.errorOf(service)) this.#down.set(service, { error, at: this.#now() })
  }

  /** Whether the run has gone on without a service, so that what it has read may be incomplete. */
  hasSkipped(): boolean {
    return this.#hasSkipped
  }

  /** The error with which a call has recently given up on this service, if one has. */
  errorOf(service: string): unknown {
    const down = this.#down.get(service)
    return down && this.#now() - down.at < DOWN_MS ? down.error : undefined
  }

  /** The seconds for which a call may wait that began `age` seconds ago. */
  limitSeconds({ service, operation }: ServiceCall, timeout: number, age: number): number {
    const hasGivenUp = this.#givenUp.has(operation) || this.#givenUp.has(service)
    if (hasGivenUp || this.#now() - this.#gaveUpAt < GIVEN_UP_MS) return 0
    return Math.min(timeout, age + this.secondsLeft())
  }

  /** Whether it is time for a line in the log. One line speaks for all calls that wait. */
  takeReport(): boolean {
    if (this.#now() - this.#reportedAt < REPORT_MS) return false
    this.#reportedAt = this.#now()
    return true
  }

  #now = () => steadyNow(this.#clock)
}

/** By the variables of a run, which all its contexts share. */
const outagesByRun = new WeakMap<object, Outages>()

export function outagesOfRun({ env, clock }: { readonly env: Env; readonly clock: Clock }): Outages {
  const outages = outagesByRun.get(env) ?? new Outages(clock, env)
  outagesByRun.set(env, outages)
  return outages
}
