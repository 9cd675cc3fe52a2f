import type { CancelCommandRequest } from '@aws-sdk/client-ssm'
import { AwsFault } from '../../wire/service.ts'
import { cancelInvocation } from '../../world/invocation.ts'
import type { Cloud } from '../cloud.ts'
import { changeInvocation, commandOf } from './commands.ts'

/** Tells the agents to stop. Invocations that were not delivered yet are cancelled immediately. @throws AwsFault InvalidCommandId */
export function cancelCommand({ world, notifier }: Cloud, input: CancelCommandRequest) {
  const id = input.CommandId ?? ''
  const command = commandOf(world, id)
  if (!command) throw new AwsFault('InvalidCommandId', `Command ${id} does not exist`)
  const nodes = input.InstanceIds?.length ? input.InstanceIds : [...command.invocations.keys()]
  const otherNode = nodes.find((node) => !command.invocations.has(node))
  if (otherNode !== undefined)
    throw new AwsFault('InvalidInstanceId', `Command ${id} was not sent to ${otherNode}`)
  world.commands.set(id, { ...command, cancelled: true })
  for (const node of nodes) {
    const after = changeInvocation(world, id, node, cancelInvocation)?.invocations.get(node)
    if (after?.status !== 'Cancelling') continue
    world.cancellations.set(node, [...(world.cancellations.get(node) ?? []), id])
    notifier.notify(node)
  }
  return {}
}
