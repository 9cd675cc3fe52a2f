import { expect, test } from '@jest/globals'
import { listExistingResources } from '../../../../src/simulated-aws/world/existing-resources.ts'
import { eventually } from '../start-cloud.ts'
import { startEcho, startSessionCloud } from './session-cloud.ts'

const OPEN = 0
const DATA = 2
const TERMINATE = 2

test('a session reaches a port of the machine, for several connections at once and in order', async () => {
  const cloud = await startSessionCloud()
  const client = await cloud.join(await startEcho())
  const long = Buffer.alloc(30_000, 'abcdefg')
  client.frame(OPEN, 3)
  client.frame(OPEN, 5)
  client.frame(DATA, 3, long)
  client.frame(DATA, 5, 'hello')
  await eventually(
    async () => client.dataOf(3).length + client.dataOf(5).length,
    (length) => length === long.length + 'hello'.length,
  )
  expect(client.dataOf(3).equals(long)).toBe(true)
  expect(client.dataOf(5).toString()).toBe('hello')
  expect(await cloud.sessions()).toMatchObject([
    { SessionId: client.session.SessionId, Status: 'Connected', Target: cloud.target },
  ])
})

test('the client can end the session with a flag', async () => {
  const cloud = await startSessionCloud()
  const client = await cloud.join(await startEcho())
  client.flag(TERMINATE)
  expect(await client.end).toBe('')
  expect(await cloud.sessions()).toMatchObject([{ Status: 'Terminated', EndDate: expect.any(Date) }])
  expect((await cloud.resume(client.session.SessionId)).TokenValue).toBeUndefined()
})

test('without a listener the connection is closed, and the client gets the reason', async () => {
  const cloud = await startSessionCloud()
  const client = await cloud.join(1)
  client.frame(OPEN, 3)
  const flags = () => client.received.filter(({ payloadType }) => payloadType === 10)
  await eventually(
    async () => flags().length,
    (length) => length > 0,
  )
  expect(flags()[0]?.payload.readUInt32BE(0)).toBe(3)
  expect(await cloud.sessions()).toMatchObject([{ Status: 'Connected' }])
})

test('a token is valid for one client, once', async () => {
  const cloud = await startSessionCloud()
  const client = await cloud.join(await startEcho())
  client.rejoin(client.session)
  expect(await client.whenCut()).toBe(1008)
  client.rejoin(await cloud.resume(client.session.SessionId))
  await client.whenJoined()
  client.frame(OPEN, 3)
  client.frame(DATA, 3, 'again')
  await eventually(
    async () => client.dataOf(3).toString(),
    (text) => text === 'again',
  )
})

test('duplicate and early messages are acknowledged, and processed once in order', async () => {
  const cloud = await startSessionCloud()
  const client = await cloud.join(await startEcho())
  const dataFrame = (text: string) => Buffer.from([1, DATA, text.length, 0, 3, 0, 0, 0, ...Buffer.from(text)])
  client.frame(OPEN, 3)
  // The handshake's response was 0, the frame 1.
  client.sendAs(4, dataFrame('c'))
  client.sendAs(3, dataFrame('b'))
  client.sendAs(3, dataFrame('b'))
  client.sendAs(2, dataFrame('a'))
  await eventually(
    async () => client.dataOf(3),
    ({ length }) => length === 3,
  )
  expect(client.dataOf(3).toString()).toBe('abc')
  expect(client.acknowledged().sort()).toEqual([0, 1, 2, 3, 3, 4])
})

test('TerminateSession ends it for both ends', async () => {
  const cloud = await startSessionCloud()
  const client = await cloud.join(await startEcho())
  await cloud.call('ssm', 'TerminateSession', { SessionId: client.session.SessionId })
  await client.end
  expect(await client.whenCut()).toBe(1005)
  expect(await cloud.sessions()).toMatchObject([{ Status: 'Terminated' }])
})

test('an open session is listed as an existing resource', async () => {
  const cloud = await startSessionCloud()
  const ofSessions = () => listExistingResources(cloud.world).filter(({ kind }) => kind === 'session')
  const { SessionId } = await cloud.start(6443)
  expect(ofSessions()).toMatchObject([{ id: SessionId }])
  await cloud.call('ssm', 'TerminateSession', { SessionId })
  expect(ofSessions()).toEqual([])
})

test('a session stays open when its agent stops responding', async () => {
  const cloud = await startSessionCloud()
  const client = await cloud.join(await startEcho())
  cloud.cutAgentOff()
  await eventually(
    () => cloud.call('ssm', 'GetConnectionStatus', { Target: cloud.target }),
    ({ Status }) => Status === 'notconnected',
  )
  client.frame(OPEN, 3)
  await cloud.world.clock.sleep(1000)
  // Only the handshake's response.
  expect(client.acknowledged()).toEqual([0])
  expect(client.received.map(({ type }) => type)).not.toContain('channel_closed')
  expect(await cloud.sessions()).toMatchObject([{ Status: 'Connected' }])
  await expect(cloud.start(6443)).rejects.toMatchObject({ name: 'TargetNotConnected' })
})
