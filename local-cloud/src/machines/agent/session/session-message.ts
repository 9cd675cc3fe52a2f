import { createHash, randomUUID } from 'node:crypto'

/** A binary message of Session Manager's channels (amazon-ssm-agent 3.3, `AgentMessage`). */
export interface SessionMessage {
  /** `input_stream_data`, `output_stream_data`, `acknowledge`, … */
  type: string
  /** Sequence number of stream data, from 0 in each direction; else 0. */
  sequence: number
  id: string
  /** Payload type of stream data; else 0. */
  payloadType: number
  payload: Buffer
}

export interface NewMessage {
  type: string
  payload: Buffer
  sequence?: number
  flags?: number
  payloadType?: number
}

export const PAYLOAD = {
  data: 1,
  handshakeRequest: 5,
  handshakeResponse: 6,
  handshakeComplete: 7,
  flag: 10,
} as const

/** Payloads of type `flag`: a big-endian number of four bytes. */
export const FLAG = { terminateSession: 2, connectToPortError: 3 } as const

const HEADER_LENGTH = 116
const HEADER_BYTES = HEADER_LENGTH + 4
/** Flags of control messages and acknowledgements: 3. The first message of a stream has 1, the others 0. */
const ALONE = 3

export function encodeMessage(message: NewMessage): Buffer {
  const { type, payload, sequence = 0, flags = ALONE, payloadType = 0 } = message
  const bytes = Buffer.alloc(HEADER_BYTES + payload.length)
  bytes.writeUInt32BE(HEADER_LENGTH, 0)
  bytes.write(type.padEnd(32), 4, 'latin1')
  bytes.writeUInt32BE(1, 36)
  bytes.writeBigUInt64BE(BigInt(Date.now()), 40)
  bytes.writeBigInt64BE(BigInt(sequence), 48)
  bytes.writeBigUInt64BE(BigInt(flags), 56)
  swapHalves(Buffer.from(randomUUID().replaceAll('-', ''), 'hex')).copy(bytes, 64)
  digest(payload).copy(bytes, 80)
  bytes.writeUInt32BE(payloadType, 112)
  bytes.writeUInt32BE(payload.length, HEADER_LENGTH)
  payload.copy(bytes, HEADER_BYTES)
  return bytes
}

/**
 * Like the agent, this ignores the payload's digest and length, which some clients set wrongly.
 * @throws Error for an invalid message
 */
export function decodeMessage(bytes: Buffer): SessionMessage {
  if (bytes.length < HEADER_BYTES) throw new Error(`invalid session message of ${bytes.length} bytes`)
  return {
    type: typeOf(bytes),
    sequence: Number(bytes.readBigInt64BE(48)),
    id: swapHalves(bytes.subarray(64, 80))
      .toString('hex')
      .replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'),
    payloadType: bytes.readUInt32BE(112),
    payload: bytes.subarray(bytes.readUInt32BE(0) + 4),
  }
}

/** Reads only the message type, for relaying. It is padded with blanks, or with NULs on either side. */
export const typeOf = (bytes: Buffer): string =>
  bytes.toString('latin1', 4, 36).replace(/^[\0 ]+|[\0 ]+$/g, '')

/** Whether a message carries stream data. */
export const isData = (bytes: Buffer): boolean =>
  typeOf(bytes).endsWith('_stream_data') && bytes.readUInt32BE(112) === PAYLOAD.data

const digest = (payload: Buffer) => createHash('sha256').update(payload).digest()

/** Swaps the halves of a message id: the low half comes first on the wire. */
const swapHalves = (id: Buffer) => Buffer.concat([id.subarray(8), id.subarray(0, 8)])

/** The acknowledgement of a stream message. Early and duplicate messages are acknowledged too. */
export const acknowledgement = ({ type, id, sequence }: SessionMessage): Buffer =>
  encodeMessage({
    type: 'acknowledge',
    payload: jsonPayload({
      AcknowledgedMessageType: type,
      AcknowledgedMessageId: id,
      AcknowledgedMessageSequenceNumber: sequence,
      IsSequentialMessage: true,
    }),
  })

export const jsonPayload = (value: object): Buffer => Buffer.from(JSON.stringify(value))
