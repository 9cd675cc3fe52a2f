import * as z from 'zod'
import { type Env, readJobFile, writeJobFile } from './job-files.ts'

const fileOf = (cluster: string) => `verdict-${encodeURIComponent(cluster)}.json`

/** `verdict` is such as `lose-one-server: Deployment shop/db, …`. */
const failedVerdict = z.object({ verdict: z.string(), hadDrill: z.boolean() })
type FailedVerdict = z.output<typeof failedVerdict>

/**
 * Tells the post steps of this job what a verification has found. Never throws.
 * @param failed undefined after a pass, which replaces an earlier failure
 */
export function noteVerdict(env: Env, cluster: string, failed: FailedVerdict | undefined): void {
  try {
    if (failed || readFailedVerdict(env, cluster)) writeJobFile(env, fileOf(cluster), failed ?? {})
  } catch {
    // The report matters more.
  }
}

/** What the job's last verification of a cluster failed with. */
export const readFailedVerdict = (env: Env, cluster: string): FailedVerdict | undefined =>
  readJobFile(env, fileOf(cluster), failedVerdict)
