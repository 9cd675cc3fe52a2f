import type { ServiceModel } from '../shapes.ts'

const errors = ['AccessDeniedException']
const channel = (...required: string[]) =>
  ({
    type: 'structure',
    required: ['ChannelId', 'MessageSchemaVersion', 'RequestId', ...required],
    members: {
      ChannelId: 'ChannelId',
      MessageSchemaVersion: 'string',
      RequestId: 'RequestId',
      ...Object.fromEntries(required.map((name) => [name, 'string'])),
    },
  }) as const

/**
 * Session Manager's channels. AWS publishes no model for them. Names and required members are those of the agent's own client
 * (amazon-ssm-agent 3.3, `agent/session/service`). `ChannelId` is in the URL path.
 */
export const ssmmessages: ServiceModel = {
  protocol: 'json',
  version: 'v1',
  operations: {
    CreateControlChannel: { input: 'CreateControlChannelRequest', output: 'ChannelToken', errors },
    CreateDataChannel: { input: 'CreateDataChannelRequest', output: 'ChannelToken', errors },
    OpenControlChannel: { input: 'OpenChannelRequest', errors },
    OpenDataChannel: { input: 'OpenChannelRequest', errors },
  },
  shapes: {
    ChannelId: { type: 'string', min: 1, max: 96 },
    RequestId: { type: 'string', min: 16 },
    CreateControlChannelRequest: channel(),
    CreateDataChannelRequest: channel('ClientId'),
    OpenChannelRequest: { type: 'structure', required: ['ChannelId'], members: { ChannelId: 'ChannelId' } },
    ChannelToken: {
      type: 'structure',
      members: { MessageSchemaVersion: 'string', TokenValue: 'string' },
    },
    AccessDeniedException: { type: 'structure', members: {}, error: { status: 403 } },
  },
}
