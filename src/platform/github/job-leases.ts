import { randomUUID } from 'node:crypto'
import { jobFiles, USES, type Use } from './job-files.ts'
import type { Env } from './job-store.ts'

/**
 * The id of this GitHub job in leases; undefined until one of its steps has asked for a cluster. It is random, because the entries of a matrix
 * have the same variables, and so have two calls of a reusable workflow.
 */
export const readJobId = (env: Env): string | undefined => jobFiles.leases.tryRead(env)?.id

/** The most that an earlier step of this job needs of the cluster; undefined if none has asked for it. */
export const readUse = (env: Env, cluster: string): Use | undefined =>
  jobFiles.leases.tryRead(env)?.uses[cluster]

/**
 * Gives the job an id, unless it has one, and tells later steps of a use. Does nothing outside of a job. Never throws.
 * @param use undefined for a command, which needs nothing once it has ended
 */
export function noteUse(env: Env, cluster: string, use: Use | undefined): void {
  const { id = randomUUID(), uses = {} } = jobFiles.leases.tryRead(env) ?? {}
  const most = USES.findLast((one) => one === use || one === uses[cluster])
  // A container may have the job's variables, but not its directory. Without an id, its lease is that of the whole run.
  jobFiles.leases.tryWrite(env, { id, uses: { ...uses, ...(most && { [cluster]: most }) } })
}
