import { hash, randomUUID } from 'node:crypto'
import { systemClock } from '../../runtime/clock.ts'

/**
 * A message of Session Manager's data channel. AWS does not document the format; this is from its open-source agent and plugin
 * (aws/amazon-ssm-agent, aws/session-manager-plugin). All numbers are big-endian.
 */
export interface AgentMessage {
  readonly type: string
  /** Starts at 0 in each direction, and counts all payload types. */
  readonly sequence: number
  readonly flags: number
  /** A UUID with dashes. */
  readonly id: string
  readonly payloadType: number
  readonly payload: Buffer
}

export const messageTypes = {
  input: 'input_stream_data',
  output: 'output_stream_data',
  acknowledge: 'acknowledge',
  closed: 'channel_closed',
} as const

export const payloadTypes = {
  data: 1,
  handshakeRequest: 5,
  handshakeResponse: 6,
  handshakeComplete: 7,
  flag: 10,
} as const

const HEADER = 120
const SCHEMA_VERSION = 1
const at = {
  type: 4,
  version: 36,
  time: 40,
  sequence: 48,
  flags: 56,
  id: 64,
  digest: 80,
  payloadType: 112,
  length: 116,
} as const

// Messages from the service itself have no digest.
const WITHOUT_DIGEST = new Set(['start_publication', 'pause_publication'])

// Each message is hashed twice, and `hash` takes half the time of `createHash`.
const digestOf = (payload: Buffer): Buffer => hash('sha256', payload, 'buffer')

export function encodeMessage({
  type,
  sequence = 0,
  flags = 0,
  payloadType = 0,
  payload,
}: Pick<AgentMessage, 'type' | 'payload'> & Partial<AgentMessage>): Buffer {
  const bytes = Buffer.allocUnsafe(HEADER + payload.length)
  // Length of the header, without this field.
  bytes.writeUInt32BE(HEADER - 4, 0)
  bytes.write(type.padEnd(at.version - at.type), at.type, 'latin1')
  bytes.writeUInt32BE(SCHEMA_VERSION, at.version)
  bytes.writeBigUInt64BE(BigInt(systemClock.now()), at.time)
  bytes.writeBigInt64BE(BigInt(sequence), at.sequence)
  bytes.writeBigUInt64BE(BigInt(flags), at.flags)
  // The halves of the UUID are swapped.
  const id = randomUUID().replaceAll('-', '')
  bytes.write(id.slice(16) + id.slice(0, 16), at.id, 'hex')
  digestOf(payload).copy(bytes, at.digest)
  bytes.writeUInt32BE(payloadType, at.payloadType)
  bytes.writeUInt32BE(payload.length, at.length)
  payload.copy(bytes, HEADER)
  return bytes
}

/**
 * Undefined if the bytes are too few, or the payload does not match its digest. Like AWS's plugin (message/messageparser.go), this never compares the
 * payload's length: the service writes it little-endian in `start_publication`, and leaves it out of `channel_closed`.
 */
export function decodeMessage(bytes: Buffer): AgentMessage | undefined {
  if (bytes.length < at.length) return undefined
  const payload = bytes.subarray(bytes.readUInt32BE(0) + 4)
  const type = bytes.toString('latin1', at.type, at.version).replaceAll(/[\0 ]/g, '')
  // The agent omits the length in some messages without a payload.
  const hasDigest = bytes.length >= HEADER && bytes.readUInt32BE(at.length) > 0 && !WITHOUT_DIGEST.has(type)
  if (hasDigest && !digestOf(payload).equals(bytes.subarray(at.digest, at.payloadType))) return undefined
  const id = bytes.toString('hex', at.id + 8, at.digest) + bytes.toString('hex', at.id, at.id + 8)
  return {
    type,
    sequence: Number(bytes.readBigInt64BE(at.sequence)),
    flags: Number(bytes.readBigUInt64BE(at.flags)),
    id: id.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'),
    payloadType: bytes.readUInt32BE(at.payloadType),
    payload,
  }
}
