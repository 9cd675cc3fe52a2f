import { randomUUID } from 'node:crypto'
import { expect, test } from '@jest/globals'
import type { ServiceName } from '../../../src/simulated-aws/wire/service.ts'
import { errorCode, startCloud } from './start-cloud.ts'

/** A machine whose agent is played by the test. It has credentials and has not polled yet. */
async function withAgent() {
  const cloud = startCloud()
  // The machine gets its credentials, and the test makes all other calls.
  cloud.machines.connect({ ssm: { UpdateInstanceInformation: () => Promise.reject(new Error('silent')) } })
  await cloud.createProfile('node')
  const id = await cloud.launchOne({ IamInstanceProfile: { Name: 'node' } })
  const [credentials] = [...cloud.world.credentials.values()]
  // biome-ignore lint/suspicious/noExplicitAny: a test reads what it expects
  const callAs = (service: ServiceName, operation: string, input: object): Promise<any> =>
    Promise.resolve(
      cloud.handlers[service]?.[operation]?.(input, {
        service,
        operation,
        region: cloud.world.region,
        accessKeyId: credentials?.accessKeyId,
        sourceAddress: undefined,
        requestId: randomUUID(),
      }),
    )
  const report = { InstanceId: id, AgentStatus: 'Active', ComputerName: 'n', IPAddress: '172.31.0.4' }
  const poll = async () =>
    (await callAs('ec2messages', 'GetMessages', { Destination: id, MessagesRequestId: randomUUID() }))
      .Messages
  const reply = (MessageId: string, status: string, code = 0) => {
    const step = { status, code, standardOutput: 'partial', standardError: '', output: '' }
    const Payload = JSON.stringify({ documentStatus: status, runtimeStatus: { 'aws:runShellScript': step } })
    return callAs('ec2messages', 'SendReply', { MessageId, ReplyId: randomUUID(), Payload })
  }
  const send = async (more: object = {}): Promise<string> => {
    const input = {
      DocumentName: 'AWS-RunShellScript',
      InstanceIds: [id],
      Parameters: { commands: ['sleep 9'] },
    }
    return (await cloud.call('ssm', 'SendCommand', { ...input, ...more })).Command.CommandId
  }
  const details = async (CommandId: string) =>
    (await cloud.call('ssm', 'ListCommands', { CommandId })).Commands[0].StatusDetails
  return { ...cloud, id, callAs, report, poll, reply, send, details }
}

test('only the full report registers a node', async () => {
  const agent = await withAgent()
  await agent.callAs('ssm', 'UpdateInstanceInformation', { InstanceId: agent.id, AgentStatus: 'Active' })
  expect(await errorCode(agent.send())).toBe('InvalidInstanceId')
  await agent.callAs('ssm', 'UpdateInstanceInformation', agent.report)
  const { InstanceInformationList: list } = await agent.call('ssm', 'DescribeInstanceInformation')
  expect(list).toMatchObject([{ InstanceId: agent.id, PingStatus: 'Online', ComputerName: 'n' }])
})

test('a poll returns as soon as there is a message', async () => {
  const agent = await withAgent()
  await agent.callAs('ssm', 'UpdateInstanceInformation', agent.report)
  const polling = agent.poll()
  const commandId = await agent.send()
  const emptyAfterASecond = agent.world.clock.sleep(1000).then(() => [])
  const [message] = await Promise.race([polling, emptyAfterASecond])
  expect(message).toMatchObject({
    MessageId: `aws.ssm.${commandId}.${agent.id}`,
    Topic: 'aws.ssm.sendCommand',
  })
  expect(JSON.parse(message.Payload)).toMatchObject({
    CommandId: commandId,
    Parameters: { commands: ['sleep 9'] },
    DocumentContent: { schemaVersion: '1.2' },
  })
})

test('an unacknowledged message is delivered again', async () => {
  const agent = await withAgent()
  await agent.callAs('ssm', 'UpdateInstanceInformation', agent.report)
  await agent.send()
  const [first] = await agent.poll()
  const [again] = await agent.poll()
  expect(again.MessageId).toBe(first.MessageId)
  await agent.callAs('ec2messages', 'AcknowledgeMessage', { MessageId: first.MessageId })
  const next = agent.poll()
  const second = await agent.send()
  expect((await next)[0].MessageId).toContain(second)
})

