import { randomUUID } from 'node:crypto'
import type { Context } from '../../context/context.ts'
import { openContext } from '../../context/open-context.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import { jobFiles, RECORDING, type Recording, states } from '../../platform/github/job-files.ts'
import { recordingOf } from '../../platform/github/job-records.ts'
import { stopProcess } from '../../runtime/background-process.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import {
  keepRecording,
  MAX_SECONDS,
  renewRecorders,
  runningServers,
  startHeartbeat,
  WAIT_MS,
} from './heartbeat.ts'
import { stopRecorderScript } from './recorder-scripts.ts'

/** The heartbeats of commands, which need no process of their own, by the ids of their recordings. */
const heartbeats = new Map<string, AbortController>()

/** Where a recording is kept, and what keeps its recorders alive. */
interface Keeper {
  find(cluster: string): Recording | undefined
  share(recording: Recording): void
  /** Missing if the recorders end with the job's cloud. */
  beat?(context: Context, recording: Recording): Promise<Recording['heartbeat']>
}

const inMemory = (io: ActionIo): Keeper => ({
  find: () => states.recording.get(io),
  share: (recording) => io.exportVariable(RECORDING, JSON.stringify(recording)),
  async beat(context, recording) {
    const ended = new AbortController()
    heartbeats.set(recording.id, ended)
    keepRecording({ ...context, signal: ended.signal }, recording).catch(() => undefined)
    return undefined
  },
})

const inFiles = (io: ActionIo): Keeper => ({
  find: (cluster) => recordingOf(cluster, io),
  share: (recording) => jobFiles.recording(recording.clusterName).tryWrite(io.env, recording),
  ...(!currentCloud().endsWithJob && { beat: (_, recording) => startHeartbeat(recording) }),
})

const keeperOf = (io: ActionIo) => (io.isWholeJob ? inMemory : inFiles)(io)

/** Gives the job a recording. The first step to ask also ends it, because its post step runs last. */
export function prepareRecording({ aws, spec }: Context, io: ActionIo): void {
  const { clusterName, apiAccess } = spec
  // Without the user's command, `up` connects to no API, and nothing follows it.
  if (!io.hasPostStep || (io.isWholeJob && apiAccess === 'none')) return
  const { find, share } = keeperOf(io)
  const earlier = find(clusterName)
  const logsOf = [...new Set([...(earlier?.logsOf ?? []), ...spec.logsOf])]
  const recording = { id: randomUUID(), clusterName, awsRegion: aws.region, ...earlier, logsOf }
  if (!earlier) states.recording.save(io, recording)
  share(recording)
}

/** Lets the servers record, if the job has a recording. Those that do already go on. Never throws. */
export async function startRecording(context: Context, io: ActionIo): Promise<void> {
  const { find, share, beat } = keeperOf(io)
  const recording = find(context.spec.clusterName)
  if (!recording) return
  const starts = await renewRecorders(context, recording, beat ? {} : { seconds: MAX_SECONDS }).catch(
    () => [],
  )
  if (starts.length) recording.since ??= Math.max(...starts)
  else io.log.info('no server has begun to record, so a failed job may be explained without deleted objects')
  recording.heartbeat ??= await beat?.(context, recording).catch(() => undefined)
  if (states.recording.get(io)) states.recording.save(io, recording)
  share(recording)
}

/** Restarts the recorders that a reboot has ended. Never throws. */
export async function resumeRecording(context: Context, io: ActionIo): Promise<void> {
  const recording = recordingOf(context.spec.clusterName, io)
  const life = currentCloud().endsWithJob ? { seconds: MAX_SECONDS } : {}
  if (recording?.since) await renewRecorders(context, recording, life).catch(() => [])
}

const ownRecording = (cluster: string, io: ActionIo) =>
  states.recording.get(io) && keeperOf(io).beat ? recordingOf(cluster, io) : undefined

/** In the post step. The recorders then live for at least another seven minutes. */
export async function stopHeartbeat(cluster: string, io: ActionIo): Promise<void> {
  const { id = '', heartbeat } = ownRecording(cluster, io) ?? {}
  heartbeats.get(id)?.abort()
  if (heartbeat) await stopProcess(heartbeat)
}

/** In the post step, on the servers that are left. Never throws: without a heartbeat they end anyway. */
export async function stopRecorders(cluster: string, io: ActionIo): Promise<void> {
  const recording = ownRecording(cluster, io)
  if (!recording?.since) return
  const context = openContext({ ...recording, timeout: WAIT_MS / 1000 }, io)
  const servers = await runningServers(context).catch(() => [])
  const script = { ...stopRecorderScript(recording.id), deadline: io.clock.now() + WAIT_MS }
  await Promise.allSettled(servers.map((server) => context.runner.run(script, [server])))
}
