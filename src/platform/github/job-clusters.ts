import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import * as z from 'zod'
import { parseJson } from '../../runtime/parse-json.ts'
import { writeFault } from '../../runtime/write-fault.ts'

export type Env = Readonly<Record<string, string | undefined>>

const chain = z.object({
  /** `provisioned` after provision-nodes, `started` after install-cilium. */
  stage: z.enum(['provisioned', 'started']),
  region: z.string(),
  /** Parsed settings that the cluster doesn't store. */
  settings: z.record(z.string(), z.unknown()),
  /** Milliseconds since the epoch. */
  startedAt: z.number(),
  readyAt: z.number().optional(),
  /** Whether the cluster was not running before provision-nodes. */
  isNew: z.boolean(),
  isRestored: z.boolean(),
  /** Whether a failure leaves a new cluster that no post step deletes. */
  isLeftOnFailure: z.boolean(),
})
/** What provision-nodes tells the job's next steps, up to verify-ha. */
export type Chain = z.output<typeof chain>

const jobCluster = z.object({
  name: z.string(),
  /** False if the step made the name up. Only such a cluster may be changed or deleted without its name. */
  named: z.boolean(),
  region: z.string().optional(),
  chain: chain.optional(),
})
/** A cluster that a step of this GitHub job has brought up. */
export type JobCluster = z.output<typeof jobCluster>

const jobFile = z.object({ job: z.string(), clusters: z.array(jobCluster) })

/** A directory that the steps of a GitHub job share, and that the runner empties after it. Undefined outside of such a job. */
export const jobDirectory = (env: Env): string | undefined =>
  env['GITHUB_RUN_ID'] && env['RUNNER_TEMP'] ? join(env['RUNNER_TEMP'], 'rke2-action') : undefined

const fileOf = (directory: string) => join(directory, 'clusters.json')

// A self-hosted runner that could not empty the directory must not pass a cluster on to its next job.
export const jobOf = (env: Env) =>
  ['REPOSITORY', 'RUN_ID', 'RUN_ATTEMPT', 'JOB'].map((name) => env[`GITHUB_${name}`]).join(' ')

/** The clusters of this job, the oldest first. None outside of a job, or if the file can't be read. */
export function readJobClusters(env: Env): JobCluster[] {
  const directory = jobDirectory(env)
  if (!directory) return []
  try {
    const { job, clusters } = jobFile.parse(parseJson(readFileSync(fileOf(directory), 'utf8')))
    return job === jobOf(env) ? clusters : []
  } catch {
    return []
  }
}

/**
 * Changes what later steps know of a cluster, or adds it as a named one. Does nothing outside of a job.
 * @throws UserError if the file can't be written
 */
export function updateJobCluster(env: Env, name: string, fields: Partial<Omit<JobCluster, 'name'>>): void {
  const directory = jobDirectory(env)
  if (!directory) return
  const all = new Map(readJobClusters(env).map((cluster) => [cluster.name, cluster]))
  all.set(name, { name, named: true, ...all.get(name), ...fields })
  const file = fileOf(directory)
  const draft = `${file}.${process.pid}`
  try {
    mkdirSync(dirname(file), { recursive: true })
    // The manifests of a chain may contain Secrets.
    writeFileSync(draft, JSON.stringify({ job: jobOf(env), clusters: [...all.values()] }), { mode: 0o600 })
    renameSync(draft, file)
  } catch (error) {
    throw writeFault(file, error)
  }
}
