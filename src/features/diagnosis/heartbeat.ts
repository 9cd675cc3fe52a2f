import { readFile } from 'node:fs/promises'
import { devNull } from 'node:os'
import type { Context } from '../../context/context.ts'
import { openContext } from '../../context/open-context.ts'
import { accountVariables } from '../../platform/aws/account.ts'
import { RECORDING, type Recording, recordingSchema } from '../../platform/github/job-files.ts'
import { allowRenewalOfCaller } from '../../platform/github/renew-credentials.ts'
import { steadyNow, systemClock } from '../../runtime/clock.ts'
import { fileLog } from '../../runtime/file-log.ts'
import { mayBeRunning, processMark } from '../../runtime/process-mark.ts'
import { programInDist, startInBackground } from '../../runtime/start-in-background.ts'
import { RECORDING_SERVERS, recordScript } from './recorder-scripts.ts'

// A server can't see that a runner was killed: the job's lease stays, and its role may not read that anyway.
// So a recorder ends unless the runner keeps renewing it.

const BEAT_SECONDS = 180
/** Two beats may fail. */
const LIFE_SECONDS = 600
/** After so many in a row, the cluster or the credentials are gone. */
const MAX_FAILURES = 5
export const MAX_SECONDS = 86_400
/** How long a step waits for the servers to start or stop recording. */
export const WAIT_MS = 10_000

type HeartbeatContext = Pick<Context, 'nodes' | 'runner' | 'clock' | 'signal'>

export const runningServers = async ({ nodes }: HeartbeatContext) =>
  (await nodes()).servers.filter(({ state }) => state === 'running')

/** Starts the recorders that don't run, and renews the others. @returns since when each server records */
export async function renewRecorders(
  context: HeartbeatContext,
  { id, logsOf }: Recording,
  { seconds = LIFE_SECONDS, waitMs = WAIT_MS } = {},
): Promise<number[]> {
  const servers = (await runningServers(context)).slice(0, RECORDING_SERVERS)
  const script = { ...recordScript(id, logsOf, seconds), deadline: context.clock.now() + waitMs }
  // One command for all would fail if Run Command refused one of them.
  const runs = servers.map((server) => context.runner.run(script, [server], context.signal).catch(() => []))
  return (await Promise.all(runs)).flat().flatMap((outcome) => (outcome.ok ? outcome.answer.since : []))
}

/** Renews the recorders while the job lives, for at most a day. @throws only when the signal is aborted */
export async function keepRecording(context: HeartbeatContext, recording: Recording, isAlive = () => true) {
  const { clock, signal } = context
  const until = steadyNow(clock) + MAX_SECONDS * 1000
  for (let failures = 0; failures < MAX_FAILURES && steadyNow(clock) < until;) {
    await clock.sleep(BEAT_SECONDS * 1000, signal)
    if (!isAlive()) return
    const starts = await renewRecorders(context, recording, { waitMs: 60_000 }).catch(() => [])
    failures = starts.length ? 0 : failures + 1
  }
}

/** Starts dist/heartbeat, which keeps running after this step. */
export async function startHeartbeat(recording: Recording): Promise<Recording['heartbeat']> {
  // A self-hosted machine outlives its killed runner. Any other parent may end with the step.
  const parent = await readFile(`/proc/${process.ppid}/comm`, 'utf8').catch(() => '')
  const worker = parent.trim() === 'Runner.Worker' ? [processMark(process.ppid)] : []
  const env = { ...process.env, ...accountVariables(), [RECORDING]: JSON.stringify(recording) }
  const { started } = await startInBackground({
    program: programInDist('heartbeat'),
    args: worker,
    env,
    log: devNull,
  })
  return started.pid ? { pid: started.pid, mark: started.mark } : undefined
}

/** The process of `startHeartbeat`. */
export async function runHeartbeat(): Promise<void> {
  const { env, argv } = process
  const recording = recordingSchema.parse(JSON.parse(env[RECORDING] ?? '{}'))
  const io = { env, log: fileLog(() => {}), clock: systemClock, signal: new AbortController().signal }
  const context = openContext(recording, io)
  await allowRenewalOfCaller(context.aws, io)
  await keepRecording(context, recording, () => !argv[2] || mayBeRunning(argv[2]))
}
