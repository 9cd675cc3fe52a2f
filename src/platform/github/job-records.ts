import { randomUUID } from 'node:crypto'
import type { ActionIo } from '../../runtime/define-action.ts'
import { parseJson } from '../../runtime/parse-json.ts'
import {
  type ClusterUse,
  type JobCluster,
  jobFiles,
  RECORDING,
  type Recording,
  recordingSchema,
  states,
  USES,
} from './job-files.ts'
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

/**
 * The id of this GitHub job in leases; undefined until one of its steps has asked for a cluster. It is random, because the entries of a matrix
 * have the same variables, and so have two calls of a reusable workflow.
 */
export const readJobId = (env: Env): string | undefined => jobFiles.leases.tryRead(env)?.id

/** The most that an earlier step of this job needs of the cluster; undefined if none has asked for it. */
export const readUse = (env: Env, cluster: string): ClusterUse | undefined =>
  jobFiles.leases.tryRead(env)?.uses[cluster]

/**
 * Gives the job an id, unless it has one, and tells later steps of a use. Does nothing outside of a job. Never throws.
 * @param use undefined for a command, which needs nothing once it has ended
 */
export function noteUse(env: Env, cluster: string, use: ClusterUse | undefined): void {
  const { id = randomUUID(), uses = {} } = jobFiles.leases.tryRead(env) ?? {}
  const most = USES.findLast((one) => one === use || one === uses[cluster])
  // A container may have the job's variables, but not its directory. Without an id, its lease is that of the whole run.
  jobFiles.leases.tryWrite(env, { id, uses: { ...uses, ...(most && { [cluster]: most }) } })
}

/** The recording of the command that has started this process, or else that of this job. */
export function findRecording(env: Env, cluster: string): Recording | undefined {
  const { data } = recordingSchema.safeParse(parseJson(env[RECORDING] ?? 'null'))
  return data?.clusterName === cluster ? data : jobFiles.recording(cluster).tryRead(env)
}

/** Undefined if no step of the job explains a failure on this cluster. */
export function recordingOf(cluster: string, io: ActionIo): Recording | undefined {
  const [own, shared] = [states.recording.get(io), findRecording(io.env, cluster)]
  // Later steps add to a shared recording. A command has one of its own.
  return own && own.id !== shared?.id ? own : shared
}
