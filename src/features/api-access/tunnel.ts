import { randomUUID } from 'node:crypto'
import type { Socket } from 'node:net'
import type { SSMClient } from '@aws-sdk/client-ssm'
import { isRetryable } from '../../platform/aws/errors.ts'
import { systemClock } from '../../runtime/clock.ts'
import { type Deferred, deferred } from '../../runtime/deferred.ts'
import { firstLineOf, UserError } from '../../runtime/errors.ts'
import type { Log } from '../../runtime/log.ts'
import { payloadTypes } from './agent-message.ts'
import { type Channel, createChannel } from './channel.ts'
import { answerHandshake } from './handshake.ts'
import { openWebSocket } from './open-websocket.ts'
import { resumeSession, type SessionAddress, startPortSession, terminateSession } from './port-sessions.ts'
import { createStreams, MAX_BUFFERED } from './streams.ts'

/** A session that forwards connections to a port on one machine. */
export interface Tunnel {
  readonly sessionId: string
  accept(socket: Socket): void
  /** Number of open connections. */
  connections(): number
  /** Why new connections should use another server, at least for now; undefined if there is no problem. */
  problem(): string | undefined
  /** Resolves with the reason when the session has ended. All of its connections are closed then. */
  readonly ended: Promise<string>
  /** Also ends the session at the service. */
  close(): Promise<void>
}

export interface TunnelOptions {
  readonly instanceId: string
  readonly port: number
  /** AWS shows this with the session. */
  readonly reason: string
  readonly ssm: () => SSMClient
  readonly log: Log
  /** Cancels the opening. */
  readonly signal?: AbortSignal
}

// The agent has the same limit for the handshake.
const READY_MS = 15_000
const RESEND_EVERY_MS = 100
// Prevents the idle timeout of the session, which is at least a minute, and shows whether the agent still answers.
const KEEP_ALIVE_EVERY_MS = 3_000
const SLOW_MS = 4_000
const DEAD_MS = 30_000

const PORT_REFUSED = Buffer.from([0, 0, 0, 3])

// The SDK retries StartSession too, but nothing else retries the websocket.
const OPEN_ATTEMPTS = 4
const OPEN_PAUSE_MS = 200

/**
 * Starts a session and waits until the agent is ready. It does not connect to the port yet. After a server error of AWS it starts another
 * session. A session transfers at most 1 MB/s in each direction, whatever other sessions do.
 * @throws Error if the session can't be started or the agent doesn't answer. The session is closed then
 */
export async function openTunnel(options: TunnelOptions): Promise<Tunnel> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await openOnce(options)
    } catch (error) {
      if (attempt === OPEN_ATTEMPTS || !isRetryable(error)) throw error
      await systemClock.sleep(OPEN_PAUSE_MS * 2 ** (attempt - 1), options.signal)
    }
  }
}

async function openOnce(options: TunnelOptions): Promise<Tunnel> {
  const { ssm, instanceId, port, reason, signal } = options
  const address = await startPortSession(ssm(), { instanceId, port, reason })
  const { ready, tunnel } = createTunnel(address, options)
  const tooLate = `its SSM agent did not respond within ${READY_MS / 1000} s`
  const late = setTimeout(() => ready.reject(new UserError(tooLate, { code: 'no-answer' })), READY_MS)
  const cancel = () => ready.reject(signal?.reason)
  signal?.addEventListener('abort', cancel)
  if (signal?.aborted) cancel()
  try {
    await ready.promise
    return tunnel
  } catch (error) {
    await tunnel.close().catch(() => undefined)
    throw error
  } finally {
    clearTimeout(late)
    signal?.removeEventListener('abort', cancel)
  }
}

