import * as z from 'zod'
import { regionOf } from '../../context/open-context.ts'
import type { ClusterSpec } from '../../decisions/settings/spec.ts'
import type { Kit } from '../../runtime/define-action.ts'
import { processMark } from '../../runtime/process-mark.ts'

/**
 * What a step saves for its post step. The post step can't read the inputs again: by then another step may have deleted the `config` file,
 * or switched to another region or account.
 */
const jobRecord = z.object({
  clusterName: z.string(),
  awsRegion: z.string(),
  ttl: z.number(),
  timeout: z.number(),
  teardown: z.enum(['never', 'on-failure', 'always']),
  hold: z.number().optional(),
  /** Set if the post step explains a failed job: the namespaces whose logs it prints. */
  logsOf: z.array(z.string()).optional(),
  /** The AWS account of the cluster, when the post step may delete it. */
  account: z.string().optional(),
  /** The source of the machines, which decides whether a leftover cluster costs money. */
  machines: z.enum(['ec2', 'own']).optional(),
  /** Assumed again when the job's credentials have expired. */
  role: z.object({ roleArn: z.string(), sessionName: z.string(), audience: z.string() }).optional(),
  /** The job's id in leases. */
  job: z.string().optional(),
  /** Whether the post step of an earlier step releases the lease. */
  leavesLease: z.boolean().optional(),
  /** The process of the step, which a cancellation may not reach. */
  process: z.object({ pid: z.number(), mark: z.string() }),
  /** See EndedJob for these three. */
  heldLease: z.boolean(),
  failed: z.boolean(),
  existedBefore: z.boolean(),
  /** Whether `existedBefore` is only assumed, because a server didn't answer. */
  isAgeUnknown: z.boolean().optional(),
})
export type JobRecord = z.output<typeof jobRecord>

const STATE_KEY = 'cluster'

/** Updates the record and saves it at once, as the step may be killed at any time. */
export type Note = (more: Partial<JobRecord>) => void

/** Creates the record of a step. @throws UserError when no region is set */
export function startRecord(spec: ClusterSpec, { state, env }: Pick<Kit, 'state' | 'env'>): Note {
  let record: JobRecord = {
    clusterName: spec.clusterName,
    awsRegion: regionOf(spec.awsRegion, env),
    ttl: spec.ttl,
    timeout: spec.timeout,
    teardown: 'never',
    hold: spec.holdOnFailure,
    process: { pid: process.pid, mark: processMark() },
    heldLease: false,
    failed: false,
    existedBefore: false,
  }
  const note: Note = (more) => {
    record = { ...record, ...more }
    state.save(STATE_KEY, JSON.stringify(record))
  }
  note({})
  return note
}

/** The record in the post step; undefined when the step ended before it used AWS. */
export function readRecord({ state }: Pick<Kit, 'state'>): JobRecord | undefined {
  const text = state.get(STATE_KEY)
  return text ? jobRecord.parse(JSON.parse(text)) : undefined
}
