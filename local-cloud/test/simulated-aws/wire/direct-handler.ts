import { randomUUID } from 'node:crypto'
import { answer, type WireOptions } from '../../../src/simulated-aws/wire/create-wire.ts'
import type { Handlers } from '../../../src/simulated-aws/wire/service.ts'

/**
 * A request handler for the SDK's clients that gives each request to the wire without a socket, which takes a quarter of the time
 * of tests that make thousands of calls. Requests are still signed, serialized and checked.
 */
export const directHandler = (handlers: Handlers, options: WireOptions) => ({
  async handle(
    { method, path, query, headers, body = '' },
    { abortSignal: signal = new AbortController().signal } = {},
  ) {
    signal.throwIfAborted()
    const search = new URLSearchParams(query).toString()
    const request = {
      method,
      url: search ? `${path}?${search}` : path,
      headers,
      // The SDK warns when its own bytes are converted.
      body: typeof body === 'string' ? Buffer.from(body) : body,
    }
    const requestId = randomUUID()
    const origin = { requestId, signal, sourceAddress: '127.0.0.1', host: headers['host'] }
    const reply = await answer(handlers, options, request, origin)
    signal.throwIfAborted()
    if (!reply) throw Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' })
    const { status, contentType } = reply
    return {
      response: {
        statusCode: status,
        headers: { 'content-type': contentType, 'x-amzn-requestid': requestId },
        body: Buffer.from(reply.body),
      },
    }
  },
})
