import { WebSocket } from 'ws'
import { batchMessages } from '../../../../machines/agent/session/batch-messages.ts'
import { typeOf } from '../../../../machines/agent/session/session-message.ts'

/** With more unsent bytes to one end, reading from the other is paused. */
const MOST_WAITING_BYTES = 1_048_576
const STREAMS = ['input_stream_data', 'output_stream_data', 'acknowledge']

interface RelayOptions {
  /** Called for each data message. */
  onData(): void
  /** Whether to forward a message. Default: all. */
  passes?(message: Buffer): boolean
  /** Called when the other end is not connected. By default the message is dropped, and its sender will resend it. */
  onNoPeer?(message: Buffer): void
}

/** Forwards a session's messages to the other end without parsing them, except messages to the service itself. */
export function relay(
  from: WebSocket,
  to: () => WebSocket | undefined,
  { onData, passes = () => true, onNoPeer = () => {} }: RelayOptions,
): void {
  from.on('message', (data: Buffer, binary) => {
    const type = binary ? typeOf(data) : ''
    if (!STREAMS.includes(type) || from.readyState !== WebSocket.OPEN || !passes(data)) return
    if (type !== 'acknowledge') onData()
    const other = to()
    if (other?.readyState !== WebSocket.OPEN) return onNoPeer(data)
    batchMessages(other)
    other.send(data, (failure) => {
      if (from.isPaused && (failure || other.bufferedAmount < MOST_WAITING_BYTES / 2)) from.resume()
    })
    if (other.bufferedAmount > MOST_WAITING_BYTES) from.pause()
  })
}
