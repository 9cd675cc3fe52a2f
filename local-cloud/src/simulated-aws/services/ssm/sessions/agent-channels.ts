import { AwsFault, type Call } from '../../../wire/service.ts'
import type { Cloud } from '../../cloud.ts'
import { requireAgent } from '../caller.ts'

interface CreateChannelInput {
  /** Id of the node or the session. */
  ChannelId: string
  MessageSchemaVersion: string
  RequestId: string
  ClientId?: string
}

/** Creates a token for the agent's control channel. @throws AwsFault for any caller but the node's own agent */
export function createControlChannel(
  { world, channels }: Cloud,
  { ChannelId: nodeId, MessageSchemaVersion }: CreateChannelInput,
  call: Call,
) {
  const { id } = requireAgent(world, call, nodeId)
  return { MessageSchemaVersion, TokenValue: channels.tokenFor(id, 'control') }
}

/** Creates a token for the agent's data channel of a session. @throws AwsFault for sessions of other nodes, and ended ones */
export function createDataChannel(
  { world, channels }: Cloud,
  { ChannelId: id, MessageSchemaVersion }: CreateChannelInput,
  call: Call,
) {
  const session = world.nodeSessions.get(id)
  requireAgent(world, call, session?.target ?? '')
  // The agent stops retrying when it gets this message.
  if (session?.endedAt !== undefined)
    throw new AwsFault('AccessDeniedException', 'Session is already terminated')
  return { MessageSchemaVersion, TokenValue: channels.tokenFor(id, 'agent') }
}
