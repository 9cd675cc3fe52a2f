import { expect, test } from '@jest/globals'
import {
  decodeMessage,
  encodeMessage,
  messageTypes,
} from '../../../../src/platform/nodes/session/agent-message.ts'
import { createChannel } from '../../../../src/platform/nodes/session/channel.ts'
import { skipWaits } from '../../../simulator/skip-waits.ts'

const events = { onPayload: () => {}, onRoom: () => {}, onClosed: () => {} }

test('messages are sent a millisecond apart, also when they are sent again after a reconnection', async () => {
  const time = skipWaits()
  const start = time.now()
  const channel = createChannel(events)
  const sent: string[] = []
  const write = (bytes: Buffer) => sent.push(`${decodeMessage(bytes).sequence} at ${time.now() - start}`)
  channel.attach(write)
  for (const _ of [0, 1, 2]) channel.send(1, Buffer.alloc(1024))
  expect(channel.hasRoom()).toBe(false)
  await time.pass(10)
  channel.attach(write)
  await time.pass(10)
  expect(sent).toEqual(['0 at 0', '1 at 1', '2 at 2', '0 at 10', '1 at 11', '2 at 12'])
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
