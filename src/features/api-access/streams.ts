import type { Socket } from 'node:net'
import { batchWrites } from '../../runtime/batch-writes.ts'

/**
 * Multiplexes connections over one byte stream, with smux version 1 as in the agent (xtaci/smux). A frame has:
 * version · command · length (2 bytes) · stream (4 bytes) · data, little-endian.
 */
const VERSION = 1
const HEADER = 8
const commands = { open: 0, close: 1, data: 2, keepAlive: 3 } as const

// A frame with its header fills one message of the data channel. Agent and plugin use 1,024 bytes.
const MAX_DATA = 1024 - HEADER
const FIRST_STREAM = 3

/** How many bytes a connection can buffer while its program reads more slowly than the server sends. */
export const MAX_BUFFERED = 32 * 1024 * 1024

const NOTHING = Buffer.alloc(0)

export function encodeFrame(command: number, stream: number, data: Buffer = NOTHING): Buffer {
  const frame = Buffer.allocUnsafe(HEADER + data.length)
  frame[0] = VERSION
  frame[1] = command
  frame.writeUInt16LE(data.length, 2)
  frame.writeUInt32LE(stream, 4)
  data.copy(frame, HEADER)
  return frame
}

interface SessionStream {
  readonly id: number
  readonly socket: Socket
  /** Data from the socket. The socket is paused until it was sent. */
  unsent: Buffer
  /** Whether to close the stream after `unsent`. A paused socket reports its end too. */
  hasEnded?: boolean
}

export interface Streams {
  /** Forwards a local connection to the server's port. */
  accept(socket: Socket): void
  /** Handles the next bytes from the other side, which may start or end within a frame. @throws Error if they are not valid */
  receive(bytes: Buffer): void
  /** Sends buffered data while there is room, one frame per connection in turn. */
  flush(): void
  /** Sends a frame without effect. */
  keepAlive(): void
  readonly count: number
  /** Closes every connection. */
  destroy(): void
}

export function createStreams(to: {
  send(frame: Buffer): void
  hasRoom(): boolean
  /** Called when a connection was closed because its program did not read. */
  onOverflow(): void
}): Streams {
  const streams = new Map<number, SessionStream>()
  /** Connections with data to send, the next one first. */
  const sendQueue = new Set<SessionStream>()
  const header = Buffer.alloc(HEADER)
  let headerBytes = 0
  let dataLeft = 0
  let nextId = FIRST_STREAM

  const flush = () => {
    for (const stream of sendQueue) {
      if (!to.hasRoom()) return
      sendQueue.delete(stream)
      to.send(encodeFrame(commands.data, stream.id, stream.unsent.subarray(0, MAX_DATA)))
      stream.unsent = stream.unsent.subarray(MAX_DATA)
      // A Set keeps insertion order, so this connection now comes after all others.
      if (stream.unsent.length) sendQueue.add(stream)
      else if (stream.hasEnded) close(stream)
      else stream.socket.resume()
    }
  }

  const close = (stream: SessionStream) => {
    stream.hasEnded = true
    if (!stream.unsent.length && streams.delete(stream.id)) to.send(encodeFrame(commands.close, stream.id))
  }

  const write = (stream: SessionStream | undefined, data: Buffer) => {
    if (!stream?.socket.writable || !data.length) return
    batchWrites(stream.socket)
    stream.socket.write(data)
    if (stream.socket.writableLength <= MAX_BUFFERED) return
    // Pausing instead would also stop all other connections.
    stream.socket.destroy()
    to.onOverflow()
  }

  /** Reads a part of a header. */
  const readHeader = (bytes: Buffer): number => {
    const taken = bytes.copy(header, headerBytes)
    headerBytes += taken
    if (headerBytes < HEADER) return taken
    if (header[0] !== VERSION)
      throw new Error(`the node uses version ${header[0]} of smux, which is not supported`)
    dataLeft = header.readUInt16LE(2)
    // The server has closed the connection. Received data is still written first.
    if (header[1] === commands.close) streams.get(header.readUInt32LE(4))?.socket.destroySoon()
    return taken
  }

  const readData = (bytes: Buffer): number => {
    const data = bytes.subarray(0, dataLeft)
    dataLeft -= data.length
    write(streams.get(header.readUInt32LE(4)), data)
    return data.length
  }

  return {
    accept(socket) {
      const stream: SessionStream = { id: nextId, socket, unsent: NOTHING }
      nextId += 2
      streams.set(stream.id, stream)
      to.send(encodeFrame(commands.open, stream.id))
      socket.setNoDelay(true)
      socket.on('data', (data) => {
        socket.pause()
        stream.unsent = data
        sendQueue.add(stream)
        flush()
      })
      socket.on('error', () => {})
      // The agent does not support half-closed connections, and TLS does not need them.
      socket.on('end', () => close(stream))
      socket.on('close', () => close(stream))
      socket.resume()
    },
    receive(bytes) {
      for (let rest = bytes; rest.length;) {
        rest = rest.subarray(headerBytes < HEADER ? readHeader(rest) : readData(rest))
        if (headerBytes === HEADER && dataLeft === 0) headerBytes = 0
      }
    },
    flush,
    keepAlive: () => to.send(encodeFrame(commands.keepAlive, 0)),
    get count() {
      return streams.size
    },
    destroy() {
      sendQueue.clear()
      for (const { socket } of streams.values()) socket.destroy()
    },
  }
}
