import { LAUNCH_FAILURES } from './instance.ts'
import { isKnownRefusal, REFUSALS } from './refusals.ts'

/** Faults of API calls, in the order in which they are tried. */
const CALL_FAULTS = ['throttle', 'error-before', 'not-found', 'stale', 'error-after', 'lose-answer'] as const
export type CallFault = (typeof CALL_FAULTS)[number]

/** How the service may end a client's connection: by closing the websocket, or by dropping it. */
const CUTS = ['close', 'drop'] as const

/** Every kind of fault, with a description of its argument. */
const KINDS = {
  throttle: 'an operation: it is throttled, nothing is done',
  'error-before': 'an operation: it fails with an internal error, nothing is done',
  'not-found': 'an operation: a resource created within the last minute is not found yet',
  stale: 'a read operation: it returns the state before the latest change of the last minute',
  'error-after': 'an operation: the work is done, but the response is an internal error',
  'lose-answer': 'an operation: the work is done, but the connection closes without a response',
  capacity: 'zone/type: RunInstances and StartInstances find no on-demand capacity there',
  'spot-capacity': 'zone/type: RunInstances finds no spot capacity there',
  room: 'zone/type: the next RunInstances there finds capacity for only COUNT instances',
  'vcpu-quota': 'nothing: the next RunInstances exceeds the account’s vCPU quota',
  'unknown-profile':
    'nothing: the next RunInstances with an instance profile fails because EC2 doesn’t see the profile yet',
  'slow-registration': 'nothing: the next instance registers with Systems Manager six minutes late',
  'image-fails': 'nothing: the next image that is created ends in the state failed',
  'https-check-fails': 'nothing: the next target group that gets HTTPS health checks fails them all',
  'bucket-late': 'nothing: the next new bucket shows its tags, but is missing for other calls for 30 s',
  'bucket-without-tags': 'nothing: the next new bucket does not get the tags of its request',
  'simulator-denies': 'nothing: the next simulation of policies denies every action',
  'rotate-node-key': 'nothing: the next hybrid node that requests its role must rotate its key',
  'never-registers': 'nothing: the next instance is impaired and never registers',
  'session-cut': `how (${CUTS.join(', ')}): the client's connection ends when it next sends data through a port session`,
  'session-idle':
    'nothing: the next port session that is idle for a second ends, as if 20 minutes had passed',
  'resume-refused': 'nothing: the next ResumeSession fails because the session has timed out',
  'lost-acknowledgement': 'nothing: the next acknowledgement for data of a port session is lost',
  refuse:
    'operation/code: the operation is refused with this error of AWS, as in RunInstances/PendingVerification',
  'dies-at-launch': `a state reason (${Object.keys(LAUNCH_FAILURES).join(', ')}): the next instance is terminated with it before it runs`,
} as const

export interface InjectedFault {
  /** `throttle:RunInstances`, `capacity:eu-west-1a/t3.large`, `never-registers`. */
  name: string
  /** How often it will still be injected. */
  count: number
  /** The error's message, of `refuse` only. */
  message?: string | undefined
  /** With a seed, about every second opportunity is used, the same ones in each run. Without one, every opportunity. */
  seed?: number | undefined
}

/** Splits a fault's name into kind and argument. */
export function partsOf(name: string): { kind: string; argument: string } {
  const [kind = '', argument = ''] = name.split(/:(.*)/)
  return { kind, argument }
}

const isCallFault = (kind: string): kind is CallFault => (CALL_FAULTS as readonly string[]).includes(kind)

/** The operation that a fault is about; undefined for a fault of something else. */
export function operationOf(name: string): string | undefined {
  const { kind, argument } = partsOf(name)
  return kind === 'refuse' ? argument.split('/')[0] : isCallFault(kind) ? argument : undefined
}

/** The message of a refusal: the given one, or AWS's own where the local cloud knows it. */
export const refusalMessage = ({
  name,
  message,
}: Pick<InjectedFault, 'name' | 'message'>): string | undefined => {
  const { argument } = partsOf(name)
  return message ?? (isKnownRefusal(argument) ? REFUSALS[argument] : undefined)
}

/** Returns what is wrong with the message of a fault, or undefined. */
export function checkFaultMessage(fault: Pick<InjectedFault, 'name' | 'message'>): string | undefined {
  const isRefusal = partsOf(fault.name).kind === 'refuse'
  if (!isRefusal) return fault.message === undefined ? undefined : `${fault.name} takes no message`
  if (refusalMessage(fault) !== undefined) return undefined
  return `${fault.name} needs AWS's message: { name: ${fault.name}, message: … }. Known without it: ${Object.keys(REFUSALS).join(', ')}`
}

/** Returns what is wrong with a fault's name, or undefined. Whether the operation exists is not checked. */
export function checkFaultName(name: string): string | undefined {
  const { kind, argument } = partsOf(name)
  if (!Object.hasOwn(KINDS, kind))
    return `unknown fault ${kind}; the faults are ${Object.keys(KINDS).join(', ')}`
  const takes = KINDS[kind as keyof typeof KINDS]
  if (takes.startsWith('nothing') !== (argument === '')) return `${kind} takes ${takes}`
  if (takes.startsWith('zone/type') && !/^[^/]+\/[^/]+$/.test(argument)) return `${kind} takes ${takes}`
  if (takes.startsWith('operation/code') && !/^\w+\/[\w.]+$/.test(argument)) return `${kind} takes ${takes}`
  if (takes.startsWith('how') && !(CUTS as readonly string[]).includes(argument))
    return `${kind} takes ${takes}`
  if (takes.startsWith('a state reason') && !Object.hasOwn(LAUNCH_FAILURES, argument))
    return `${kind} takes ${takes}`
  return undefined
}
