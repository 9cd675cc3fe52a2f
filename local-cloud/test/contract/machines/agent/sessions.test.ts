import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import {
  EC2Client,
  GetConsoleOutputCommand,
  RunInstancesCommand,
  StopInstancesCommand,
} from '@aws-sdk/client-ec2'
import {
  AddRoleToInstanceProfileCommand,
  AttachRolePolicyCommand,
  CreateInstanceProfileCommand,
  CreateRoleCommand,
  IAMClient,
} from '@aws-sdk/client-iam'
import { GetConnectionStatusCommand, SSMClient, StartSessionCommand } from '@aws-sdk/client-ssm'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import type { Ready } from '../../../../client.ts'
import { openClient } from '../../../simulated-aws/services/ssm/session-client.ts'
import { eventually, UBUNTU } from '../../../simulated-aws/services/start-cloud.ts'
import { bundleCloud, clientOf, startCloud } from '../started-cloud.ts'

const programs = mkdtempSync('/tmp/sessions-test-')
const PORT = 6443
/** Serves the machine's host name, only on its loopback. */
const SERVER = `#!/bin/sh
exec /opt/local-cloud/node -e "require('net').createServer((s) => s.end(require('os').hostname()))
  .listen(${PORT}, '127.0.0.1', () => console.log('listening'))"
`
const TRUST = JSON.stringify({
  Version: '2012-10-17',
  Statement: { Effect: 'Allow', Action: 'sts:AssumeRole', Principal: { Service: 'ec2.amazonaws.com' } },
})

let launcher: ChildProcess
let ready: Ready
beforeAll(async () => {
  await bundleCloud(programs)
  const started = await startCloud(programs, '--stop-with-stdin')
  launcher = started.launcher
  ready = started.ready
})
afterAll(async () => {
  const exited = once(launcher, 'exit')
  launcher.kill('SIGTERM')
  await exited
  rmSync(programs, { recursive: true, force: true })
})

/** Launches a machine with the role that an agent needs for sessions. */
async function launch(): Promise<string> {
  const iam = new IAMClient(clientOf(ready))
  await iam.send(new CreateInstanceProfileCommand({ InstanceProfileName: 'node' }))
  await iam.send(new CreateRoleCommand({ RoleName: 'node', AssumeRolePolicyDocument: TRUST }))
  const PolicyArn = 'arn:aws:iam::aws:policy/AmazonSSMManagedInstanceCore'
  await iam.send(new AttachRolePolicyCommand({ RoleName: 'node', PolicyArn }))
  await iam.send(new AddRoleToInstanceProfileCommand({ RoleName: 'node', InstanceProfileName: 'node' }))
  const run = new RunInstancesCommand({
    ImageId: UBUNTU,
    InstanceType: 't3.medium',
    MinCount: 1,
    MaxCount: 1,
    IamInstanceProfile: { Name: 'node' },
    UserData: Buffer.from(SERVER).toString('base64'),
  })
  // EC2 sees a new profile only after some seconds.
  const { Instances: [instance] = [] } = await eventually(
    () => new EC2Client(clientOf(ready)).send(run).catch(() => ({ Instances: [] })),
    ({ Instances = [] }) => Instances.length === 1,
  )
  return instance?.InstanceId ?? ''
}

test('a session connects to the machine’s loopback, and gets no response once the machine is off', async () => {
  const Target = await launch()
  const ssm = new SSMClient(clientOf(ready))
  const status = (wanted: string) =>
    eventually(
      () => ssm.send(new GetConnectionStatusCommand({ Target })),
      ({ Status }) => Status === wanted,
    )
  await status('connected')
  await eventually(
    () =>
      new EC2Client(clientOf(ready)).send(new GetConsoleOutputCommand({ InstanceId: Target, Latest: true })),
    ({ Output = '' }) => atob(Output).includes('listening'),
  )
  const input = {
    Target,
    DocumentName: 'AWS-StartPortForwardingSession',
    Parameters: { portNumber: [String(PORT)] },
  }
  const client = openClient(await ssm.send(new StartSessionCommand(input)))
  await client.ready
  client.frame(0, 3)
  await eventually(
    async () => client.dataOf(3).toString(),
    (name) => /^ip-172-31-/.test(name),
  )

  const cut = client.whenCut().then(() => 'cut')
  const stop = new StopInstancesCommand({ InstanceIds: [Target], SkipOsShutdown: true })
  // An instance can't be stopped while it is pending, although its agent may already be connected.
  await eventually(
    () =>
      new EC2Client(clientOf(ready)).send(stop).then(
        () => 'stopping',
        ({ name }: Error) => name,
      ),
    (result) => result === 'stopping',
  )
  await status('notconnected')
  client.frame(0, 5)
  // The same process answers this later request, so it has had the frame by then.
  const silence = status('notconnected').then(() => 'silent')
  expect(await Promise.race([cut, client.end, silence])).toBe('silent')
  client.leave()
})
