import { thisStep } from '../../runtime/next-step.ts'
import { QUOTAS } from '../machines/quota.ts'
import { isBeingVerified, quotaReached } from './account-refusals.ts'

/** Why EC2 refused a launch, by what to do next. */
export type LaunchFailure = 'no room' | 'quota' | 'not yet known' | 'being verified' | 'final'

const NO_ROOM = [
  'InsufficientInstanceCapacity',
  'InsufficientHostCapacity',
  'InsufficientReservedInstanceCapacity',
  'InsufficientFreeAddressesInSubnet',
  'SpotMaxPriceTooLow',
  'UnfulfillableCapacity',
  // "…is not supported in your requested Availability Zone".
  'Unsupported',
]
const QUOTA = [
  'VcpuLimitExceeded',
  'InstanceLimitExceeded',
  'VolumeLimitExceeded',
  'MaxSpotInstanceCountExceeded',
]

/** 'not yet known' is a new security group or profile that EC2 does not see yet. For profiles only the message shows it. */
export function launchFailure(code: string, message: string): LaunchFailure {
  if (NO_ROOM.includes(code)) return 'no room'
  if (QUOTA.includes(code)) return 'quota'
  if (isBeingVerified(code)) return 'being verified'
  if (code === 'InvalidGroup.NotFound') return 'not yet known'
  // A copy's machine that is replaced has its address until it is terminated.
  if (code === 'InvalidIPAddress.InUse') return 'not yet known'
  if (code === 'InvalidParameterValue' && /iam instance profile/i.test(message)) return 'not yet known'
  return 'final'
}

/** A machine that was launched, as EC2 shows it some time later. */
export interface LaunchedMachine {
  readonly id: string
  readonly name: string
  readonly state: string
  readonly reason: { readonly code: string; readonly message: string } | undefined
}

/** Splits launched machines into those that were terminated instead of started, and those that are still starting. */
export function launchProgress(launched: readonly string[], shown: readonly LaunchedMachine[]) {
  const terminated = shown.filter(({ state }) => state === 'shutting-down' || state === 'terminated')
  const started = shown.filter(({ state }) => state !== 'pending').map(({ id }) => id)
  return { terminated, starting: launched.filter((id) => !started.includes(id)) }
}

/** `pr-42-agent-1 (i-0abc) was terminated at launch: Client.InternalError: Client error on launch` */
export function describeTermination({ id, name, reason }: LaunchedMachine): string {
  const { code = 'EC2 gave no reason', message = '' } = reason ?? {}
  const why = message.startsWith(code) || !message ? message || code : `${code}: ${message}`
  return `${name || 'a machine'} (${id}) was terminated at launch: ${why}`
}

/** What to do about a machine that was terminated at launch. The code of EC2's state reason begins with `Client.` or `Server.`. */
export function terminationHint(code: string, message: string): string {
  const bare = code.replace(/^(Client|Server)\./, '')
  if (code === 'Client.InternalError' || /kms/i.test(code + message))
    return 'Usually EC2 can’t use the KMS key of the volumes. Check that the account’s default key (aws ec2 get-ebs-default-kms-key-id) is enabled, and allow the role of this run kms:CreateGrant, kms:Decrypt, kms:DescribeKey, kms:GenerateDataKeyWithoutPlaintext and kms:ReEncrypt* on it. policies/kms.json has these, and so has a current stack of rke2-action setup. The key policy must allow them too.'
  if (bare === 'VolumeLimitExceeded') return quotaReached(QUOTAS.gp3)
  if (launchFailure(bare, message) === 'no room' || /^SpotInstance/.test(bare))
    return `AWS had no capacity for it, or reclaimed it: run ${thisStep()} again, or add instance types to server-instance-type or agent-instance-type, and zones to subnet-ids.`
  if (bare.startsWith('InvalidSnapshot'))
    return 'image: its snapshot was deleted, or is not shared with this account. Use another image.'
  if (bare === 'InstanceInitiatedShutdown')
    return 'image: the machine shut itself down. Its console output may show why: aws ec2 get-console-output --instance-id ID.'
  return `Run ${thisStep()} again to launch another machine.`
}
