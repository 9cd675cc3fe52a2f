import type { InstanceProfile } from './role.ts'
export type InstanceState = 'pending' | 'running' | 'stopping' | 'stopped' | 'shutting-down' | 'terminated'

/** EC2's numeric state codes. */
export const STATE_CODES: Readonly<Record<InstanceState, number>> = {
  pending: 0,
  running: 16,
  'shutting-down': 32,
  terminated: 48,
  stopping: 64,
  stopped: 80,
}

export interface StateReason {
  code: string
  message: string
  /** StateTransitionReason. For user requests it includes the time: `User initiated (2026-11-29 01:02:03 GMT)`. */
  transition: string
}

export interface Instance {
  id: string
  reservationId: string
  launchIndex: number
  imageId: string
  type: string
  architecture: 'x86_64' | 'arm64'
  /** A spot machine's request; undefined for on-demand. */
  spotRequestId: string | undefined
  zone: string
  subnetId: string
  privateIp: string
  /** Only recorded: nothing listens on this address. */
  publicIp: string | undefined
  interfaceId: string
  rootDevice: string
  /** Base64, as passed to RunInstances. */
  userData: string | undefined
  profileName: string | undefined
  /** It outlasts that profile. A new profile with the same name has another id, and gives the instance no role. */
  profile?: { arn: string; id: string } | undefined
  clientToken: string | undefined
  state: InstanceState
  reason: StateReason | undefined
  /** Milliseconds since the epoch. */
  launchedAt: number
  /** Set when a later start moves `launchedAt`. */
  firstLaunchedAt?: number
  shutdownBehavior: 'stop' | 'terminate'
  terminationProtected: boolean
  /** It protects from termination too. */
  stopProtected?: boolean
  /** A lifted stop protection still applies before this time, in milliseconds since the epoch. */
  stopProtectedUntil?: number
  sourceDestCheck: boolean
  httpTokens: 'required' | 'optional'
  hopLimit: number
  metadataTags: boolean
  /** Status checks fail, and the agent never registers. */
  impaired: boolean
  /** Before this moment (milliseconds since the epoch) Systems Manager doesn't list the node. */
  registersAfter: number
}

export type Request = 'stop' | 'start' | 'terminate'

const NEXT: Readonly<Record<Request, Partial<Record<InstanceState, InstanceState>>>> = {
  start: { stopped: 'pending', running: 'running', pending: 'pending' },
  stop: { running: 'stopping', stopping: 'stopping', stopped: 'stopped' },
  terminate: {
    pending: 'shutting-down',
    running: 'shutting-down',
    stopping: 'shutting-down',
    stopped: 'shutting-down',
    'shutting-down': 'shutting-down',
    terminated: 'terminated',
  },
}

/** The state after a request, or undefined when EC2 fails it with IncorrectInstanceState. */
export function nextState(state: InstanceState, request: Request): InstanceState | undefined {
  return NEXT[request][state]
}

const USER_REASONS = {
  stop: 'Client.UserInitiatedShutdown',
  terminate: 'Client.UserInitiatedShutdown',
  guest: 'Client.InstanceInitiatedShutdown',
  failed: 'Server.InternalError',
} as const

/** State reasons of instances that were accepted but could not be started (EC2 API reference). */
export const LAUNCH_FAILURES = {
  'Client.InternalError': 'Client error on launch',
  'Client.InvalidSnapshot.NotFound': 'The specified snapshot was not found',
  'Client.VolumeLimitExceeded': 'Volume limit exceeded',
  'Server.InsufficientInstanceCapacity': 'Insufficient capacity to satisfy instance request',
  'Server.InternalError': 'Internal error on launch',
  'Server.SpotInstanceTermination': 'Spot instance termination',
} as const
export type LaunchFailure = keyof typeof LAUNCH_FAILURES

export const isLaunchFailure = (cause: string): cause is LaunchFailure =>
  Object.hasOwn(LAUNCH_FAILURES, cause)

/** The reason that DescribeInstances shows: `Client.UserInitiatedShutdown: User initiated shutdown`. `now` is in milliseconds since the epoch. */
export function reasonOf(cause: keyof typeof USER_REASONS | LaunchFailure, now: number): StateReason {
  if (isLaunchFailure(cause))
    return { code: cause, message: `${cause}: ${LAUNCH_FAILURES[cause]}`, transition: LAUNCH_FAILURES[cause] }
  const code = USER_REASONS[cause]
  const texts = {
    stop: 'User initiated shutdown',
    terminate: 'User initiated shutdown',
    guest: 'Instance initiated shutdown',
    failed: 'Internal error on launch',
  }
  const byUser = cause === 'stop' || cause === 'terminate'
  const time = new Date(now).toISOString().slice(0, 19).replace('T', ' ')
  return {
    code,
    message: `${code}: ${texts[cause]}`,
    transition: byUser ? `User initiated (${time} GMT)` : texts[cause],
  }
}

/** Whether the instance is neither terminated nor shutting down. */
export const isAlive = ({ state }: Instance) => state !== 'terminated' && state !== 'shutting-down'

type Profiles = { readonly profiles: ReadonlyMap<string, InstanceProfile> }

/** The instance profile of an instance; undefined if it has none, or that was deleted. */
export function profileOf(
  { profiles }: Profiles,
  { profileName, profile }: Instance,
): InstanceProfile | undefined {
  const found = profiles.get(profileName ?? '')
  return !profile || profile.id === found?.id ? found : undefined
}

export function referenceTo({ profiles }: Profiles, name: string | undefined): Instance['profile'] {
  const found = profiles.get(name ?? '')
  return found && { arn: found.arn, id: found.id }
}

export const associationIdOf = ({ id }: Pick<Instance, 'id'>): string => id.replace('i-', 'iip-assoc-')
