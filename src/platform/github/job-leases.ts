import { randomUUID } from 'node:crypto'
import * as z from 'zod'
import { type Env, readJobFile, writeJobFile } from './job-files.ts'

/** What a step needs of a cluster until its job ends, the least first. With `deletes`, its post step may delete the cluster. */
const USES = ['shares', 'holds', 'deletes'] as const
export type Use = (typeof USES)[number]

const FILE = 'leases.json'
const jobLeases = z.object({ id: z.string(), uses: z.record(z.string(), z.enum(USES)) })

/**
 * The id of this GitHub job in leases; undefined until one of its steps has asked for a cluster. It is random, because the entries of a matrix
 * have the same variables, and so have two calls of a reusable workflow.
 */
export const readJobId = (env: Env): string | undefined => readJobFile(env, FILE, jobLeases)?.id

/** The most that an earlier step of this job needs of the cluster; undefined if none has asked for it. */
export const readUse = (env: Env, cluster: string): Use | undefined =>
  readJobFile(env, FILE, jobLeases)?.uses[cluster]

/**
 * Gives the job an id, unless it has one, and tells later steps of a use. Does nothing outside of a job. Never throws.
 * @param use undefined for a command, which needs nothing once it has ended
 */
export function noteUse(env: Env, cluster: string, use: Use | undefined): void {
  const { id = randomUUID(), uses = {} } = readJobFile(env, FILE, jobLeases) ?? {}
  const most = USES.findLast((one) => one === use || one === uses[cluster])
  try {
    writeJobFile(env, FILE, { id, uses: { ...uses, [cluster]: most } })
  } catch {
    // A container may have the job's variables, but not its directory. Without an id, its lease is that of the whole run.
  }
}
