import * as z from 'zod'
import { type Env, readJobFile, writeJobFile } from './job-files.ts'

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

/** A variable that is set for the input `run` of the reusable workflows. */
export const IN_WORKFLOW_COMMAND = 'RKE2_ACTION_IN_RUN'

const FILE = 'clusters.json'

/** The clusters of this job, the oldest first. None outside of a job, or if the file can't be read. */
export const readJobClusters = (env: Env): JobCluster[] =>
  readJobFile(env, FILE, z.object({ clusters: z.array(jobCluster) }))?.clusters ?? []

/**
 * Changes what later steps know of a cluster, or adds it as a named one. Does nothing outside of a job.
 * @throws UserError if the file can't be written
 */
export function updateJobCluster(env: Env, name: string, fields: Partial<Omit<JobCluster, 'name'>>): void {
  const all = new Map(readJobClusters(env).map((cluster) => [cluster.name, cluster]))
  all.set(name, { name, named: true, ...all.get(name), ...fields })
  writeJobFile(env, FILE, { clusters: [...all.values()] })
}