function createTunnel(
  address: SessionAddress,
  { ssm, log }: TunnelOptions,
): { readonly ready: Deferred<void>; readonly tunnel: Tunnel } {
  const ready = deferred<void>()
  const ended = deferred<string>()
  const over = new AbortController()
  let isReady = false
  let isRefused = false

  const finish = (reason: string) => {
    if (over.signal.aborted) return
    over.abort()
    clearInterval(resending)
    clearInterval(keepingAlive)
    streams.destroy()
    ready.reject(new UserError(reason, { code: 'session-ended' }))
    ended.resolve(reason)
  }
  const fail = (error: unknown) => {
    ready.reject(error)
    finish(firstLineOf(error))
  }

  const channel = createChannel({
    onPayload(type, payload) {
      if (type === payloadTypes.data) streams.receive(payload)
      else if (type === payloadTypes.handshakeRequest && !isReady)
        channel.send(payloadTypes.handshakeResponse, answerHandshake(payload))
      else if (type === payloadTypes.handshakeComplete) {
        isReady = true
        ready.resolve()
      } else if (type === payloadTypes.flag && payload.equals(PORT_REFUSED)) isRefused = true
    },
    onRoom: () => streams.flush(),
    onClosed: (reason) => finish(reason || 'the service ended the session'),
  })
  const streams = createStreams({
    send: (frame) => channel.send(payloadTypes.data, frame),
    hasRoom: channel.hasRoom,
    onOverflow: () =>
      log.warning(
        `a connection was closed because its program did not read the last ${MAX_BUFFERED / 1024 / 1024} MB of the response`,
      ),
  })
  const receive = (bytes: Buffer) => {
    try {
      channel.receive(bytes)
    } catch (error) {
      fail(error)
    }
  }

  const resending = setInterval(() => channel.resend(), RESEND_EVERY_MS)
  const keepingAlive = setInterval(() => {
    if (channel.overdue().answer > DEAD_MS) finish(`no answer for ${DEAD_MS / 1000} s`)
    else if (isReady && channel.hasRoom()) streams.keepAlive()
  }, KEEP_ALIVE_EVERY_MS)
  keepConnected(address, { ...channel, receive }, { ssm, log, signal: over.signal }).then(finish, fail)

  const tunnel: Tunnel = {
    sessionId: address.id,
    accept: streams.accept,
    connections: () => streams.count,
    problem() {
      const { answer, message } = channel.overdue()
      if (isRefused) return 'its API server refused a connection'
      if (answer > SLOW_MS) return 'it does not answer'
      return message > SLOW_MS ? 'part of its response is missing' : undefined
    },
    ended: ended.promise,
    async close() {
      finish('closed')
      await terminateSession(ssm(), address.id)
    },
  }
  return { ready, tunnel }
}

const FIRST_PAUSE_MS = 100
const LONGEST_PAUSE_MS = 5_000

/**
 * Connects a session's channel to a websocket, and reconnects when it closes. The service closes each one after about an hour.
 * Resolves with the reason when the session has ended, or when `signal` is aborted.
 * @throws UserError if the first connection is refused
 */
async function keepConnected(
  address: SessionAddress,
  channel: Channel,
  { ssm, log, signal }: { ssm: () => SSMClient; log: Log; signal: AbortSignal },
): Promise<string> {
  const as = { clientId: randomUUID(), onMessage: (bytes: Buffer) => channel.receive(bytes) }
  const connect = async (to: SessionAddress) => {
    const socket = await openWebSocket(ssm(), to, as)
    const stop = () => socket.terminate()
    signal.addEventListener('abort', stop)
    if (signal.aborted) stop()
    channel.attach((bytes) => socket.send(bytes))
    // Wait for `close` even after an error, on which `events.once` would throw.
    await new Promise((resolve) => socket.once('close', resolve))
    channel.attach(undefined)
    signal.removeEventListener('abort', stop)
  }

  await connect(address)
  for (let pause = FIRST_PAUSE_MS; !signal.aborted; pause = Math.min(pause * 2, LONGEST_PAUSE_MS)) {
    try {
      const next = await resumeSession(ssm(), address.id)
      if (!next) return 'the session timed out'
      log.info(`${address.id}: reconnected`)
      await connect(next)
      pause = FIRST_PAUSE_MS
    } catch (error) {
      log.warning(`${address.id} could not be resumed: ${firstLineOf(error)}`)
    }
    await systemClock.sleep(pause, signal).catch(() => undefined)
  }
  return 'closed'
}
