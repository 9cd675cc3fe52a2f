import { acknowledgement, decodeMessage, encodeMessage, type SessionMessage } from './session-message.ts'

/** Milliseconds. */
const FIRST_RESEND_TIMEOUT = 200
const LONGEST_RESEND_TIMEOUT = 1_000
const GRANULARITY = 10
/** Limit for messages that wait for an acknowledgement, and for messages received too early. */
const MOST_MESSAGES = 20_000

interface Sent {
  bytes: Buffer
  /** Milliseconds since the epoch. */
  at: number
}

export interface DataStreamOptions {
  /** Sends over the current connection. */
  transmit(bytes: Buffer): void
  /** Called for each message, in order and without duplicates. */
  onMessage(message: SessionMessage): void
  now?: () => number
}

/**
 * The agent's half of a data channel (amazon-ssm-agent 3.3, `datachannel.go`): each message has a number and its own acknowledgement, and
 * only the oldest unacknowledged one is resent. The stream outlives its websocket.
 */
export function createDataStream({ transmit, onMessage, now = Date.now }: DataStreamOptions) {
  const unacknowledged = new Map<number, Sent>()
  const early = new Map<number, SessionMessage>()
  let [next, expected] = [0, 0]
  let paused = false
  let [roundTrip, variation, timeout] = [100, 0, FIRST_RESEND_TIMEOUT]

  /** Retransmission timeout as in TCP (RFC 6298), within the agent's limits. */
  const learn = (measured: number) => {
    variation = (3 * variation + Math.abs(roundTrip - measured)) / 4
    roundTrip = (7 * roundTrip + measured) / 8
    timeout = Math.min(roundTrip + Math.max(GRANULARITY, 4 * variation), LONGEST_RESEND_TIMEOUT)
  }
  const acknowledged = ({ payload }: SessionMessage) => {
    const { AcknowledgedMessageSequenceNumber: sequence } = JSON.parse(payload.toString())
    const sent = unacknowledged.get(sequence)
    if (sent) learn(now() - sent.at)
    unacknowledged.delete(sequence)
  }
  const take = (message: SessionMessage) => {
    if (message.sequence > expected && early.size >= MOST_MESSAGES) return
    transmit(acknowledgement(message))
    if (message.sequence < expected) return
    early.set(message.sequence, message)
    for (let due = early.get(expected); due; due = early.get(expected)) {
      early.delete(expected++)
      onMessage(due)
    }
  }

  return {
    /** Whether more data can be sent now. */
    isReady: () => !paused && unacknowledged.size < MOST_MESSAGES,
    send(payloadType: number, payload: Buffer): void {
      const sequence = next++
      const flags = sequence === 0 ? 1 : 0
      const bytes = encodeMessage({ type: 'output_stream_data', sequence, flags, payloadType, payload })
      unacknowledged.set(sequence, { bytes, at: now() })
      if (!paused) transmit(bytes)
    },
    /** @throws Error for an invalid message */
    receive(bytes: Buffer): SessionMessage {
      const message = decodeMessage(bytes)
      if (message.type === 'pause_publication') paused = true
      else paused = false
      if (message.type === 'acknowledge') acknowledged(message)
      if (message.type === 'input_stream_data') take(message)
      return message
    },
    /** Must be called every 100 ms. */
    resend(): void {
      const oldest = unacknowledged.values().next().value
      if (paused || !oldest || now() - oldest.at <= timeout) return
      oldest.at = now()
      transmit(oldest.bytes)
    },
    hasUnacknowledged: () => unacknowledged.size > 0,
  }
}
