import { type IncomingMessage, request as requestHttp } from 'node:http'
import { request as requestHttps } from 'node:https'
import { text } from 'node:stream/consumers'
import { anySignal } from './any-signal.ts'
import { explainTlsError } from './explain-tls-error.ts'
import { publicAgent } from './proxy-agent.ts'

export interface HttpAnswer {
  readonly status: number
  /** The target of a redirect. Redirects are not followed. */
  readonly location: string
  readonly text: string
}

/**
 * Sends a request, through the runner's proxy if there is one, which Node's fetch ignores.
 * @throws UserError if the server's certificate is rejected; Error if there is no response in time
 */
export function httpRequest(
  url: string,
  options: {
    method: string
    timeoutMs: number
    headers?: Readonly<Record<string, string>>
    body?: string
    signal?: AbortSignal
  },
): Promise<HttpAnswer> {
  const { method, timeoutMs, headers, body, signal } = options
  const request = url.startsWith('https:') ? requestHttps : requestHttp
  return new Promise((resolve, reject) => {
    const settings = {
      method,
      agent: publicAgent(url),
      headers: { 'user-agent': 'rke2-action', ...headers },
      signal: signal ? anySignal(signal, AbortSignal.timeout(timeoutMs)) : AbortSignal.timeout(timeoutMs),
    }
    request(url, settings, (response) => answerOf(response).then(resolve, reject))
      .on('error', (error) => reject(explainTlsError(error, new URL(url).host)))
      .end(body)
  })
}

const answerOf = async (response: IncomingMessage): Promise<HttpAnswer> => ({
  status: response.statusCode ?? 0,
  location: response.headers.location ?? '',
  text: await text(response),
})
