import { type Operation, operation } from '../../cloud.ts'
import { createControlChannel, createDataChannel } from './agent-channels.ts'
import { describeSessions, getConnectionStatus, resumeSession, terminateSession } from './sessions.ts'
import { startSession } from './start-session.ts'

export const sessionOperations: Readonly<Record<string, Operation>> = {
  StartSession: operation(startSession, ['DocumentName', 'Parameters', 'Reason', 'Target']),
  ResumeSession: operation(resumeSession, ['SessionId']),
  TerminateSession: operation(terminateSession, ['SessionId']),
  DescribeSessions: operation(describeSessions, ['Filters', 'MaxResults', 'NextToken', 'State']),
  GetConnectionStatus: operation(getConnectionStatus, ['Target']),
}

const CREATE = ['ChannelId', 'MessageSchemaVersion', 'RequestId'] as const

/** Operations for the channels of agents and clients. The open operations only check permissions: the gateway does the rest. */
export const ssmmessagesOperations: Readonly<Record<string, Operation>> = {
  CreateControlChannel: operation(createControlChannel, CREATE),
  CreateDataChannel: operation(createDataChannel, [...CREATE, 'ClientId']),
  OpenControlChannel: operation(() => ({}), ['ChannelId'] as never[]),
  OpenDataChannel: operation(() => ({}), ['ChannelId'] as never[]),
}
