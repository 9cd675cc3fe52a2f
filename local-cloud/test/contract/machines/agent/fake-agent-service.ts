import { randomUUID } from 'node:crypto'
import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from 'node:http'
import { json } from 'node:stream/consumers'
import { eventually } from '../../eventually.ts'

interface Reply {
  documentStatus: string
  documentTraceOutput: string
  runtimeStatus: Record<string, Record<string, unknown>>
}

interface Command {
  instanceId: string
  content?: object
  parameters?: Record<string, unknown>
  commandId?: string
}

interface Seen {
  operation: string
  input: Record<string, string>
  headers: IncomingHttpHeaders
}

interface Channel {
  path: string
  headers: IncomingHttpHeaders
}

interface Queued {
  MessageId: string
  Topic: string
  Destination: string
  Payload: string
}

/** A failure instead of a successful response; `away` closes the connection. */
type ServiceFailure = { status: number; code: string } | 'away'

const LONGEST_POLL_MS = 3_000

const runShellScript = {
  schemaVersion: '1.2',
  parameters: { workingDirectory: { default: '' }, executionTimeout: { default: '3600' } },
  runtimeConfig: {
    'aws:runShellScript': {
      properties: [
        {
          id: '0.aws:runShellScript',
          runCommand: '{{ commands }}',
          workingDirectory: '{{ workingDirectory }}',
          timeoutSeconds: '{{ executionTimeout }}',
        },
      ],
    },
  },
}

const isFinal = ({ documentStatus }: Reply) =>
  documentStatus !== 'InProgress' && documentStatus !== 'SuccessAndReboot'

const isEndOf = (operation: string, { Payload = '{}' }: Record<string, string>) =>
  ['AcknowledgeMessage', 'FailMessage'].includes(operation) ||
  (operation === 'SendReply' && isFinal(JSON.parse(Payload) as Reply))

/** A fake service for the agent's protocol: delivers messages and records requests. */
export function createFakeAgentService() {
  const queue: Queued[] = []
  const seen: Seen[] = []
  const channels: Channel[] = []
  const wake = new Set<() => void>()
  const troubles = new Map<string, ServiceFailure>()
  const answers: Record<string, object> = {}

  const endPolls = () => {
    for (const notify of wake) notify()
    wake.clear()
  }
  const send = (topic: string, instanceId: string, id: string, payload: string) => {
    const MessageId = `aws.ssm.${id}.${instanceId}`
    queue.push({ MessageId, Topic: topic, Destination: instanceId, Payload: payload })
    endPolls()
    return MessageId
  }
  /** Each poll gets all that is not acknowledged, because the poll before may be that of a dead agent. */
  const nextMessages = async () => {
    if (!queue.length)
      await new Promise<void>((resolve) => {
        wake.add(resolve)
        setTimeout(resolve, LONGEST_POLL_MS).unref()
      })
    return [...queue]
  }
  const drop = (messageId: string | undefined) => {
    const at = queue.findIndex(({ MessageId }) => MessageId === messageId)
    if (at >= 0) queue.splice(at, 1)
  }
  const about = (messageId: string) => seen.filter(({ input }) => input['MessageId'] === messageId)
  const repliesTo = (messageId: string): Reply[] =>
    about(messageId)
      .filter(({ operation }) => operation === 'SendReply')
      .map(({ input }) => JSON.parse(input['Payload'] ?? '') as Reply)
  const until = (condition: () => boolean) => eventually(condition, 10)

  return {
    seen,
    /** Requests to Session Manager, which is not implemented. */
    channels,
    about,
    repliesTo,
    until,
    /** Answers the open polls, as if their time were up. */
    endPolls,
    /** Responses of operations; the default is `{}`. */
    answers,
    /** Failures by operation, or `*` for all. */
    troubles,
    handle: async (request: IncomingMessage, response: ServerResponse) => {
      const input = (await json(request)) as Record<string, string>
      const target = request.headers['x-amz-target']
      if (target === undefined) {
        channels.push({ path: request.url ?? '', headers: request.headers })
        return void response.writeHead(404).end()
      }
      const operation = String(target).split('.')[1] ?? ''
      seen.push({ operation, input, headers: request.headers })
      const trouble = troubles.get(operation) ?? troubles.get('*')
      if (trouble === 'away') return void response.destroy()
      if (trouble) {
        response.writeHead(trouble.status)
        return void response.end(JSON.stringify({ __type: trouble.code, message: 'on purpose' }))
      }
      if (isEndOf(operation, input)) drop(input['MessageId'])
      const polled = operation === 'GetMessages' ? { Messages: await nextMessages() } : undefined
      response.end(JSON.stringify(polled ?? answers[operation] ?? {}))
    },
    sendRaw: (topic: string, instanceId: string, payload: string) =>
      send(topic, instanceId, randomUUID(), payload),
    sendCommand({
      instanceId,
      content = runShellScript,
      parameters = {},
      commandId = randomUUID(),
    }: Command): string {
      const payload = {
        CommandId: commandId,
        DocumentName: 'AWS-RunShellScript',
        DocumentContent: content,
        Parameters: parameters,
      }
      return send('aws.ssm.sendCommand', instanceId, commandId, JSON.stringify(payload))
    },
    cancel: (instanceId: string, target: string) =>
      send('aws.ssm.cancelCommand', instanceId, randomUUID(), JSON.stringify({ CancelMessageId: target })),
    /** The final reply to a message. */
    async final(messageId: string): Promise<Reply> {
      await eventually(() => repliesTo(messageId).some(isFinal) || JSON.stringify(repliesTo(messageId)), 10)
      const last = repliesTo(messageId).find(isFinal)
      if (!last) throw new Error('it was there a moment ago')
      return last
    },
  }
}
