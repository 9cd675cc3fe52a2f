import { type JobCluster, jobFiles } from './job-files.ts'
import type { Env } from './job-store.ts'

/** A variable that is set for the input `run` of the reusable workflows. */
export const IN_WORKFLOW_COMMAND = 'RKE2_ACTION_IN_RUN'

/** The clusters of this job, the oldest first. None outside of a job, or if the file can't be read. */
export const readJobClusters = (env: Env): JobCluster[] => jobFiles.clusters.tryRead(env)?.clusters ?? []

/**
 * Changes what later steps know of a cluster, or adds it as a named one. Does nothing outside of a job.
 * @throws UserError if the file can't be written
 */
export function updateJobCluster(env: Env, name: string, fields: Partial<Omit<JobCluster, 'name'>>): void {
  const all = new Map(readJobClusters(env).map((cluster) => [cluster.name, cluster]))
  all.set(name, { name, named: true, ...all.get(name), ...fields })
  jobFiles.clusters.write(env, { clusters: [...all.values()] })
}
