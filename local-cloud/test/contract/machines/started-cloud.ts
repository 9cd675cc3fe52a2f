import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { DescribeInstancesCommand, EC2Client, RunInstancesCommand } from '@aws-sdk/client-ec2'
import { GetParameterCommand, SSMClient } from '@aws-sdk/client-ssm'
import { parseReady, type Ready } from '../../../client.ts'
import { eventually } from '../eventually.ts'
import { bundlePrograms } from './test-hypervisor.ts'

/** Bundles the local cloud's programs into a directory. */
export const bundleCloud = (directory: string) =>
  bundlePrograms(directory, {
    index: 'local-cloud/src/main.ts',
    agent: 'local-cloud/src/machines/agent/main.ts',
  })

const running = new Set<ChildProcess>()

/** Stops clouds that a failed test has left running. They would keep jest from exiting. */
export async function stopClouds(): Promise<void> {
  await Promise.all(
    [...running].map((launcher) => {
      launcher.kill('SIGTERM')
      return once(launcher, 'exit')
    }),
  )
}

/** Runs `index.js start` and parses its ready line. */
export async function startCloud(programs, ...flags) {
  const args = [join(programs, 'index.js'), 'start', '--speed', '100', ...flags]
  const launcher = spawn(process.execPath, args, { stdio: ['pipe', 'pipe', 'inherit'] })
  running.add(launcher)
  launcher.once('exit', () => running.delete(launcher))
  const [line] = await once(launcher.stdout, 'data')
  return { launcher, ready: parseReady(line.toString()) }
}

export const clientOf = ({ endpoint, region, accessKeyId, secretAccessKey }: Ready) => ({
  endpoint,
  region,
  credentials: { accessKeyId, secretAccessKey },
})

/** Launches a machine and waits until it runs. Returns its id. */
export async function launchMachine(ready: Ready, userData = '', client = clientOf(ready)): Promise<string> {
  const name = '/aws/service/canonical/ubuntu/server/24.04/stable/current/amd64/hvm/ebs-gp3/ami-id'
  const image = await new SSMClient(client).send(new GetParameterCommand({ Name: name }))
  const ec2 = new EC2Client(client)
  const launched = await ec2.send(
    new RunInstancesCommand({
      ImageId: image.Parameter?.Value,
      InstanceType: 't3.medium',
      MinCount: 1,
      MaxCount: 1,
      ...(userData && { UserData: Buffer.from(userData).toString('base64') }),
    }),
  )
  await eventually(async () => {
    const found = await ec2.send(new DescribeInstancesCommand({}))
    return found.Reservations?.[0]?.Instances?.[0]?.State?.Name === 'running' || 'the machine does not run'
  })
  return launched.Instances?.[0]?.InstanceId ?? ''
}
