import { afterAll, beforeAll, describe, expect, test } from '@jest/globals'
import { INSTANCE, startTestAgent, type TestAgent } from './test-agent.ts'

// Requests of the real agent (3.3.0.0) in order. What it reads from the metadata service is tested in
// local-cloud/test/machines/agent/instance-identity.test.ts, how a hybrid node registers in local-cloud/test/simulated-aws/services/hybrid-nodes.test.ts.
let hypervisor: TestAgent
beforeAll(async () => {
  hypervisor = await startTestAgent()
})
afterAll(() => hypervisor.close())

const FULL = {
  InstanceId: INSTANCE,
  AgentName: 'amazon-ssm-agent',
  AgentVersion: '3.3.0.0',
  AgentStatus: 'Active',
  ComputerName: 'ip-172-31-1-10',
  IPAddress: '172.31.1.10',
  SSMConnectionChannel: 'ec2messages',
  PlatformName: expect.any(String),
  PlatformVersion: expect.any(String),
  PlatformType: 'Linux',
  AvailabilityZone: 'eu-west-1a',
  AvailabilityZoneId: 'euw1-az1',
}

test('first boot: it registers with a key of its own, then reports in short, in full, looks for associations, polls', () => {
  const [register, short, full, associations, poll] = hypervisor.service.seen
  expect(register).toMatchObject({
    operation: 'RegisterManagedInstance',
    input: {
      Fingerprint: INSTANCE,
      PublicKey: expect.stringMatching(/^[\w+/=]{100,}$/),
      PublicKeyType: 'Rsa',
    },
  })
  expect(short?.operation).toBe('UpdateInstanceInformation')
  expect(short?.input).toEqual({
    AgentName: 'amazon-ssm-agent',
    AgentVersion: '3.3.0.0',
    InstanceId: INSTANCE,
    PlatformType: 'Linux',
  })
  expect(full).toMatchObject({ operation: 'UpdateInstanceInformation', input: FULL })
  expect(associations).toMatchObject({
    operation: 'ListInstanceAssociations',
    input: { InstanceId: INSTANCE, MaxResults: 20 },
  })
  expect(poll).toMatchObject({
    operation: 'GetMessages',
    input: {
      Destination: INSTANCE,
      MessagesRequestId: expect.stringMatching(/^[0-9a-f-]{36}$/),
      VisibilityTimeoutInSeconds: 10,
    },
  })
})

test('it uses AWS JSON 1.1, registers with its instance identity, and makes all other calls with its role', () => {
  for (const { operation, headers } of hypervisor.service.seen) {
    const key = operation === 'RegisterManagedInstance' ? 'ASIALOCALIDENTITY000' : 'ASIALOCALCLOUD000000'
    expect(headers['content-type']).toBe('application/x-amz-json-1.1')
    expect(headers.authorization).toMatch(
      new RegExp(`^AWS4-HMAC-SHA256 Credential=${key}/\\d{8}/eu-west-1/(ssm|ec2messages)/aws4_request`),
    )
  }
})

