import type { Hypervisor } from '../../machines/hypervisor.ts'
import type { Call, Handler } from '../wire/service.ts'
import type { World } from '../world/world.ts'
import type { MessageNotifier } from './ssm/message-notifier.ts'
import type { SessionChannels } from './ssm/sessions/channels.ts'

/** Context of all operations: the state of the account, and the hypervisor and helpers that implement it. */
export interface Cloud {
  world: World
  hypervisor: Hypervisor
  /** Applies the current security groups, load balancers and DNS names to the hypervisor. Resolves when they are in effect. */
  syncNetwork(): Promise<void>
  /** Notifies agents that wait for messages. */
  notifier: MessageNotifier
  /** Session Manager's websockets. */
  channels: SessionChannels
  /** Reports an error that happened after the response. */
  report(error: unknown): void
}

/** An AWS operation with its supported parameters. Others are rejected, never ignored. */
export interface Operation {
  handle(cloud: Cloud): Handler
  parameters: readonly string[]
}

export function operation<Input extends object>(
  run: (cloud: Cloud, input: Input, call: Call) => unknown,
  parameters: readonly (keyof Input & string)[] = [],
): Operation {
  return { parameters, handle: (cloud) => (input: Input, call) => run(cloud, input, call) }
}
