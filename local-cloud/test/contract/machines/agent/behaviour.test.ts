import { afterAll, beforeAll, describe, expect, test } from '@jest/globals'
import { INSTANCE, startTestAgent, type TestAgent } from './test-agent.ts'

// Observed behaviour of the real agent (3.3.0.0), one test per observation.
const SPEED = 100
let hypervisor: TestAgent
beforeAll(async () => {
  hypervisor = await startTestAgent(SPEED)
})
afterAll(() => hypervisor.close())

const STATES = `/var/lib/amazon/ssm/${INSTANCE}/document/state/current`

/** Waits until a command's script has written a line to /root/NAME, and the agent has noted its process. */
const begun = (name: string) => hypervisor.until(`[ -s /root/${name} ] && grep -q '"running"' ${STATES}/*`)

/** The agent's requests of one operation, from this position among all its requests. */
const requestsSince = (position: number, name: string) =>
  hypervisor.service.seen.slice(position).filter(({ operation }) => operation === name)

/** Makes a script wait until the test creates /root/NAME, so that it is still running when the test checks, even on a slow machine. */
const lastsUntil = (name: string) => `until [ -e /root/${name} ]; do sleep 0.1; done`

const bytes = (count: number, letter = 'x') => `head -c ${count} /dev/zero | tr '\\0' ${letter}`

test('stdout of 24,000 bytes or more: 23,980 and a suffix, a character may be split; the file stays whole', async () => {
  expect((await hypervisor.run(bytes(23_999))).standardOutput).toBe('x'.repeat(23_999))
  const messageId = hypervisor.send(bytes(24_000))
  expect((await hypervisor.stepOf(messageId)).standardOutput).toBe(
    `${'x'.repeat(23_980)}--output truncated--`,
  )
  const commandId = messageId.split('.')[2]
  const file = `/var/lib/amazon/ssm/${INSTANCE}/document/orchestration/${commandId}/awsrunShellScript/0.awsrunShellScript/stdout`
  expect(await hypervisor.inside(`stat -c %s ${file}`)).toBe('24000')
  const { standardOutput } = await hypervisor.run("printf 'a'; yes é | tr -d '\\n' | head -c 30000")
  expect(standardOutput).toBe(`a${'é'.repeat(11_989)}\uFFFD--output truncated--`)
})

test('stderr of 24,000 bytes or more is cut by the agent in the same way', async () => {
  const { standardError } = await hypervisor.run(`${bytes(30_000, 'e')} >&2`)
  expect(standardError).toBe(`${'e'.repeat(23_980)}--output truncated--`)
})

test('the output field holds 2,500 bytes of both streams', async () => {
  const { output } = await hypervisor.run(`${bytes(5_000, 'o')}; ${bytes(5_000, 'e')} >&2`)
  expect(output).toMatch(/^o+\n---Output truncated---\n-{10}ERROR-{7}\ne+\n---Error truncated----$/)
  expect(Buffer.byteLength(output)).toBeLessThanOrEqual(2_500)
})

test.each([0, 1, 3, 255])('exit %i', async (code) => {
  const status = code === 0 ? 'Success' : 'Failed'
  expect(await hypervisor.run(`echo why >&2; exit ${code}`)).toMatchObject({
    status,
    code,
    document: status,
    standardError: code === 0 ? 'why\n' : `why\nfailed to run commands: exit status ${code}`,
  })
})

test.each([
  ['exit 137', 'TimedOut', 137, /^why\n$/],
  // The parent shell may print how the script ended.
  ['kill -9 $$', 'TimedOut', 137, /^why\n(Killed\n)?$/],
  ['kill -15 $$', 'Failed', 143, /^why\n(Terminated\n)?failed to run commands: exit status 143$/],
])('a script that ends by %s is %s', async (end, status, code, standardError) => {
  expect(await hypervisor.run(`echo why >&2; ${end}`)).toMatchObject({
    status,
    code,
    document: status,
    standardError: expect.stringMatching(standardError),
  })
})

// The shortest timeout is five real seconds, so both commands run at once.
describe('executionTimeout exceeded', () => {
  let inForeground: string
  let inBackground: string
  beforeAll(() => {
    const script = `setsid sleep 777 >/dev/null 2>&1 &
sleep 778 >/dev/null 2>&1 &
echo partial; echo e >&2; sleep 779`
    inForeground = hypervisor.send(script, { executionTimeout: '5' })
    inBackground = hypervisor.send('sleep 600 & echo now', { executionTimeout: '5' })
  })

  test('the group is killed, stdout kept, stderr empty; a child in its own session survives', async () => {
    expect(await hypervisor.stepOf(inForeground)).toMatchObject({
      status: 'TimedOut',
      document: 'TimedOut',
      code: 137,
      standardOutput: 'partial\n',
      standardError: '',
    })
    await hypervisor.until('[ "$(ps -eo args | grep "^sleep 77")" = "sleep 777" ]')
  })

  test('a background process that holds stdout is killed too', async () => {
    expect(await hypervisor.stepOf(inBackground)).toMatchObject({
      status: 'TimedOut',
      standardOutput: 'now\n',
    })
  })
})

