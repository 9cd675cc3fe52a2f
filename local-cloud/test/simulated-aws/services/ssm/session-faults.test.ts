import { expect, test } from '@jest/globals'
import { eventually } from '../start-cloud.ts'
import { startEcho, startSessionCloud } from './session-cloud.ts'

const OPEN = 0

test.each([
  ['close', 1000],
  ['drop', 1006],
])(
  'session-cut:%s ends the connection in the middle of what a client sends; the session stands',
  async (how, code) => {
    const cloud = await startSessionCloud()
    const client = await cloud.join(await startEcho())
    cloud.world.faults.inject({ name: `session-cut:${how}`, count: 1 })
    const cut = client.whenCut()
    client.frame(OPEN, 3)
    expect(await cut).toBe(code)
    await eventually(cloud.sessions, ([session]) => session?.Status === 'Disconnected')
    // The handshake's response alone.
    expect(client.acknowledged()).toEqual([0])
    expect(await cloud.resume(client.session.SessionId)).toMatchObject({ TokenValue: expect.any(String) })
  },
)

test('resume-refused: the session has timed out', async () => {
  const cloud = await startSessionCloud()
  const client = await cloud.join(await startEcho())
  cloud.world.faults.inject({ name: 'resume-refused', count: 1 })
  expect((await cloud.resume(client.session.SessionId)).TokenValue).toBeUndefined()
  expect(await cloud.sessions()).toMatchObject([{ Status: 'Terminated' }])
})

test('session-idle ends an idle session', async () => {
  const cloud = await startSessionCloud()
  const client = await cloud.join(await startEcho())
  cloud.world.faults.inject({ name: 'session-idle', count: 1 })
  await client.end
  expect(await cloud.sessions()).toMatchObject([{ Status: 'Terminated' }])
})

test('lost-acknowledgement: the data arrives, but the client gets no acknowledgement', async () => {
  const cloud = await startSessionCloud()
  const client = await cloud.join(await startEcho())
  cloud.world.faults.inject({ name: 'lost-acknowledgement', count: 1 })
  client.frame(OPEN, 3)
  client.frame(OPEN, 5)
  await eventually(
    async () => client.acknowledged(),
    (numbers) => numbers.includes(2),
  )
  expect(client.acknowledged()).toEqual([0, 2])
})