test('a late InProgress does not change a finished command', async () => {
  const agent = await withAgent()
  await agent.callAs('ssm', 'UpdateInstanceInformation', agent.report)
  const commandId = await agent.send()
  const [{ MessageId: message }] = await agent.poll()
  await agent.reply(message, 'InProgress')
  expect(await agent.details(commandId)).toBe('InProgress')
  await agent.reply(message, 'Failed', 3)
  await agent.reply(message, 'InProgress')
  expect(await agent.details(commandId)).toBe('Failed')
})

test('cancelling a running command informs the agent, whose reply ends it', async () => {
  const agent = await withAgent()
  await agent.callAs('ssm', 'UpdateInstanceInformation', agent.report)
  const commandId = await agent.send()
  const [{ MessageId: message }] = await agent.poll()
  await agent.callAs('ec2messages', 'AcknowledgeMessage', { MessageId: message })
  await agent.call('ssm', 'CancelCommand', { CommandId: commandId })
  expect(await agent.details(commandId)).toBe('Cancelling')
  const [cancel] = await agent.poll()
  expect(cancel.Topic).toBe('aws.ssm.cancelCommand')
  expect(JSON.parse(cancel.Payload)).toEqual({ CancelMessageId: message })
  await agent.reply(cancel.MessageId, 'InProgress')
  await agent.reply(message, 'Cancelled', 137)
  expect(await agent.details(commandId)).toBe('Cancelled')
})

test('an undelivered command is cancelled at once and never delivered', async () => {
  const agent = await withAgent()
  await agent.callAs('ssm', 'UpdateInstanceInformation', agent.report)
  const first = await agent.send()
  await agent.call('ssm', 'CancelCommand', { CommandId: first })
  expect(await agent.details(first)).toBe('Cancelled')
  const second = await agent.send()
  expect((await agent.poll()).map(({ MessageId }: { MessageId: string }) => MessageId)).toEqual([
    `aws.ssm.${second}.${agent.id}`,
  ])
})

test.each([
  ['a reply that is not JSON', 'SendReply', { ReplyId: 'r', Payload: 'oops' }],
  ['a reply without a status', 'SendReply', { ReplyId: 'r', Payload: '{}' }],
])('%s is rejected', async (_, operation, input) => {
  const agent = await withAgent()
  const MessageId = `aws.ssm.${randomUUID()}.${agent.id}`
  expect(await errorCode(agent.callAs('ec2messages', operation, { MessageId, ...input }))).toBe(
    'ValidationException',
  )
})

test('only a machine’s own credentials can act as its agent', async () => {
  const agent = await withAgent()
  expect(await errorCode(agent.call('ssm', 'UpdateInstanceInformation', agent.report))).toBe(
    'UnrecognizedClientException',
  )
  const other = { ...agent.report, InstanceId: 'i-0123456789abcdef0' }
  expect(await errorCode(agent.callAs('ssm', 'UpdateInstanceInformation', other))).toBe(
    'AccessDeniedException',
  )
})

test('a node can only read the parameters that its role allows', async () => {
  const agent = await withAgent()
  const PolicyDocument = JSON.stringify({
    Statement: [
      { Effect: 'Allow', Action: 'ssm:GetParameter', Resource: 'arn:aws:ssm:*:*:parameter/mine/*' },
    ],
  })
  await agent.call('iam', 'PutRolePolicy', { RoleName: 'node', PolicyName: 'node', PolicyDocument })
  for (const Name of ['/mine/token', '/theirs/token'])
    await agent.call('ssm', 'PutParameter', { Name, Value: 'v', Type: 'String' })
  const read = (Name: string) => errorCode(agent.callAs('ssm', 'GetParameter', { Name }))
  expect(await read('/mine/token')).toBe('nothing: it succeeded')
  expect(await read('/theirs/token')).toBe('AccessDeniedException')
  expect(await errorCode(agent.callAs('ec2', 'DescribeInstances', {}))).toBe('UnauthorizedOperation')
  expect(await agent.callAs('sts', 'GetCallerIdentity', {})).toMatchObject({
    Arn: `arn:aws:sts::123456789012:assumed-role/node/${agent.id}`,
  })
})