// Taken literally, both would end the script at once.
test.each(['0', 'abc'])('executionTimeout %s is ignored', async (executionTimeout) => {
  expect(await hypervisor.run('sleep 0.1; echo fine', { executionTimeout })).toMatchObject({
    status: 'Success',
    standardOutput: 'fine\n',
  })
})

test('a background process keeps the command running as long as it holds stdout', async () => {
  const messageId = hypervisor.send(`(${lastsUntil('let-go')}; echo later) & echo now; echo $$ >/root/holder`)
  await hypervisor.until('[ -s /root/holder ] && ! kill -0 $(cat /root/holder)')
  await hypervisor.run('touch /root/let-go')
  expect((await hypervisor.stepOf(messageId)).standardOutput).toBe('now\nlater\n')
})

test('a background process without stdout outlives its command', async () => {
  const { standardOutput: pid } = await hypervisor.run('setsid sleep 300 >/dev/null 2>&1 & printf $!')
  expect(await hypervisor.inside(`kill ${pid} && echo outlived`)).toBe('outlived')
})

test.each([
  // biome-ignore lint/suspicious/noTemplateCurlyInString: the shell expands it
  ['no #! means dash', 'echo ${BASH_VERSION:-none}', 0, 'none\n'],
  ['a #! is honoured', '#!/bin/bash\n[[ -n $BASH_VERSION ]] && echo bash', 0, 'bash\n'],
  ['a #! to nowhere', '#!/no/such/shell\necho never', 127, ''],
  ['stdin is /dev/null', 'cat; readlink /proc/self/fd/0', 0, '/dev/null\n'],
])('shell: %s', async (_, script, code, standardOutput) => {
  expect(await hypervisor.run(script)).toMatchObject({ code, standardOutput })
})

test('environment: root, no HOME, no SHELL, the directory and PATH of the agent, umask 0022, five variables of SSM', async () => {
  const script = [
    'id -un; umask; pwd',
    // biome-ignore lint/suspicious/noTemplateCurlyInString: the shell expands it
    'echo "${HOME-unset} ${SHELL-unset}"',
    'echo $PATH',
    'echo $AWS_SSM_INSTANCE_ID $AWS_SSM_REGION_NAME $SSM_COMMAND_ID',
    // biome-ignore lint/suspicious/noTemplateCurlyInString: the shell expands it
    'echo ${AWS_SSM_PLATFORM_NAME:+name} ${AWS_SSM_PLATFORM_VERSION:+version}',
  ].join('\n')
  const messageId = hypervisor.send(script)
  expect((await hypervisor.stepOf(messageId)).standardOutput.split('\n')).toEqual([
    ...['root', '0022', '/usr/bin', 'unset unset'],
    '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
    `${INSTANCE} eu-west-1 ${messageId.split('.')[2]}`,
    expect.stringMatching(/^name( version)?$/),
    '',
  ])
})

test('a missing working directory fails the command', async () => {
  expect(await hypervisor.run('pwd', { workingDirectory: '/nowhere' })).toMatchObject({
    status: 'Failed',
    code: 1,
    standardError: 'failed to run commands: fork/exec /usr/bin/sh: no such file or directory',
  })
})

test('the same command delivered again, while it runs and when it is done, is accepted and not run again', async () => {
  const { service } = hypervisor
  const command = {
    instanceId: INSTANCE,
    commandId: '11111111-2222-3333-4444-555555555555',
    parameters: { commands: [`echo ran >>/root/runs; ${lastsUntil('seen-twice')}`] },
  }
  const acknowledged = (count: number) =>
    service.until(
      () =>
        service.about(messageId).filter(({ operation }) => operation === 'AcknowledgeMessage').length ===
        count,
    )
  const messageId = service.sendCommand(command)
  await begun('runs')
  service.sendCommand(command)
  await acknowledged(2)
  await hypervisor.inside('touch /root/seen-twice')
  await service.final(messageId)
  service.sendCommand(command)
  await acknowledged(3)
  const words = service.repliesTo(messageId).map(({ documentStatus }) => documentStatus)
  expect(words).toEqual(['InProgress', 'InProgress', 'Success', 'InProgress'])
  expect(await hypervisor.inside('cat /root/runs')).toBe('ran')
})

