import { type IncomingMessage, request as requestHttp } from 'node:http'
import { request as requestHttps } from 'node:https'
import { text } from 'node:stream/consumers'
import { anySignal } from './any-signal.ts'
import { explainTlsError } from './explain-tls-error.ts'
import { publicAgent } from './proxy-agent.ts'
import { assertAvailable, type RetryOptions, retryRequest } from './retry-request.ts'
import { originOf } from './shown-url.ts'

export interface HttpAnswer {
  readonly status: number
  /** The target of a redirect. Redirects are not followed. */
  readonly location: string
  /** The Retry-After header, or empty. */
  readonly retryAfter: string
  readonly text: string
}

interface HttpOptions {
  readonly method: string
  /** The timeout of one attempt. */
  readonly timeoutMs: number
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: string
  readonly signal?: AbortSignal | undefined
}

/**
 * Sends a request once, through the runner's proxy if there is one, which Node's fetch ignores.
 * @throws UserError if the server's certificate is rejected; Error if there is no response in time
 */
export function httpRequest(url: string, options: HttpOptions): Promise<HttpAnswer> {
  const { method, timeoutMs, headers, body, signal } = options
  const request = url.startsWith('https:') ? requestHttps : requestHttp
  const timeout = AbortSignal.timeout(timeoutMs)
  return new Promise((resolve, reject) => {
    const settings = {
      method,
      agent: publicAgent(url),
      headers: { 'user-agent': 'rke2-action', ...headers },
      signal: signal ? anySignal(signal, timeout) : timeout,
    }
    const fail = (cause: unknown) =>
      reject(
        timeout.aborted
          ? new Error(`no response within ${timeoutMs / 1000} s`, { cause })
          : explainTlsError(cause, new URL(url).host),
      )
    request(url, settings, (response) => answerOf(response).then(resolve, fail))
      .on('error', fail)
      .end(body)
  })
}

/**
 * Sends a request to the internet, and retries it while the server is unavailable or the connection fails.
 * @throws as `retryRequest`
 */
export const fetchWithRetry = (url: string, options: HttpOptions & RetryOptions): Promise<HttpAnswer> =>
  retryRequest(
    originOf(url),
    async () => {
      const answer = await httpRequest(url, options)
      assertAvailable(answer.status, answer.retryAfter)
      return answer
    },
    options,
  )

const answerOf = async (response: IncomingMessage): Promise<HttpAnswer> => ({
  status: response.statusCode ?? 0,
  location: response.headers.location ?? '',
  retryAfter: response.headers['retry-after'] ?? '',
  text: await text(response),
})
