import { expect, test } from '@jest/globals'
import { ssm } from 'ssm-session'
import { decodeMessage, encodeMessage } from '../../../src/features/api-access/agent-message.ts'
import { answerHandshake } from '../../../src/features/api-access/handshake.ts'
import { encodeFrame } from '../../../src/features/api-access/streams.ts'
import { recorded } from './recorded-messages.ts'

const bytesOf = (name: keyof typeof recorded) => Buffer.from(recorded[name], 'hex')

test('reads messages of the agent', () => {
  const request = decodeMessage(bytesOf('handshakeRequest'))
  expect(request).toMatchObject({ type: 'output_stream_data', sequence: 0, flags: 1, payloadType: 5 })
  expect(JSON.parse(String(request.payload))).toMatchObject({ AgentVersion: '3.3.3572.0' })
  expect(decodeMessage(bytesOf('handshakeComplete'))).toMatchObject({ sequence: 1, payloadType: 7 })
})

test('an acknowledgement has the id of its message', () => {
  const { id } = decodeMessage(bytesOf('handshakeRequest'))
  const { type, flags, payload } = decodeMessage(bytesOf('acknowledgement'))
  expect({ type, flags }).toEqual({ type: 'acknowledge', flags: 3 })
  expect(JSON.parse(String(payload))).toMatchObject({ AcknowledgedMessageId: id })
})

/** Without the time and the id, which always differ. */
const lasting = (bytes: Buffer) => [bytes.subarray(0, 40), bytes.subarray(48, 64), bytes.subarray(80)]

test.each([
  'acknowledgement',
  'handshakeResponse',
  'openStream',
  'hello',
  'closeStream',
  'endSession',
] as const)('writes the %s byte for byte as AWS’s plugin does', (name) => {
  const message = decodeMessage(bytesOf(name))
  expect(lasting(encodeMessage(message))).toEqual(lasting(bytesOf(name)))
})

test('frames are the same as those of AWS’s plugin', () => {
  expect(encodeFrame(0, 3)).toEqual(decodeMessage(bytesOf('openStream')).payload)
  expect(encodeFrame(2, 3, Buffer.from('hello'))).toEqual(decodeMessage(bytesOf('hello')).payload)
  expect(encodeFrame(1, 3)).toEqual(decodeMessage(bytesOf('closeStream')).payload)
})

test('another implementation can read our messages', () => {
  const bytes = encodeMessage({
    type: 'input_stream_data',
    sequence: 258,
    payloadType: 1,
    payload: Buffer.from('hello'),
  })
  const read = ssm.decode(bytes)
  expect(read).toMatchObject({
    headerLength: 116,
    messageType: 'input_stream_data',
    schemaVersion: 1,
    sequenceNumber: 258,
    payloadType: 1,
    payloadLength: 5,
    messageId: decodeMessage(bytes).id,
  })
  expect(Buffer.from(read.payload).toString()).toBe('hello')
})

test('a changed payload and a truncated message are rejected', () => {
  const changed = bytesOf('hello')
  changed[changed.length - 1] = 0x70
  for (const bytes of [changed, bytesOf('hello').subarray(0, -1), Buffer.from('hello')])
    expect(decodeMessage(bytes)).toBeUndefined()
})

const request = (AgentVersion: string, ...types: string[]) =>
  Buffer.from(
    JSON.stringify({ AgentVersion, RequestedClientActions: types.map((ActionType) => ({ ActionType })) }),
  )

test('the handshake response is that of the plugin, with unsupported actions', () => {
  const { payload } = decodeMessage(bytesOf('handshakeRequest'))
  const theirs = JSON.parse(String(decodeMessage(bytesOf('handshakeResponse')).payload)) as object
  expect(JSON.parse(String(answerHandshake(payload)))).toEqual({ ...theirs, ClientVersion: '1.2.764.0' })
  const answer = String(answerHandshake(request('3.3.0.0', 'KMSEncryption')))
  expect(JSON.parse(answer)).toMatchObject({ ProcessedClientActions: [{ ActionStatus: 3 }] })
})

test('an agent that only supports one connection is rejected', () => {
  for (const version of ['3.0.196.0', '2.3.672.0', '3.0.99.9'])
    expect(() => answerHandshake(request(version))).toThrow(
      expect.objectContaining({ code: 'ssm-agent-too-old', message: expect.stringContaining(version) }),
    )
  for (const version of ['3.0.197.0', '3.1.0.0', '4.0.0.0'])
    expect(() => answerHandshake(request(version))).not.toThrow()
})