test('cancel: a running command ends at once with what it printed; the cancel itself is only accepted', async () => {
  const { service } = hypervisor
  const messageId = hypervisor.send('echo begun; echo begun >/root/cancelled; sleep 60')
  await begun('cancelled')
  const cancel = service.cancel(INSTANCE, messageId)
  expect(await hypervisor.stepOf(messageId)).toMatchObject({
    status: 'Cancelled',
    document: 'Cancelled',
    code: 137,
    standardOutput: 'begun\n',
  })
  await service.until(() => service.about(cancel).length === 2)
  expect(service.about(cancel).map(({ operation }) => operation)).toEqual(['SendReply', 'AcknowledgeMessage'])
  expect(service.repliesTo(cancel)).toMatchObject([{ documentStatus: 'InProgress' }])
})

test('the cancel of an unknown command is accepted', async () => {
  const { service } = hypervisor
  const cancel = service.cancel(INSTANCE, `aws.ssm.none.${INSTANCE}`)
  await service.until(() => service.about(cancel).length === 2)
  expect(service.repliesTo(cancel)).toMatchObject([{ documentStatus: 'InProgress' }])
})

test('two commands run in parallel', async () => {
  // Each ends when the other has started.
  const beside = (own: string, other: string) => hypervisor.run(`touch /root/${own}; ${lastsUntil(other)}`)
  const both = await Promise.all([beside('left', 'right'), beside('right', 'left')])
  expect(both.map(({ status }) => status)).toEqual(['Success', 'Success'])
})

test('of twelve commands five run, five wait, and two are accepted later', async () => {
  const { service } = hypervisor
  const ids = Array.from({ length: 12 }, (_, at) =>
    hypervisor.send(`echo ${at} >>/root/twelve; ${lastsUntil('released')}`),
  )
  const accepted = () =>
    ids.filter((id) => service.about(id).some(({ operation }) => operation === 'AcknowledgeMessage')).length
  await service.until(() => accepted() === 10)
  const lines = () => hypervisor.inside('wc -l </root/twelve || echo 0')
  await hypervisor.until('[ $(wc -l </root/twelve) -ge 5 ]')
  // The agent polls again when it has given up on the last two.
  const position = service.seen.length
  await service.until(() => requestsSince(position, 'GetMessages').length > 0)
  const held = [await lines(), accepted()]
  await hypervisor.inside('touch /root/released')
  expect(held).toEqual(['5', 10])
  for (const id of ids) expect((await hypervisor.stepOf(id)).status).toBe('Success')
  expect(await hypervisor.inside('sort -n /root/twelve | tr "\\n" " "')).toBe('0 1 2 3 4 5 6 7 8 9 10 11')
})

test.each([
  ['kill -9 of the agent', 'kill -9 $(systemctl show -p MainPID --value amazon-ssm-agent)', 'killed'],
  ['SIGTERM', 'systemctl restart amazon-ssm-agent', 'terminated'],
])('%s: the script lives on, and is run once with its full outcome', async (_, end, file) => {
  const messageId = hypervisor.send(`echo begun >>/root/${file}; ${lastsUntil(`${file}-back`)}; echo done`)
  await begun(file)
  const position = hypervisor.service.seen.length
  await hypervisor.inside(end)
  await hypervisor.service.until(() => requestsSince(position, 'ListInstanceAssociations').length > 0)
  await hypervisor.inside(`touch /root/${file}-back`)
  expect(await hypervisor.stepOf(messageId)).toMatchObject({ status: 'Success', standardOutput: 'done\n' })
  expect(await hypervisor.inside(`cat /root/${file}`)).toBe('begun')
})

test('exit 194: polling stops, the machine reboots, the script runs again with its outputs appended', async () => {
  const { service } = hypervisor
  const messageId = hypervisor.send('echo turn; [ -e /root/again ] && exit 0; touch /root/again; exit 194')
  await service.until(() =>
    service.repliesTo(messageId).some(({ documentStatus }) => documentStatus === 'SuccessAndReboot'),
  )
  const position = service.seen.length
  await service.until(() => {
    service.endPolls()
    return requestsSince(position, 'ListInstanceAssociations').length > 0
  })
  const operations = service.seen.slice(position).map(({ operation }) => operation)
  const untilBoot = operations.slice(0, operations.indexOf('ListInstanceAssociations'))
  // One poll may be on its way, and another may begin before the agent has the answer to its reply.
  expect(untilBoot.filter((operation) => operation === 'GetMessages').length).toBeLessThanOrEqual(2)
  expect(await hypervisor.stepOf(messageId)).toMatchObject({
    status: 'Success',
    code: 0,
    standardOutput: 'turn\nturn\n',
  })
})

