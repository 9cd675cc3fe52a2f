import { randomUUID } from 'node:crypto'
import { WebSocket } from 'ws'
import { messageOf } from '../../../../../src/runtime/errors.ts'
import { batchMessages } from './batch-messages.ts'
import { createDataStream } from './data-stream.ts'
import { type ChannelOptions, openDataChannel } from './open-channel.ts'
import type { SessionMessage } from './session-message.ts'

/** Intervals of the real agent, milliseconds. */
const RESEND_INTERVAL = 100
const FIRST_RETRY = 100
const ATTEMPTS = 5
const CLOSE_TIMEOUT = 2_000
/** With more unsent bytes than this, senders wait, as for a blocked write. */
const MOST_WAITING_BYTES = 262_144

export interface DataChannelOptions extends ChannelOptions {
  sessionId: string
  /** Called for each message, in order and without duplicates. */
  onMessage(message: SessionMessage): void
  /** Called when the service ended the session or is unreachable. */
  onEnd(): void
}

/** The data channel of a session. It reconnects when the connection breaks. @throws Error when it can't be opened */
export async function createDataChannel(options: DataChannelOptions) {
  const { sessionId, onMessage, onEnd } = options
  const clientId = randomUUID()
  let socket: WebSocket | undefined
  let closing = false
  const transmit = (bytes: Buffer) => {
    if (socket?.readyState !== WebSocket.OPEN) return
    batchMessages(socket)
    socket.send(bytes)
  }
  const stream = createDataStream({ transmit, onMessage })

  const open = async () => {
    const opened = await openWithRetry(() => openDataChannel(options, { sessionId, clientId }))
    socket = opened
    opened.on('error', () => opened.terminate())
    opened.on('message', (data: Buffer) => {
      try {
        if (stream.receive(data).type === 'channel_closed') onEnd()
      } catch (error) {
        // Nothing that a client sends may crash the agent.
        console.error(messageOf(error))
      }
    })
    opened.on('close', () => {
      if (!closing) open().catch(onEnd)
    })
  }
  await open()
  const resending = setInterval(stream.resend, RESEND_INTERVAL).unref()

  return {
    send: stream.send,
    /** Sends a message to the service itself. */
    sendControl: transmit,
    /** Whether more data can be sent now. */
    isReady: () => stream.isReady() && (socket?.bufferedAmount ?? 0) < MOST_WAITING_BYTES,
    /** Pauses reading while `isFull` returns true. */
    holdWhile(isFull: () => boolean): void {
      if (!isFull() || socket?.isPaused) return
      const held = socket
      held?.pause()
      const looking = setInterval(() => {
        if (isFull() && held?.readyState === WebSocket.OPEN) return
        clearInterval(looking)
        held?.resume()
      }, RESEND_INTERVAL)
    },
    /** Waits briefly for unsent messages, then closes. */
    async close(): Promise<void> {
      const deadline = Date.now() + CLOSE_TIMEOUT
      while (stream.hasUnacknowledged() && Date.now() < deadline) await pause(10)
      closing = true
      clearInterval(resending)
      socket?.close()
    },
  }
}
export type DataChannel = Awaited<ReturnType<typeof createDataChannel>>

// Must not keep the process running.
const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms).unref())

async function openWithRetry<T>(open: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await open()
    } catch (error) {
      if (attempt === ATTEMPTS || messageOf(error).includes('Session is already terminated')) throw error
      await pause(FIRST_RETRY * (1 + Math.random()) * 2 ** (attempt - 1))
    }
  }
}
