import { expect, test } from '@jest/globals'
import { policySchema } from '../../../../src/simulated-aws/world/policy.ts'
import { errorCode, startCloud } from '../start-cloud.ts'
import { startSessionCloud } from './session-cloud.ts'

const PORTS = 'AWS-StartPortForwardingSession'
const start = { Target: 'i-0123456789abcdef0', DocumentName: PORTS }

test.each([
  ['an instance that is not there', start, 'TargetNotConnected', 'i-0123456789abcdef0 is not connected.'],
  ['a document that is not there', { ...start, DocumentName: 'Mine' }, 'InvalidDocument', 'does not exist'],
  ['a shell', { Target: start.Target }, 'ValidationException', 'only port sessions'],
  ['a port too high', { ...start, Parameters: { portNumber: ['65536'] } }, 'InvalidParameters', 'portNumber'],
  ['a parameter of another document', { ...start, Parameters: { host: ['a'] } }, 'InvalidParameters', 'host'],
])('%s is rejected', async (_, input, code, message) => {
  const { call } = startCloud()
  await expect(call('ssm', 'StartSession', input)).rejects.toMatchObject({
    code,
    message: expect.stringContaining(message),
  })
})

test('a machine outside EC2 needs no tier, only a connected agent', async () => {
  const { call, world } = startCloud()
  const activation = { id: 'a', iamRole: 'r', name: undefined }
  const registration = { nodeId: 'mi-1', fingerprint: '', publicKey: '', activation, registeredAt: 0 }
  world.registrations.set('mi-1', registration)
  await expect(call('ssm', 'StartSession', { ...start, Target: 'mi-1' })).rejects.toMatchObject({
    code: 'TargetNotConnected',
  })
})

test('an unknown session can’t be resumed, but terminated', async () => {
  const { call } = startCloud()
  expect(await errorCode(call('ssm', 'ResumeSession', { SessionId: 'a-1' }))).toBe('DoesNotExistException')
  expect(await call('ssm', 'TerminateSession', { SessionId: 'a-1' })).toEqual({ SessionId: 'a-1' })
})

const allow = (Action: string, Resource: string, Condition?: object) => ({
  Effect: 'Allow',
  Action,
  Resource,
  ...(Condition && { Condition }),
})
const TAGGED = { StringEquals: { 'aws:ResourceTag/team': 'a' } }
const INSTANCES = allow('ssm:StartSession', 'arn:aws:ec2:*:*:instance/*', TAGGED)
const DOCUMENT = allow('ssm:StartSession', `arn:aws:ssm:*::document/${PORTS}`)

test.each([
  ['instances by tag, and the document', { team: 'a' }, [INSTANCES, DOCUMENT], 'TargetNotConnected'],
  ['an instance with another tag', { team: 'b' }, [INSTANCES, DOCUMENT], 'AccessDeniedException'],
  ['no right to the document', { team: 'a' }, [INSTANCES], 'AccessDeniedException'],
])('permissions to start a session: %s', async (_, tags, statements, code) => {
  const userPolicy = policySchema.parse(JSON.stringify({ Statement: statements }))
  const { call, world } = startCloud({ userPolicy })
  world.tags.set(start.Target, tags)
  expect(await errorCode(call('ssm', 'StartSession', start))).toBe(code)
})

test('a signed websocket needs permission to open the channel, an unsigned one only its token', async () => {
  const Statement = [allow('*', '*'), { ...allow('ssmmessages:OpenDataChannel', '*'), Effect: 'Deny' }]
  const cloud = await startSessionCloud({ userPolicy: policySchema.parse(JSON.stringify({ Statement })) })
  await expect(cloud.openSigned(await cloud.start(6443))).resolves.toBe(403)
  await cloud.join(6443)
})
