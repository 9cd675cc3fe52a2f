import { expect, test } from '@jest/globals'
import peer from 'ssm-session'
import {
  acknowledgement,
  decodeMessage,
  encodeMessage,
} from '../../../src/machines/agent/session/session-message.ts'

const output = { type: 'output_stream_data', sequence: 7, flags: 0, payloadType: 1 }

test('another implementation can read our messages', () => {
  const bytes = encodeMessage({ ...output, payload: Buffer.from('hello') })
  const read = peer.ssm.decode(bytes)
  expect(read).toMatchObject({
    messageType: output.type,
    sequenceNumber: 7,
    payloadType: 1,
    payloadLength: 5,
  })
  expect(Buffer.from(read.payload).toString()).toBe('hello')
  expect(read.messageId).toBe(decodeMessage(bytes).id)
})

test('messages of another implementation can be read, with other padding and digest', () => {
  const ours = decodeMessage(encodeMessage({ ...output, payload: Buffer.alloc(0) }))
  const text = decodeMessage(Buffer.from(peer.ssm.buildInputMessage('ls', 4)))
  expect(text).toMatchObject({
    type: 'input_stream_data',
    sequence: 4,
    payloadType: 1,
    payload: Buffer.from('ls'),
  })
  const theirs = decodeMessage(Buffer.from(peer.ssm.buildAcknowledge(ours.type, ours.sequence, ours.id)))
  const own = decodeMessage(acknowledgement(ours))
  expect(theirs.type).toBe(own.type)
  expect(JSON.parse(theirs.payload.toString())).toEqual(JSON.parse(own.payload.toString()))
})

/** From AWS's own session-manager-plugin. */
const CLOSE_STREAM_3 =
  '00000074696e7075745f73747265616d5f6461746120202020202020202020202020202000000001000001a286fd0230000000000000000300000000000000' +
  '00b953b80a050c064b4e0292d1c11142bef6b4390cf40098972820d8b4f713133a60a63858e8241fb69813720deab359b600000001000000080101000003000000'

test('a recorded message is decoded correctly', () => {
  expect(decodeMessage(Buffer.from(CLOSE_STREAM_3, 'hex'))).toEqual({
    type: 'input_stream_data',
    sequence: 3,
    payloadType: 1,
    id: '4e0292d1-c111-42be-b953-b80a050c064b',
    payload: Buffer.from([1, 1, 0, 0, 3, 0, 0, 0]),
  })
})

test('a message that is too short is an error', () => {
  expect(() => decodeMessage(Buffer.alloc(119))).toThrow('119 bytes')
})