test('it listens for sessions on a separate channel, and works without it', async () => {
  await hypervisor.service.until(() => hypervisor.service.channels.length > 0)
  const [{ path, headers } = { path: '', headers: {} }] = hypervisor.service.channels
  expect(path).toBe(`/v1/control-channel/${INSTANCE}`)
  expect(headers.authorization).toMatch(/Credential=ASIALOCALCLOUD000000\/\d{8}\/eu-west-1\/ssmmessages\//)
})

test('a command: InProgress, acknowledge, final', async () => {
  const messageId = hypervisor.send('true')
  await hypervisor.service.final(messageId)
  expect(hypervisor.service.about(messageId).map(({ operation }) => operation)).toEqual([
    ...['SendReply', 'AcknowledgeMessage', 'SendReply'],
  ])
  expect(hypervisor.service.repliesTo(messageId).map(({ documentStatus }) => documentStatus)).toEqual([
    ...['InProgress', 'Success'],
  ])
})

test('a reply: additionalInfo, documentStatus, documentTraceOutput, and a step with its times', async () => {
  const reply = await hypervisor.service.final(hypervisor.send('echo a'))
  expect(reply).toEqual({
    additionalInfo: expect.anything(),
    documentStatus: 'Success',
    documentTraceOutput: '',
    runtimeStatus: expect.anything(),
  })
  expect(reply.runtimeStatus).toEqual({
    'aws:runShellScript': {
      status: 'Success',
      code: 0,
      output: 'a\n',
      standardOutput: 'a\n',
      standardError: '',
      startDateTime: expect.stringMatching(/^\d{4}-\d\d-\d\dT/),
      endDateTime: expect.stringMatching(/^\d{4}-\d\d-\d\dT/),
    },
  })
})

test('with several steps each is reported when it ends, and the final list is empty', async () => {
  const step = (name: string) => ({
    action: 'aws:runShellScript',
    name,
    inputs: { runCommand: ['true'] },
  })
  const messageId = hypervisor.service.sendCommand({
    instanceId: INSTANCE,
    content: { schemaVersion: '2.2', mainSteps: [step('one'), step('two')] },
  })
  await hypervisor.service.final(messageId)
  const output = hypervisor.service
    .repliesTo(messageId)
    .map(({ documentStatus, runtimeStatus }) => [documentStatus, Object.keys(runtimeStatus).join()])
  expect(output).toEqual([
    ['InProgress', ''],
    ['InProgress', 'one'],
    ['InProgress', 'two'],
    ['Success', ''],
  ])
})

test('GetParameters, when a command holds {{ssm:x}}', async () => {
  hypervisor.service.answers['GetParameters'] = {
    Parameters: [{ Name: '/greeting', Type: 'String', Value: 'good "day"' }],
  }
  const step = await hypervisor.run("echo '{{ ssm:/greeting }}'")
  expect(step.standardOutput).toBe('good "day"\n')
  expect(hypervisor.service.seen.find(({ operation }) => operation === 'GetParameters')?.input).toMatchObject(
    {
      Names: ['/greeting'],
    },
  )
})

test('a later start: the short report and the full one, and no second registration', async () => {
  const before = hypervisor.service.seen.length
  await hypervisor.inside('systemctl restart amazon-ssm-agent')
  // A poll may be the previous agent's last one.
  await hypervisor.service.until(() =>
    hypervisor.service.seen.slice(before).some(({ operation }) => operation === 'ListInstanceAssociations'),
  )
  const reports = hypervisor.service.seen.slice(before).filter(({ operation }) => operation !== 'GetMessages')
  const operations = reports.map(({ operation }) => operation)
  expect(operations).not.toContain('RegisterManagedInstance')
  // The previous agent may have sent a health ping before them.
  expect(operations.slice(-3)).toEqual([
    ...['UpdateInstanceInformation', 'UpdateInstanceInformation', 'ListInstanceAssociations'],
  ])
  expect(reports.at(-2)?.input).toMatchObject(FULL)
})

describe('hybrid', () => {
  // Its requests have other credentials than the other tests expect.
  let hybrid: TestAgent
  beforeAll(async () => {
    hybrid = await startTestAgent()
  })
  afterAll(() => hybrid.close())

  test('-register with an activation, then the role token, then all as mi-…; -clear ends it', async () => {
    const { service, inside } = hybrid
    const nodeId = 'mi-0123456789abcdef0'
    service.answers['RegisterManagedInstance'] = { InstanceId: nodeId }
    service.answers['RequestManagedInstanceRoleToken'] = {
      AccessKeyId: 'ASIAHYBRID',
      SecretAccessKey: 's',
      SessionToken: 't',
      UpdateKeyPair: false,
      TokenExpirationDate: Date.now() / 1000 + 3600,
    }
    const configuration = '/etc/amazon/ssm/amazon-ssm-agent.json'
    await inside(`sed -i 's/"EC2"/"OnPrem", "EC2"/' ${configuration}`)
    expect(await inside('amazon-ssm-agent -register -code abc 2>&1; echo $?')).toMatch(
      /activation id[^\n]*\n1$/,
    )
    const before = service.seen.length
    const registered = await inside(
      'amazon-ssm-agent -register -code aaaaaaaaaaaaaaaaaaaa -id 1 -region eu-west-1',
    )
    expect(registered).toBe(
      `Successfully registered the instance with AWS SSM using Managed instance-id: ${nodeId}`,
    )
    // The instance's own agent continues to poll.
    const registration = service.seen
      .slice(before)
      .find(({ operation }) => operation === 'RegisterManagedInstance')
    expect(registration).toMatchObject({
      input: { ActivationCode: 'a'.repeat(20), ActivationId: '1', PublicKeyType: 'Rsa' },
    })
    expect(registration?.headers.authorization).toBeUndefined()
    const polledAs = (id: string) =>
      service.until(() =>
        service.seen
          .slice(before)
          .some(({ operation, input }) => operation === 'GetMessages' && input['Destination'] === id),
      )
    expect(await inside('amazon-ssm-agent -register -code a -id 1 -region r 2>&1; echo $?')).toMatch(
      /already registered[^\n]*\n1$/,
    )
    await inside('systemctl restart amazon-ssm-agent')
    await polledAs(nodeId)
    const [token, report] = service.seen
      .slice(before)
      .filter(
        ({ operation, input }) =>
          /RoleToken|UpdateInstance/.test(operation) && input['InstanceId'] !== INSTANCE,
      )
    expect(token?.headers.authorization).toContain(`Credential=${nodeId}/`)
    expect(report).toMatchObject({ input: { InstanceId: nodeId } })
    expect(report?.headers.authorization).toContain('Credential=ASIAHYBRID/')
    const commandId = service.sendCommand({
      instanceId: nodeId,
      parameters: { commands: ['echo $AWS_SSM_INSTANCE_ID'] },
    })
    expect((await service.final(commandId)).runtimeStatus).toMatchObject({
      'aws:runShellScript': { standardOutput: `${nodeId}\n` },
    })
    await inside('amazon-ssm-agent -register -clear; systemctl restart amazon-ssm-agent')
    await polledAs(INSTANCE)
  })
})
