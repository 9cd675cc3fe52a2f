import { afterEach, expect, jest, test } from '@jest/globals'
import {
  decodeMessage,
  encodeMessage,
  messageTypes,
} from '../../../../src/platform/nodes/session/agent-message.ts'
import { createChannel } from '../../../../src/platform/nodes/session/channel.ts'

afterEach(() => void jest.useRealTimers())

const events = { onPayload: () => {}, onRoom: () => {}, onClosed: () => {} }

test('messages are sent a millisecond apart, also when they are sent again after a reconnection', () => {
  jest.useFakeTimers({ now: 1_000 })
  const channel = createChannel(events)
  const sent: string[] = []
  const write = (bytes: Buffer) => sent.push(`${decodeMessage(bytes).sequence} at ${Date.now()}`)
  channel.attach(write)
  for (const _ of [0, 1, 2]) channel.send(1, Buffer.alloc(1024))
  expect(channel.hasRoom()).toBe(false)
  jest.advanceTimersByTime(10)
  channel.attach(write)
  jest.advanceTimersByTime(10)
  expect(sent).toEqual(['0 at 1000', '1 at 1001', '2 at 1002', '0 at 1010', '1 at 1011', '2 at 1012'])
})

test('a node that leaves out a message can’t fill the memory with later ones', () => {
  const channel = createChannel(events)
  let acknowledged = 0
  channel.attach(() => acknowledged++)
  const payload = Buffer.alloc(1024 * 1024)
  for (let sequence = 1; sequence <= 120; sequence++)
    channel.receive(encodeMessage({ type: messageTypes.output, sequence, payloadType: 1, payload }))
  expect(acknowledged).toBe(112)
})