test('kill -9 of everything: Failed after the restart, the reason in the output, and not run again', async () => {
  const messageId = hypervisor.send('echo begun >>/root/crash; sleep 60')
  await begun('crash')
  await hypervisor.crash()
  const step = await hypervisor.stepOf(messageId)
  expect(step).toMatchObject({
    document: 'Failed',
    status: 'Failed',
    code: 1,
    standardOutput: '',
    standardError: '',
  })
  expect(step.output).toMatch(/^document process failed unexpectedly: ipc messaging received timeout signal/)
  expect(await hypervisor.inside('cat /root/crash')).toBe('begun')
})

test('a payload that is not JSON: Failed, with the reason', async () => {
  const { service } = hypervisor
  const noJson = service.sendRaw('aws.ssm.sendCommand', INSTANCE, 'oops')
  expect(await service.final(noJson)).toMatchObject({
    documentStatus: 'Failed',
    documentTraceOutput: expect.stringContaining('JSON'),
  })
})

test('an unknown schema: Failed, with the reason', async () => {
  const { service } = hypervisor
  const odd = service.sendCommand({ instanceId: INSTANCE, content: { schemaVersion: '9.9' } })
  expect((await service.final(odd)).documentTraceOutput).toContain('9.9')
})

test('an unknown topic: FailMessage', async () => {
  const { service } = hypervisor
  const messageId = service.sendRaw('aws.ssm.somethingElse', INSTANCE, '{}')
  await service.until(() => service.about(messageId).length > 0)
  expect(service.about(messageId)).toMatchObject([
    { operation: 'FailMessage', input: { FailureType: 'InternalHandlerException' } },
  ])
})

const mainStep = (name: string, command: string, more: object = {}) => ({
  action: 'aws:runShellScript',
  name,
  inputs: { runCommand: [command] },
  ...more,
})
const sendSteps = (...mainSteps: object[]) =>
  hypervisor.service.sendCommand({ instanceId: INSTANCE, content: { schemaVersion: '2.2', mainSteps } })
const stepsOf = (messageId: string) =>
  Object.assign(
    {},
    ...hypervisor.service.repliesTo(messageId).map(({ runtimeStatus }) => runtimeStatus),
  ) as object

test('schema 2.2: after a step that fails the next still runs, and the document fails', async () => {
  const messageId = sendSteps(mainStep('first', 'exit 1'), mainStep('second', 'echo two'))
  expect(await hypervisor.service.final(messageId)).toMatchObject({
    documentStatus: 'Failed',
    runtimeStatus: {},
  })
  expect(stepsOf(messageId)).toMatchObject({
    first: { status: 'Failed' },
    second: { status: 'Success', standardOutput: 'two\n' },
  })
})

test('schema 2.2: a step for Windows is skipped, and the document succeeds', async () => {
  const windows = { precondition: { StringEquals: ['platformType', 'Windows'] } }
  const messageId = sendSteps(mainStep('windows', 'exit 1', windows), mainStep('linux', 'echo here'))
  expect((await hypervisor.service.final(messageId)).documentStatus).toBe('Success')
  expect(stepsOf(messageId)).toMatchObject({
    windows: { status: 'Skipped' },
    linux: { status: 'Success', standardOutput: 'here\n' },
  })
})

test.each([
  ['answers 500', { status: 500, code: 'InternalServerError' }],
  ['is away', 'away'],
] as const)('an API that %s for 40 polls: polling resumes', async (_, trouble) => {
  const { service } = hypervisor
  service.troubles.set('*', trouble)
  const position = service.seen.length
  service.endPolls()
  await service.until(() => requestsSince(position, 'GetMessages').length >= 40)
  service.troubles.clear()
  expect((await hypervisor.run('echo back')).standardOutput).toBe('back\n')
})

test('first credentials refused: it asks for a role token and is denied; a restart finds the role that came late', async () => {
  const { service } = hypervisor
  service.troubles.set('UpdateInstanceInformation', { status: 400, code: 'AccessDeniedException' })
  service.troubles.set('RequestManagedInstanceRoleToken', { status: 400, code: 'AccessDeniedException' })
  await hypervisor.inside('systemctl restart amazon-ssm-agent')
  const tokenRequests = () => requestsSince(0, 'RequestManagedInstanceRoleToken')
  await service.until(() => tokenRequests().length > 0)
  expect(tokenRequests()[0]).toMatchObject({
    input: { Fingerprint: INSTANCE },
    headers: {
      authorization: expect.stringContaining('Credential=ASIALOCALIDENTITY000/'),
      'ssm-asymmetrickeyauthorization': expect.stringMatching(/^Signature=\S+$/),
    },
  })
  service.troubles.clear()
  // start-pause.test.ts shows how long it would sleep.
  await hypervisor.inside('systemctl restart amazon-ssm-agent')
  expect((await hypervisor.run('echo online')).standardOutput).toBe('online\n')
})
