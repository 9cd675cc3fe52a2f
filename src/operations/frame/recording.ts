import { randomUUID } from 'node:crypto'
import type { Context } from '../../context/context.ts'
import { openContext } from '../../context/open-context.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import {
  findRecording,
  RECORDING,
  RECORDING_STATE,
  type Recording,
  recordingOf,
  shareRecording,
} from '../../platform/github/job-recordings.ts'
import { stopRecorderScript } from '../../platform/nodes/recorder-scripts.ts'
import { stopProcess } from '../../runtime/background-process.ts'
import type { Kit } from '../../runtime/define-action.ts'
import {
  keepRecording,
  MAX_SECONDS,
  renewRecorders,
  runningServers,
  startHeartbeat,
  WAIT_MS,
} from './heartbeat.ts'

/** The heartbeats of commands, which need no process of their own, by the ids of their recordings. */
const heartbeats = new Map<string, AbortController>()

function save(recording: Recording, kit: Kit, isOwner = Boolean(kit.state.get(RECORDING_STATE))): void {
  if (isOwner) kit.state.save(RECORDING_STATE, JSON.stringify(recording))
  if (kit.isWholeJob) kit.exportVariable(RECORDING, JSON.stringify(recording))
  else shareRecording(kit.env, recording)
}

/** Gives the job a recording. The first step to ask also ends it, because its post step runs last. */
export function prepareRecording({ aws, spec }: Context, kit: Kit): void {
  const { clusterName, apiAccess } = spec
  // Without the user's command, `up` connects to no API, and nothing follows it.
  if (!kit.hasPostStep || (kit.isWholeJob && apiAccess === 'none')) return
  const earlier = kit.isWholeJob ? undefined : findRecording(kit.env, clusterName)
  const logsOf = [...new Set([...(earlier?.logsOf ?? []), ...spec.logsOf])]
  save({ id: randomUUID(), clusterName, awsRegion: aws.region, ...earlier, logsOf }, kit, !earlier)
}

const endsWithCloud = ({ isWholeJob }: Kit) => currentCloud().endsWithJob && !isWholeJob

/** Lets the servers record, if the job has a recording. Those that do already go on. Never throws. */
export async function startRecording(context: Context, kit: Kit): Promise<void> {
  const recording = recordingOf(context.spec.clusterName, kit)
  if (!recording || (kit.isWholeJob && !kit.state.get(RECORDING_STATE))) return
  const life = endsWithCloud(kit) ? { seconds: MAX_SECONDS } : {}
  const starts = await renewRecorders(context, recording, life).catch(() => [])
  if (starts.length) recording.since ??= Math.max(...starts)
  else kit.log.info('no server has begun to record, so a failed job may be explained without deleted objects')
  if (kit.isWholeJob) {
    const ended = new AbortController()
    heartbeats.set(recording.id, ended)
    keepRecording({ ...context, signal: ended.signal }, recording).catch(() => undefined)
  } else if (!endsWithCloud(kit))
    recording.heartbeat ??= await startHeartbeat(recording).catch(() => undefined)
  save(recording, kit)
}

const ownRecording = (cluster: string, kit: Kit) =>
  kit.state.get(RECORDING_STATE) && !endsWithCloud(kit) ? recordingOf(cluster, kit) : undefined

/** In the post step. The recorders then live for at least another seven minutes. */
export async function stopHeartbeat(cluster: string, kit: Kit): Promise<void> {
  const { id = '', heartbeat } = ownRecording(cluster, kit) ?? {}
  heartbeats.get(id)?.abort()
  if (heartbeat) await stopProcess(heartbeat)
}

/** In the post step, on the servers that are left. Never throws: without a heartbeat they end anyway. */
export async function stopRecorders(cluster: string, kit: Kit): Promise<void> {
  const recording = ownRecording(cluster, kit)
  if (!recording?.since) return
  const context = openContext(recording, kit)
  const servers = await runningServers(context).catch(() => [])
  const script = { ...stopRecorderScript(recording.id), deadline: kit.clock.now() + WAIT_MS }
  await Promise.allSettled(servers.map((server) => context.runner.run(script, [server])))
}
