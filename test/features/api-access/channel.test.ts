import { expect, test } from '@jest/globals'
import {
  closedMessage,
  greeting,
  withShortHeader,
} from '../../../local-cloud/src/simulated-aws/services/ssm/sessions/control-messages.ts'
import { decodeMessage, encodeMessage, messageTypes } from '../../../src/features/api-access/agent-message.ts'
import { createChannel } from '../../../src/features/api-access/channel.ts'
import { skipWaits } from '../../simulator/skip-waits.ts'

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

const output = () =>
  encodeMessage({ type: messageTypes.output, payloadType: 1, payload: Buffer.from('hello') })

test.each([
  ['start_publication with a little-endian length', [greeting(), output()]],
  ['a truncated message that is sent again', [output().subarray(0, -1), Buffer.from('{}'), output()]],
  ['a wrong length', [output().fill(9, 116, 120)]],
  ['neither a length nor a digest', [output().fill(0, 80, 112).fill(0, 116, 120)]],
  [
    'an acknowledgement that is no JSON',
    [encodeMessage({ type: 'acknowledge', payload: Buffer.from('?') }), output()],
  ],
])('as with AWS’s plugin, a session survives %s', (_, messages) => {
  const received = []
  const channel = createChannel({ ...events, onPayload: (_type, payload) => received.push(String(payload)) })
  for (const bytes of messages) channel.receive(bytes)
  expect(received).toEqual(['hello'])
})

test('the reason for the end of a session is read after the service’s short header', () => {
  const reasons = []
  const channel = createChannel({ ...events, onClosed: (reason) => reasons.push(reason) })
  channel.receive(withShortHeader(closedMessage({ id: 'a', target: 'i-1' }, 'idle')))
  channel.receive(encodeMessage({ type: messageTypes.closed, payload: Buffer.alloc(0) }))
  expect(reasons).toEqual(['idle', ''])
})
