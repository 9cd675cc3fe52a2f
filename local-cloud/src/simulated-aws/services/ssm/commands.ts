import { advanceCommand, type Command } from '../../world/command.ts'
import type { Invocation } from '../../world/invocation.ts'
import type { World } from '../../world/world.ts'

/** Gets a command in its current state, including timeouts since the last access. */
export function commandOf(world: World, id: string): Command | undefined {
  const command = world.commands.get(id)
  if (!command) return undefined
  const now = advanceCommand(command, world.clock.now())
  world.commands.set(id, now)
  return now
}

/** Newest first, as AWS lists them. */
export const allCommands = (world: World): Command[] =>
  [...world.commands.keys()].flatMap((id) => commandOf(world, id) ?? []).reverse()

/** Changes an invocation, and releases others that may start as a result. */
export function changeInvocation(
  world: World,
  commandId: string,
  instanceId: string,
  change: (invocation: Invocation) => Invocation,
): Command | undefined {
  const command = commandOf(world, commandId)
  const invocation = command?.invocations.get(instanceId)
  if (!command || !invocation) return undefined
  const invocations = new Map(command.invocations).set(instanceId, change(invocation))
  world.commands.set(commandId, { ...command, invocations })
  return commandOf(world, commandId)
}
