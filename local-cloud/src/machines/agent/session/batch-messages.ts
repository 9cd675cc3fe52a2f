import type { Socket } from 'node:net'
import type { WebSocket } from 'ws'
import { batchWrites } from '../../../../../src/runtime/batch-writes.ts'

/** Sends the messages that follow in this tick together. ws has no public way to do that. */
export function batchMessages(websocket: WebSocket): void {
  const { _socket: socket } = websocket as { _socket?: Socket }
  if (socket) batchWrites(socket)
}
