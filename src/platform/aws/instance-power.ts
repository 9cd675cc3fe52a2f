import {
  CreateTagsCommand,
  DeleteTagsCommand,
  type EC2Client,
  StartInstancesCommand,
  StopInstancesCommand,
} from '@aws-sdk/client-ec2'
import { tagKeys } from '../../decisions/state/tags.ts'
import { awsCode } from './errors.ts'
import { explainProtection } from './instance-protection.ts'

/**
 * Simulates a power loss: the machine can't shut down cleanly. With Force instead of SkipOsShutdown it would try to, and etcd would
 * transfer its leadership. The machine is tagged first, so that a later run can restart it if the drill is killed.
 */
export async function cutPower(ec2: EC2Client, instanceId: string): Promise<void> {
  await ec2.send(
    new CreateTagsCommand({ Resources: [instanceId], Tags: [{ Key: tagKeys.drill, Value: 'power cut' }] }),
  )
  await stopInstances(ec2, [instanceId], { SkipOsShutdown: true })
}

/** Shuts machines down, and keeps their disks. @throws UserError with the command that lifts a stop protection */
export const stopInstances = (
  ec2: EC2Client,
  InstanceIds: string[],
  options: { SkipOsShutdown?: true } = {},
) =>
  ec2.send(new StopInstancesCommand({ InstanceIds, ...options })).catch(async (error: unknown) => {
    throw await explainProtection(ec2, [error])
  })

/** EC2 refuses this while an instance is still stopping. Running instances are not affected. */
const startInstances = (ec2: EC2Client, InstanceIds: string[]) =>
  ec2.send(new StartInstancesCommand({ InstanceIds }))

export type StartRefusal = 'not stopped yet' | 'waiting for capacity'

/**
 * Starts a machine. A stopped machine has no capacity reserved (Amazon EC2 User Guide, "Troubleshoot instance launch issues").
 * @returns why EC2 refuses for now, if it does. Throws any other error
 */
export async function tryStart(ec2: EC2Client, instanceId: string): Promise<StartRefusal | undefined> {
  try {
    await startInstances(ec2, [instanceId])
    return undefined
  } catch (error) {
    if (awsCode(error) === 'IncorrectInstanceState') return 'not stopped yet'
    if (awsCode(error) === 'InsufficientInstanceCapacity') return 'waiting for capacity'
    throw error
  }
}

export const untagInstances = (ec2: EC2Client, Resources: string[], Key: string) =>
  ec2.send(new DeleteTagsCommand({ Resources, Tags: [{ Key }] }))

/** EC2 refuses this while the machine is still stopping. Does nothing if it is running. */
export async function restorePower(ec2: EC2Client, instanceId: string): Promise<void> {
  await startInstances(ec2, [instanceId])
  await untagInstances(ec2, [instanceId], tagKeys.drill)
}
