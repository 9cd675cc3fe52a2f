import type { Connections } from './connections.ts'
import type { DataChannel } from './data-channel.ts'
import { PAYLOAD } from './session-message.ts'

/** The real agent sends this many bytes, then sleeps for a millisecond. */
const PIECE_BYTES = 1_024
const PAUSE_MS = 1
/** After a late wake-up on a busy host, up to this many pieces are sent at once to catch up. */
const MOST_AT_ONCE = 16
/** Interval for checking whether a blocked channel can send again. */
const HELD_MS = 20

/** Sends the output of the connections. Must be called whenever there is new output. */
export function createPump(channel: DataChannel, connections: Connections): () => void {
  let running = false
  let sentAt = 0
  const send = () => {
    const now = performance.now()
    const due = Math.min(Math.max(1, Math.floor((now - sentAt) / PAUSE_MS)), MOST_AT_ONCE)
    sentAt = now
    for (let left = due; left > 0 && channel.isReady() && connections.hasOutput(); left--)
      channel.send(PAYLOAD.data, connections.take(PIECE_BYTES))
    running = connections.hasOutput()
    if (running) setTimeout(send, channel.isReady() ? PAUSE_MS : HELD_MS)
  }
  return () => {
    if (running) return
    running = true
    sentAt = performance.now()
    setImmediate(send)
  }
}
