import * as z from 'zod'
import type { Kit } from '../../runtime/define-action.ts'
import { parseJson } from '../../runtime/parse-json.ts'
import { type Env, readJobFile, writeJobFile } from './job-files.ts'

/** What the servers of a cluster record for one job. */
export const recordingSchema = z.object({
  id: z.uuid(),
  clusterName: z.string(),
  awsRegion: z.string(),
  logsOf: z.array(z.string()),
  /** When the last server began, by its clock, in seconds since the epoch. Missing if none has. */
  since: z.number().optional(),
  /** The process that keeps the recorders alive. */
  heartbeat: z.object({ pid: z.number(), mark: z.string() }).optional(),
})
export type Recording = z.output<typeof recordingSchema>

/** Passes a recording to a child process: the heartbeat, or the user's command. It contains no secret. */
export const RECORDING = 'RKE2_ACTION_RECORDING'

const fileOf = (cluster: string) => `recording.${cluster}.json`

/** The recording of the command that has started this process, or else that of this job. */
export function findRecording(env: Env, cluster: string): Recording | undefined {
  const { data } = recordingSchema.safeParse(parseJson(env[RECORDING] ?? 'null'))
  return data?.clusterName === cluster ? data : readJobFile(env, fileOf(cluster), recordingSchema)
}

/** Only the step whose post step ends the recording has this state. */
export const RECORDING_STATE = 'recording'

/** Undefined if no step of the job explains a failure on this cluster. */
export function recordingOf(cluster: string, { env, state, isWholeJob }: Kit): Recording | undefined {
  const saved = state.get(RECORDING_STATE)
  const own = saved ? recordingSchema.parse(JSON.parse(saved)) : undefined
  return (isWholeJob ? own : undefined) ?? findRecording(env, cluster) ?? own
}

/** Tells the later steps of the job. Never throws. */
export function shareRecording(env: Env, recording: Recording): void {
  try {
    writeJobFile(env, fileOf(recording.clusterName), recording)
  } catch {
    // Then they explain a failure without its history.
  }
}
