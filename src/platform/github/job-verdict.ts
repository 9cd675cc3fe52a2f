import * as z from 'zod'
import { type Env, readJobFile, writeJobFile } from './job-files.ts'

const fileOf = (cluster: string) => `verdict-${encodeURIComponent(cluster)}.json`

/** `verdict` is such as `lose-one-server: Deployment shop/db, …`, and missing after a pass. */
const jobVerdict = z.object({ verdict: z.string().optional(), hadDrill: z.boolean() })
type JobVerdict = z.output<typeof jobVerdict>

/** Tells the post steps of this job what a verification has found. A pass replaces an earlier failure. Never throws. */
export function noteVerdict(env: Env, cluster: string, found: JobVerdict): void {
  try {
    const earlier = readJobVerdict(env, cluster)
    const hadDrill = found.hadDrill || Boolean(earlier?.hadDrill)
    if (found.verdict || hadDrill) writeJobFile(env, fileOf(cluster), { ...found, hadDrill })
    else if (earlier) writeJobFile(env, fileOf(cluster), {})
  } catch {
    // The report matters more.
  }
}

/** What the job's last verification of a cluster failed with, and whether any had a drill. Undefined if neither. */
export const readJobVerdict = (env: Env, cluster: string): JobVerdict | undefined =>
  readJobFile(env, fileOf(cluster), jobVerdict)
