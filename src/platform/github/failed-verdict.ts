import * as z from 'zod'
import { type Env, readJobFile, writeJobFile } from './job-files.ts'

const fileOf = (cluster: string) => `verdict-${encodeURIComponent(cluster)}.json`

/**
 * Tells the post steps of this job what a verification has found. Never throws.
 * @param failures undefined after a pass, which replaces an earlier failure
 */
export function noteVerdict(env: Env, cluster: string, failures: string | undefined): void {
  try {
    if (failures || readFailedVerdict(env, cluster)) writeJobFile(env, fileOf(cluster), { failures })
  } catch {
    // The report matters more.
  }
}

/** What the job's last verification of a cluster failed with: `lose-one-server: Deployment shop/db, …`. */
export const readFailedVerdict = (env: Env, cluster: string): string | undefined =>
  readJobFile(env, fileOf(cluster), z.object({ failures: z.string() }))?.failures
