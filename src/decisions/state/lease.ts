import * as z from 'zod'
import type { Life } from '../../runtime/process-mark.ts'

/** The value of a lease in Parameter Store: which run is using the cluster. */
export const leaseText = z.object({
  /** Run and attempt, `9876543210-1`; the URL of a build elsewhere; `user@host` outside of CI. */
  run: z.string(),
  /** `owner/name`; `none` outside of CI. */
  repository: z.string(),
  /** When this run acquired it, in UTC. */
  since: z.iso.datetime(),
  /** `idle` is between two steps of a job: the next step of the same job can continue at once. */
  state: z.enum(['working', 'idle']),
  /** It expires this long after it was last written. */
  seconds: z.number().int().positive(),
  /** The process that wrote it; empty if unknown. */
  process: z.string(),
  /** The job that wrote it, if known. */
  job: z.string().optional(),
  /** Its job has only loaded images or taken backups, which other jobs of the run may do too. */
  shared: z.boolean().optional(),
})
export type LeaseText = z.output<typeof leaseText>

export interface Lease {
  /** Increases: each takeover creates a new parameter, and only one run can create it. */
  readonly number: number
  readonly text: LeaseText
  /** When AWS last wrote it, in milliseconds since the epoch. */
  readonly writtenAt: number
}

/** An active run renews its lease five times before it would expire. */
export const RENEW_SECONDS = 60
export const WORKING_SECONDS = 5 * RENEW_SECONDS

// GitHub ends a job after 6 hours on its own runners, and after 5 days on self-hosted ones (GitHub's documentation, "Actions limits").
const HOSTED_JOB_SECONDS = 6 * 3600
const LONGEST_JOB_SECONDS = 5 * 86_400

/**
 * How long a lease stays valid between a job's steps: until the job can't be running any more, or the cluster has expired.
 * @param ttl in seconds. Without one, a self-hosted job is taken to have the default `timeout-minutes`, which is 6 hours too
 */
export const idleLeaseSeconds = (ttl: number | undefined, isHosted: boolean): number =>
  Math.min(ttl ?? HOSTED_JOB_SECONDS, isHosted ? HOSTED_JOB_SECONDS : LONGEST_JOB_SECONDS)

/** No lease outlasts the longest job, whatever it says. */
export const leaseExpiry = ({ writtenAt, text }: Lease) =>
  writtenAt + Math.min(text.seconds, LONGEST_JOB_SECONDS) * 1000

/** Whether no run would write this lease. */
export const isForged = ({ number, text }: Lease): boolean =>
  !Number.isSafeInteger(number) || (text.state === 'working' && text.seconds > WORKING_SECONDS)

/** The run that wants the lease. */
interface LeaseRequest {
  readonly run: string
  readonly repository: string
  /** Its process; empty if unknown. */
  readonly process: string
  /** Its job, as in the lease. */
  readonly job?: string | undefined
  /** Milliseconds since the epoch. */
  readonly now: number
  lifeOf(process: string): Life
  /** Whether idle leases don't block. */
  readonly ignoreIdle: boolean
  /** As in the lease. */
  readonly shared?: boolean | undefined
  /** Whether it takes another job of its run for lost, if that is between two steps. */
  readonly outlivesJobs?: boolean | undefined
}

/** The lease that prevents this run from using the cluster; undefined if it is free. */
export const blockingLease = (leases: readonly Lease[], request: LeaseRequest): Lease | undefined =>
  leases.findLast((lease) => leaseExpiry(lease) > request.now && !isOver(lease.text, request))

/** Whether the holder has ended without releasing the lease, or is this job itself between two steps. */
function isOver({ state, process, run, repository, job, shared }: LeaseText, request: LeaseRequest): boolean {
  const life = request.lifeOf(process)
  if (state === 'idle' ? request.ignoreIdle : life === 'ended') return true
  if (!isSameRun({ run, repository }, request)) return false
  // This process wrote the lease itself, with a call whose response was lost.
  if (process && process === request.process) return true
  // After a cancellation GitLab kills the job's container, and runs its after_script in a new one.
  if (job && job === request.job && life === 'unknown') return true
  // GitHub never runs two attempts of a run at the same time.
  if (parts(run)[1] < parts(request.run)[1]) return true
  if (state !== 'idle') return false
  return !job || job === request.job || Boolean(request.outlivesJobs || (shared && request.shared))
}

/** A lease as its run wrote it. */
export type OwnLease = Pick<Lease, 'number' | 'text'>

const isWrittenBy = ({ run, since, process }: LeaseText, own: LeaseText): boolean =>
  run === own.run && since === own.since && process === own.process

/** How a run lost its lease: to another run's, or there is none any more. Undefined while the run holds it. */
export type LeaseLoss = Lease | 'gone' | undefined

/** All leases are deleted with the cluster, so another run's may have the same number. */
export function lossOf({ number, text }: OwnLease, leases: readonly Lease[]): LeaseLoss {
  const last = leases.at(-1)
  if (!last || last.number < number) return 'gone'
  return last.number === number && isWrittenBy(last.text, text) ? undefined : last
}

type NamedRun = Pick<LeaseText, 'run' | 'repository'>

/** Whether two names mean the same run. The attempt is ignored, because re-run jobs belong to the same run. */
export const isSameRun = (one: NamedRun, other: NamedRun): boolean =>
  one.repository === other.repository && parts(one.run)[0] === parts(other.run)[0]

function parts(run: string): [id: string, attempt: number] {
  const [, id = run, attempt = '0'] = /^(\d+)-(\d+)$/.exec(run) ?? []
  return [id, Number(attempt)]
}
