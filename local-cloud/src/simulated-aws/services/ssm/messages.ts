import { createHash, randomUUID } from 'node:crypto'
import type { Call } from '../../wire/service.ts'
import type { Command } from '../../world/command.ts'
import { isDeliverable, isFinished, markDelivered } from '../../world/invocation.ts'
import type { World } from '../../world/world.ts'
import type { Cloud } from '../cloud.ts'
import { callingNode, requireAgent } from './caller.ts'
import { changeInvocation, commandOf } from './commands.ts'
import { agentParameters, documentOf } from './documents.ts'
import { recordPing } from './instance-information.ts'

/** A message for an agent (amazon-ssm-agent 3.3, as recorded). */
export interface Message {
  /** `aws.ssm.<commandId>.<instanceId>` */
  MessageId: string
  Topic: string
  Destination: string
  CreatedDate: string
  Payload: string
  PayloadDigest: string
}

interface GetMessagesInput {
  Destination: string
  MessagesRequestId: string
  VisibilityTimeoutInSeconds?: number
}

/** The agent cancels a poll after 20 s without a response. */
const HOLD_MS = 19_000
/** The visibility timeout requested by the agent. */
const DEFAULT_VISIBILITY_SECONDS = 10
/** Minimum at any speed. Otherwise a busy node could get a message twice before its acknowledgement arrives. */
const SHORTEST_VISIBILITY_MS = 2_000

const messageIdOf = (commandId: string, instanceId: string) => `aws.ssm.${commandId}.${instanceId}`

/** A long poll: returns as soon as there is a message, or an empty list after the timeout. */
export async function getMessages(cloud: Cloud, input: GetMessagesInput, call: Call) {
  const { world, notifier } = cloud
  const { id } = requireAgent(world, call, input.Destination)
  const visibilityMs = Math.max(
    ((input.VisibilityTimeoutInSeconds ?? DEFAULT_VISIBILITY_SECONDS) * 1000) / world.speed,
    SHORTEST_VISIBILITY_MS,
  )
  const deadline = world.clock.now() + HOLD_MS
  for (;;) {
    // Don't deliver messages to a disconnected client: they would be delayed by the visibility timeout.
    if (call.signal?.aborted) return {}
    recordPing(world, id)
    const messages = takeMessages(world, id, visibilityMs)
    const left = deadline - world.clock.now()
    if (messages.length > 0 || left <= 0 || world.signal.aborted || !callingNode(world, call))
      return { Destination: id, MessagesRequestId: input.MessagesRequestId, Messages: messages }
    await notifier.wait(id, Math.min(left, untilRedelivery(world, id)), call.signal)
  }
}

/** Milliseconds until an unacknowledged message is delivered again. */
function untilRedelivery(world: World, instanceId: string): number {
  const due = unfinishedFor(world, instanceId).flatMap(({ invocations }) => {
    const invocation = invocations.get(instanceId)
    return invocation?.released && !invocation.acknowledged ? invocation.deliverableAt : []
  })
  // What was due, and has not just been delivered, is past its delivery timeout.
  const now = world.clock.now()
  return Math.min(...due.filter((at) => at > now)) - now
}

/** Unfinished commands of a node, oldest first. */
const unfinishedFor = (world: World, instanceId: string): Command[] =>
  [...world.commands.values()]
    .filter(({ invocations }) => {
      const invocation = invocations.get(instanceId)
      return invocation && !isFinished(invocation)
    })
    .flatMap(({ id }) => commandOf(world, id) ?? [])

function takeMessages(world: World, instanceId: string, visibilityMs: number): Message[] {
  return [...cancelMessages(world, instanceId), ...commandMessages(world, instanceId, visibilityMs)]
}

function commandMessages(world: World, instanceId: string, visibilityMs: number): Message[] {
  const now = world.clock.now()
  const due = unfinishedFor(world, instanceId).filter(({ invocations }) => {
    const invocation = invocations.get(instanceId)
    return invocation && isDeliverable(invocation, now)
  })
  return due.map((command) => {
    changeInvocation(world, command.id, instanceId, (one) => markDelivered(one, now + visibilityMs))
    const document = documentOf(command.documentName, undefined)
    return message(
      instanceId,
      messageIdOf(command.id, instanceId),
      'aws.ssm.sendCommand',
      command.requestedAt,
      {
        CommandId: command.id,
        DocumentName: command.documentName,
        DocumentContent: document.content,
        Parameters: agentParameters(document, command.parameters),
        OutputS3BucketName: '',
        OutputS3KeyPrefix: '',
        CloudWatchLogGroupName: '',
        CloudWatchOutputEnabled: 'false',
      },
    )
  })
}

function cancelMessages(world: World, instanceId: string): Message[] {
  const commandIds = world.cancellations.get(instanceId) ?? []
  world.cancellations.delete(instanceId)
  return commandIds.map((commandId) =>
    message(instanceId, messageIdOf(randomUUID(), instanceId), 'aws.ssm.cancelCommand', world.clock.now(), {
      CancelMessageId: messageIdOf(commandId, instanceId),
    }),
  )
}

function message(instanceId: string, id: string, topic: string, createdAt: number, content: object): Message {
  const payload = JSON.stringify(content)
  return {
    MessageId: id,
    Topic: topic,
    Destination: instanceId,
    CreatedDate: new Date(createdAt).toISOString(),
    Payload: payload,
    PayloadDigest: createHash('sha256').update(payload).digest('hex'),
  }
}
