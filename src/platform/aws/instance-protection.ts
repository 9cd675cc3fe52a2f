import {
  DescribeInstanceAttributeCommand,
  type EC2Client,
  ModifyInstanceAttributeCommand,
} from '@aws-sdk/client-ec2'
import { type ClusterNode, isLockedByUs } from '../../decisions/state/nodes.ts'
import { messageOf, UserError } from '../../runtime/errors.ts'
import { awsCode, ignoreErrors } from './errors.ts'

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

type Lockable = { id: string; state: string; node: ClusterNode | undefined }

/** Ids of the instances whose termination protection `protect` has set. */
export const findOwnLocks = (instances: readonly Lockable[]): string[] =>
  instances
    .filter(({ node, state }) => isLockedByUs(node) && !['shutting-down', 'terminated'].includes(state))
    .map(({ id }) => id)

/** Lifts the termination protection that `protect` has set. @returns the instances whose protection the role may not lift */
export async function liftOwnLocks(ec2: EC2Client, instances: readonly Lockable[]): Promise<string[]> {
  const ids = findOwnLocks(instances)
  for (const [at, id] of ids.entries())
    if (!(await ignoreErrors(['UnauthorizedOperation'], setLock(ec2, id, false)))) return ids.slice(at)
  return []
}

/**
 * Lifts termination and stop protection, whoever set them. Errors are ignored, because the termination reports what still prevents it.
 * @returns the instances for which EC2 has accepted a change
 */
export async function liftProtections(ec2: EC2Client, ids: readonly string[]): Promise<string[]> {
  const lifted = new Set<string>()
  for (const InstanceId of ids)
    for (const Attribute of ['disableApiTermination', 'disableApiStop'] as const)
      await ec2.send(new ModifyInstanceAttributeCommand({ InstanceId, Attribute, Value: 'false' })).then(
        () => lifted.add(InstanceId),
        () => undefined,
      )
  return [...lifted]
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

/** The next step after a protection has stopped a run. The cleanup of a job has another command to try again than its step. */
export const liftHint = (commands: readonly string[]) =>
  `Remove the protection, then try again:\n  ${commands.join('\n  ')}`

/**
 * The first refusal to terminate or stop. If a protection is the cause, the error gets the commands that lift it from all instances.
 * @param stillLocked other instances that are known to have termination protection
 * @param mayBeMore whether some instances were not tried
 */
export async function explainProtection(
  ec2: EC2Client,
  refusals: readonly unknown[],
  { stillLocked = [], mayBeMore = false }: { stillLocked?: readonly string[]; mayBeMore?: boolean } = {},
): Promise<unknown> {
  const [cause] = refusals
  if (awsCode(cause) !== 'OperationNotPermitted') return cause
  const byAttribute = new Map([['disableApiTermination', new Set(stillLocked)]])
  for (const one of refusals) {
    const [, id, attribute] = /'(i-\w+)'.*'(disableApi\w+)'/.exec(messageOf(one)) ?? []
    if (id && attribute) byAttribute.set(attribute, (byAttribute.get(attribute) ?? new Set<string>()).add(id))
  }
  const commands = await Promise.all(
    [...byAttribute].flatMap(([attribute, ids]) => (ids.size ? liftCommand(ec2, [...ids], attribute) : [])),
  )
  const more = mayBeMore ? ` EC2 refused ${refusals.length} instances, and others may be protected too.` : ''
  const hint = commands.length
    ? liftHint(commands)
    : 'Check the termination and stop protection of the instances in the EC2 console, then try again.'
  return new UserError(`${messageOf(cause)}${more}`, { code: 'machine-protected', hint, cause })
}

/** Machines whose protections are read in advance. Each takes two calls, of which EC2 allows the account a burst of 100, and then 20 a second. */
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
