import type { AwsFault, Call } from '../wire/service.ts'
import type { CallFault } from '../world/fault.ts'
import type { World } from '../world/world.ts'
import type { Consistency } from './consistency/consistency.ts'
import { isRead } from './throttling/token-demands.ts'

/** The fault to inject into a call, with its data. */
export type InjectedFault =
  | { kind: Exclude<CallFault, 'not-found' | 'stale'> | 'nothing' }
  | { kind: 'not-found'; unknown: AwsFault }
  | { kind: 'stale'; earlier: World }

/** Selects the fault for a call. Only applicable ones are considered, so that none is wasted. */
export function findCallFault(
  world: World,
  { findUnknown, earlier: earlierOf }: Consistency,
  call: Call,
  input: Readonly<Record<string, unknown>>,
): InjectedFault {
  const unknown = findUnknown(call, input)
  const earlier = isRead(call.operation) ? earlierOf(call) : undefined
  const possible: CallFault[] = [
    'throttle',
    'error-before',
    ...(unknown ? (['not-found'] as const) : []),
    ...(earlier ? (['stale'] as const) : []),
    'error-after',
    'lose-answer',
  ]
  const kind = world.faults.nextCallFault(call.operation, { possible, byMachine: isByMachine(world, call) })
  if (kind === 'not-found' && unknown) return { kind, unknown }
  if (kind === 'stale' && earlier) return { kind, earlier }
  if (kind === 'not-found' || kind === 'stale' || kind === undefined) return { kind: 'nothing' }
  return { kind }
}

/** Whether the call comes from a machine. Calls without a key of the account are registrations. */
const isByMachine = ({ keys }: World, { service, accessKeyId }: Call) =>
  service === 'ec2messages' || accessKeyId === undefined || keys.has(accessKeyId)
