import { randomUUID } from 'node:crypto'
import type { StartSessionResponse } from '@aws-sdk/client-ssm'
import { WebSocket } from 'ws'
import {
  acknowledgement,
  decodeMessage,
  encodeMessage,
  jsonPayload,
  type SessionMessage,
} from '../../../../src/machines/agent/session/session-message.ts'

const DATA = 1
const HANDSHAKE_REQUEST = 5
const HANDSHAKE_RESPONSE = 6
const HANDSHAKE_COMPLETE = 7
const FLAG = 10

/** A client of port sessions for tests, which records all messages and never resends. */
export function openClient(session: StartSessionResponse, clientVersion = '1.2.764.0') {
  const received: SessionMessage[] = []
  let [next, expected] = [0, 0]
  let data = Buffer.alloc(0)
  let ready = () => {}
  let closed = (_: string) => {}
  const isReady = new Promise<void>((resolve) => {
    ready = resolve
  })
  const end = new Promise<string>((resolve) => {
    closed = resolve
  })
  let socket = connect(session)

  function send(payloadType: number, payload: Buffer, sequence = next++): void {
    socket.send(encodeMessage({ type: 'input_stream_data', sequence, flags: 0, payloadType, payload }))
  }
  function take(message: SessionMessage): void {
    received.push(message)
    if (message.type === 'channel_closed') closed(JSON.parse(message.payload.toString()).Output)
    if (message.type !== 'output_stream_data') return
    socket.send(acknowledgement(message))
    if (message.sequence !== expected) return
    expected++
    const { payloadType, payload } = message
    if (payloadType === HANDSHAKE_REQUEST) send(HANDSHAKE_RESPONSE, responseTo(payload, clientVersion))
    if (payloadType === HANDSHAKE_COMPLETE) ready()
    if (payloadType === DATA) data = Buffer.concat([data, payload])
  }
  function connect({ StreamUrl = '', TokenValue }: StartSessionResponse): WebSocket {
    const opened = new WebSocket(StreamUrl)
    const opening = { MessageSchemaVersion: '1.0', RequestId: randomUUID(), TokenValue }
    opened.on('open', () => opened.send(JSON.stringify(opening)))
    opened.on('message', (bytes: Buffer) => take(decodeMessage(bytes)))
    opened.on('error', () => {})
    return opened
  }

  return {
    received,
    ready: isReady,
    end,
    /** Sends a message with a given sequence number. */
    sendAs: (sequence: number, payload: Buffer) => send(DATA, payload, sequence),
    /** Sends a smux frame: version, command, length and stream, little-endian. */
    frame(command: number, stream: number, text: Buffer | string = ''): void {
      const bytes = Buffer.from(text)
      const header = Buffer.from([1, command, bytes.length & 255, bytes.length >> 8, stream, 0, 0, 0])
      const whole = Buffer.concat([header, bytes])
      for (let at = 0; at < whole.length; at += 1024) send(DATA, whole.subarray(at, at + 1024))
    },
    flag(value: number): void {
      const payload = Buffer.alloc(4)
      payload.writeUInt32BE(value)
      send(FLAG, payload)
    },
    /** Data received on a stream so far. */
    dataOf(stream: number): Buffer {
      const parts: Buffer[] = []
      for (let at = 0; at + 8 <= data.length; at += 8 + data.readUInt16LE(at + 2))
        if (data[at + 1] === 2 && data.readUInt32LE(at + 4) === stream)
          parts.push(data.subarray(at + 8, at + 8 + data.readUInt16LE(at + 2)))
      return Buffer.concat(parts)
    },
    acknowledged: () =>
      received
        .filter(({ type }) => type === 'acknowledge')
        .map(({ payload }) => JSON.parse(payload.toString()).AcknowledgedMessageSequenceNumber as number),
    /** Reconnects with a new token of the session. */
    rejoin(again: StartSessionResponse): void {
      socket = connect(again)
    },
    whenJoined: () => new Promise<void>((resolve) => socket.once('open', () => setImmediate(resolve))),
    whenCut: () => new Promise<number>((resolve) => socket.once('close', resolve)),
    leave: () => socket.terminate(),
  }
}

function responseTo(request: Buffer, ClientVersion: string): Buffer {
  const { RequestedClientActions: actions } = JSON.parse(request.toString())
  return jsonPayload({
    ClientVersion,
    ProcessedClientActions: actions.map(({ ActionType }: { ActionType: string }) => ({
      ActionType,
      ActionStatus: 1,
      ActionResult: null,
      Error: '',
    })),
    Errors: null,
  })
}
