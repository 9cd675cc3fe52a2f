import {
  DescribeInstanceAttributeCommand,
  type EC2Client,
  ModifyInstanceAttributeCommand,
} from '@aws-sdk/client-ec2'
import { type ClusterNode, isLockedByUs } from '../../decisions/state/nodes.ts'
import { messageOf, UserError } from '../../runtime/errors.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { ignoreErrors } from './errors.ts'

export interface ProtectionState {
  /** The instance has termination protection. */
  readonly isLocked: boolean
  /** A shutdown stops the instance, and keeps its disk. */
  readonly stops: boolean
}

export async function fetchProtection(ec2: EC2Client, InstanceId: string): Promise<ProtectionState> {
  const [lock, shutdown] = await Promise.all(
    (['disableApiTermination', 'instanceInitiatedShutdownBehavior'] as const).map((Attribute) =>
      ec2.send(new DescribeInstanceAttributeCommand({ InstanceId, Attribute })),
    ),
  )
  return {
    isLocked: lock?.DisableApiTermination?.Value === true,
    stops: shutdown?.InstanceInitiatedShutdownBehavior?.Value === 'stop',
  }
}

// Both setters use the parameter Attribute, because the policies limit the call by the condition key ec2:Attribute.
export const setLock = (ec2: EC2Client, InstanceId: string, isLocked: boolean) =>
  ec2.send(
    new ModifyInstanceAttributeCommand({
      InstanceId,
      Attribute: 'disableApiTermination',
      Value: String(isLocked),
    }),
  )

export const setShutdownBehavior = (ec2: EC2Client, InstanceId: string, Value: 'stop' | 'terminate') =>
  ec2.send(
    new ModifyInstanceAttributeCommand({ InstanceId, Attribute: 'instanceInitiatedShutdownBehavior', Value }),
  )

/** Lifts the termination protection that `protect` has set. @returns the instances whose protection the role may not lift */
export async function liftOwnLocks(
  ec2: EC2Client,
  instances: readonly { id: string; state: string; node: ClusterNode | undefined }[],
): Promise<string[]> {
  const ids = instances
    .filter(({ node, state }) => isLockedByUs(node) && !['shutting-down', 'terminated'].includes(state))
    .map(({ id }) => id)
  for (const [at, id] of ids.entries())
    if (!(await ignoreErrors(['UnauthorizedOperation'], setLock(ec2, id, false)))) return ids.slice(at)
  return []
}

/** Lifts termination and stop protection, whoever set them. Errors are ignored, because the termination reports what still prevents it. */
export async function liftProtections(ec2: EC2Client, ids: readonly string[]): Promise<void> {
  for (const InstanceId of ids)
    for (const Attribute of ['disableApiTermination', 'disableApiStop'] as const)
      await ec2
        .send(new ModifyInstanceAttributeCommand({ InstanceId, Attribute, Value: 'false' }))
        .catch(() => undefined)
}

/** The command with which a user switches an attribute off. */
export async function liftCommand(
  { config }: EC2Client,
  ids: readonly string[],
  attribute: string,
): Promise<string> {
  const flag = `--no-${attribute.replaceAll(/[A-Z]/g, '-$&').toLowerCase()}`
  const command = `aws ec2 modify-instance-attribute --instance-id ${ids.length > 1 ? '$id' : ids[0]} --region ${await config.region()} ${flag}`
  return ids.length > 1 ? `for id in ${ids.join(' ')}; do ${command}; done` : command
}

const liftHint = (commands: readonly string[]) =>
  `Remove the protection, then run ${thisStep()} again:\n  ${commands.join('\n  ')}`

/** The first refusal to terminate or stop. If a protection is the cause, the error gets the command that lifts it from all instances. */
export async function explainProtection(ec2: EC2Client, refusals: readonly unknown[]): Promise<unknown> {
  const [cause] = refusals
  const named = refusals.map(
    (one) => /'(?<id>i-\w+)'.*'(?<attribute>disableApi\w+)'/.exec(messageOf(one))?.groups,
  )
  const attribute = named[0]?.['attribute']
  if (!attribute) return cause
  const ids = named.flatMap((one) => (one?.['attribute'] === attribute && one['id']) || [])
  const hint = liftHint([await liftCommand(ec2, ids, attribute)])
  return new UserError(messageOf(cause), { code: 'machine-protected', hint, cause })
}

/** Machines whose protections are read in advance. Each takes two calls, and EC2 allows a burst of 100 for all that only read. */
export const MOST_CHECKED = 20

/**
 * The commands that lift an instance's termination protection and its stop protection, which also prevents termination.
 * @param unlocks whether the run lifts its termination protection itself
 */
export async function findProtections(
  ec2: EC2Client,
  InstanceId: string,
  { unlocks }: { unlocks: boolean },
): Promise<string[]> {
  const commands: string[] = []
  for (const Attribute of ['disableApiTermination', 'disableApiStop'] as const) {
    const found = await ec2.send(new DescribeInstanceAttributeCommand({ InstanceId, Attribute }))
    if ((found.DisableApiTermination?.Value && !unlocks) || found.DisableApiStop?.Value)
      commands.push(await liftCommand(ec2, [InstanceId], Attribute))
  }
  return commands
}

/**
 * @param outcome what the run has not done, such as "nothing was stopped"
 * @throws UserError with the commands that lift the protections, if any resource has one
 */
export function assertUnprotected(
  found: readonly { name: string; commands: readonly string[] | undefined }[],
  outcome: string,
): void {
  const locked = found.filter(({ commands }) => commands?.length)
  if (!locked.length) return
  throw new UserError(
    `${outcome}, because somebody has protected ${locked.map(({ name }) => name).join(', ')} in AWS`,
    { code: 'machine-protected', hint: liftHint(locked.flatMap(({ commands = [] }) => commands)) },
  )
}
