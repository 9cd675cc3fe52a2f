import * as z from 'zod'
import { systemClock } from '../../runtime/clock.ts'
import { parseJson } from '../../runtime/parse-json.ts'
import { type AgentMessage, decodeMessage, encodeMessage, messageTypes } from './agent-message.ts'

/** Sends bytes over the current websocket. */
type WriteBytes = (bytes: Buffer) => void

export interface ChannelEvents {
  /** Called once for each payload from the other side, in the right order. */
  onPayload(payloadType: number, payload: Buffer): void
  /** Messages were sent or acknowledged, so more can be sent. */
  onRoom(): void
  /** The service has ended the session; `reason` may be empty. */
  onClosed(reason: string): void
}

/**
 * The data channel of a session. It survives a lost websocket: it resends messages that were not acknowledged, drops duplicates, and
 * restores the order of incoming messages.
 */
export interface Channel {
  send(payloadType: number, payload: Buffer): void
  /** Whether another message would be sent without waiting for others. */
  hasRoom(): boolean
  /** Handles a message from the websocket. Like AWS's plugin, it drops one that is not valid: the agent sends it again. */
  receive(bytes: Buffer): void
  /** Sets the websocket; undefined if there is currently none. */
  attach(write: WriteBytes | undefined): void
  /** Resends the oldest message if its acknowledgement is late. Call it often. */
  resend(): void
  /** For how long an answer or a missing message is overdue, in milliseconds; 0 if it is not. */
  overdue(): { answer: number; message: number }
}

// AWS's plugin sleeps this long after each message (transferDataToServer in muxportforwarding.go). The service is reported to end
// sessions that send faster (aws/session-manager-plugin, issue 145).
const PAUSE_MS = 1
// This many unacknowledged messages sustain that pace up to a round trip of 250 ms. The agent accepts a hundred thousand messages.
const WINDOW = 256
// The agent and AWS's plugin start with 200 ms, and increase it up to a second.
const RESEND_MS = 1_000
// If an acknowledgement was lost, the agent may silently drop the resent message, and never acknowledge it.
const MAX_ATTEMPTS = 30
// How much is kept while an earlier message is missing. The agent keeps a hundred thousand messages of 1 kB.
const MAX_OUT_OF_ORDER_BYTES = 112 * 1024 * 1024

const acknowledgement = z
  .object({ AcknowledgedMessageSequenceNumber: z.number() })
  .catch({ AcknowledgedMessageSequenceNumber: -1 })
const closed = z.object({ Output: z.string() }).catch({ Output: '' })

interface Sent {
  readonly bytes: Buffer
  at: number
  attempts: number
}

export function createChannel(events: ChannelEvents, now: () => number = systemClock.steady): Channel {
  const unacknowledged = new Map<number, Sent>()
  const outOfOrder = new Map<number, { payloadType: number; payload: Buffer; size: number }>()
  /** The numbers of the messages that wait for their turn. */
  const queued = new Set<number>()
  let outOfOrderBytes = 0
  let isPausing = false
  let write: WriteBytes | undefined
  let nextToSend = 0
  let nextExpected = 0
  /** Since when an answer is expected, and since when a message is missing. */
  let unansweredSince: number | undefined
  let missingSince: number | undefined

  const enqueue = (sequence: number) => {
    unansweredSince ??= now()
    queued.add(sequence)
    sendNext()
  }

  const sendNext = () => {
    const [sequence = -1] = queued
    const sent = unacknowledged.get(sequence)
    if (isPausing || !write || !sent) return
    queued.delete(sequence)
    sent.at = now()
    unansweredSince ??= now()
    write(sent.bytes)
    isPausing = true
    setTimeout(() => {
      isPausing = false
      sendNext()
      events.onRoom()
    }, PAUSE_MS)
  }

  const forget = (sequence: number) => {
    queued.delete(sequence)
    if (unacknowledged.delete(sequence)) events.onRoom()
  }

  const deliver = () => {
    for (let next = outOfOrder.get(nextExpected); next; next = outOfOrder.get(nextExpected)) {
      outOfOrder.delete(nextExpected++)
      outOfOrderBytes -= next.size
      missingSince = undefined
      events.onPayload(next.payloadType, next.payload)
    }
    if (outOfOrder.size) missingSince ??= now()
  }

  const acknowledge = (id: string, sequence: number) => {
    const content = {
      AcknowledgedMessageType: messageTypes.output,
      AcknowledgedMessageId: id,
      AcknowledgedMessageSequenceNumber: sequence,
      IsSequentialMessage: true,
    }
    write?.(
      encodeMessage({
        type: messageTypes.acknowledge,
        flags: 3,
        payload: Buffer.from(JSON.stringify(content)),
      }),
    )
  }

  const receiveOutput = ({ id, sequence, payloadType, payload }: AgentMessage, size: number) => {
    unansweredSince = undefined
    if (sequence > nextExpected && outOfOrderBytes >= MAX_OUT_OF_ORDER_BYTES) return
    acknowledge(id, sequence)
    // A duplicate.
    if (sequence < nextExpected || outOfOrder.has(sequence)) return
    outOfOrder.set(sequence, { payloadType, payload, size })
    outOfOrderBytes += size
    deliver()
  }

  return {
    send(payloadType, payload) {
      const sequence = nextToSend++
      const bytes = encodeMessage({ type: messageTypes.input, sequence, payloadType, payload })
      unacknowledged.set(sequence, { bytes, at: now(), attempts: 1 })
      enqueue(sequence)
    },
    hasRoom: () => !queued.size && unacknowledged.size < WINDOW,
    receive(bytes) {
      const message = decodeMessage(bytes)
      const content = () => parseJson(String(message?.payload))
      if (message?.type === messageTypes.output) receiveOutput(message, bytes.length)
      else if (message?.type === messageTypes.closed) events.onClosed(closed.parse(content()).Output)
      else if (message?.type === messageTypes.acknowledge) {
        unansweredSince = undefined
        forget(acknowledgement.parse(content()).AcknowledgedMessageSequenceNumber)
      }
    },
    attach(next) {
      write = next
      if (!next) return
      queued.clear()
      for (const sequence of [...unacknowledged.keys()]) enqueue(sequence)
    },
    resend() {
      const [oldest] = unacknowledged
      if (!write || !oldest) return
      const [sequence, sent] = oldest
      if (now() - sent.at < RESEND_MS) return
      if (sent.attempts >= MAX_ATTEMPTS && unansweredSince === undefined) return forget(sequence)
      sent.at = now()
      sent.attempts++
      enqueue(sequence)
    },
    overdue: () => ({
      answer: unansweredSince === undefined ? 0 : now() - unansweredSince,
      message: missingSince === undefined ? 0 : now() - missingSince,
    }),
  }
}
