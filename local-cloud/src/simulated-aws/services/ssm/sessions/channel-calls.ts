import { randomUUID } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import { messageOf } from '../../../../../../src/runtime/errors.ts'
import { parseJson } from '../../../../../../src/runtime/parse-json.ts'
import { authenticate } from '../../../wire/authenticate.ts'
import { readAuthorization } from '../../../wire/authorization.ts'
import { jsonProtocol } from '../../../wire/json-protocol.ts'
import { models } from '../../../wire/models.ts'
import { perform } from '../../../wire/perform.ts'
import type { Protocol, Reply } from '../../../wire/protocol.ts'
import { urlParameters } from '../../../wire/router.ts'
import { AwsFault, type Call, type Handlers } from '../../../wire/service.ts'
import type { Authority } from '../../../wire/verify-caller.ts'
import { element, escapeXml } from '../../../wire/write-xml.ts'

export interface ChannelCallOptions {
  handlers: Handlers
  authority: Authority
  region: string
}

/** Requests are JSON and responses XML, as in the agent's own client. */
const protocol: Protocol = {
  ...jsonProtocol,
  succeed: ({ output }) => ({ status: 201, ...xml('Response', output as Record<string, string>) }),
  fail: ({ code, status = 400, message }) => ({
    status: code === 'AccessDeniedException' ? 403 : status,
    ...xml(code, { Message: message }),
  }),
}

function xml(name: string, members: Readonly<Record<string, string>>) {
  const inner = Object.entries(members).map(([key, value]) => element(key, escapeXml(value)))
  return { contentType: 'application/xml', body: element(name, inner.join('')) }
}

/** Whether the request is signed. Older clients don't sign it. */
export const isSigned = ({ headers, url = '/', method = 'GET' }: IncomingMessage): boolean =>
  readAuthorization(headers, urlParameters({ headers, url, method, body: Buffer.alloc(0) })) !== undefined

/** Runs an operation of `ssmmessages` for the channel in the path. Errors are returned as responses. */
export async function answerChannelCall(
  { handlers, authority, region }: ChannelCallOptions,
  { method = 'GET', url = '/', headers, socket }: IncomingMessage,
  { operation, channelId, body }: { operation: string; channelId: string; body: Uint8Array },
): Promise<Reply> {
  const request = { method, url, headers, body }
  const read = readAuthorization(headers, urlParameters(request))
  const authorization = read === 'incomplete' ? undefined : read
  const call: Call = {
    service: 'ssmmessages',
    operation,
    region: authorization?.region ?? region,
    accessKeyId: authorization?.accessKeyId,
    requestId: randomUUID(),
    sourceAddress: socket.remoteAddress,
  }
  const model = models.ssmmessages
  try {
    authenticate(authority, request, { service: 'ssmmessages', operation, authorization, body: '' })
    const input = JSON.stringify({
      ...(parseJson(new TextDecoder().decode(body)) as object),
      ChannelId: channelId,
    })
    return await perform({ handlers, call, body: input, model, protocol })
  } catch (error) {
    const mistake = `the local cloud failed: ${messageOf(error)}`
    const fault =
      error instanceof AwsFault ? error : new AwsFault('InternalServerError', mistake, { status: 500 })
    return protocol.fail(fault, { model, requestId: call.requestId })
  }
}
