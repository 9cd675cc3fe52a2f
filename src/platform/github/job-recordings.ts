import type { Kit } from '../../runtime/define-action.ts'
import { parseJson } from '../../runtime/parse-json.ts'
import { jobFiles, RECORDING, type Recording, recordingSchema, states } from './job-files.ts'
import type { Env } from './job-store.ts'

/** The recording of the command that has started this process, or else that of this job. */
export function findRecording(env: Env, cluster: string): Recording | undefined {
  const { data } = recordingSchema.safeParse(parseJson(env[RECORDING] ?? 'null'))
  return data?.clusterName === cluster ? data : jobFiles.recording(cluster).tryRead(env)
}

/** Undefined if no step of the job explains a failure on this cluster. */
export function recordingOf(cluster: string, kit: Kit): Recording | undefined {
  const [own, shared] = [states.recording.get(kit), findRecording(kit.env, cluster)]
  // Later steps add to a shared recording. A command has one of its own.
  return own && own.id !== shared?.id ? own : shared
}
