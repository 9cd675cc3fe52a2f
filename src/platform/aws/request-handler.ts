import type { Agent as HttpsAgent } from 'node:https'
import { NodeHttpHandler } from '@smithy/node-http-handler'
import { proxyHost, publicAgent, validateAuthorities } from '../../runtime/proxy-agent.ts'

export type RequestHandler = Pick<NodeHttpHandler, 'handle' | 'destroy'>

export interface Destination {
  readonly protocol: string
  readonly hostname: string
  readonly port?: number | undefined
}

const originOf = ({ protocol, hostname, port }: Destination) =>
  `${protocol}//${hostname}${port ? `:${port}` : ''}`

/** The proxy that a request goes through. An error of the connection has it as `proxy`. */
export const proxyOf = (request: Destination): string | undefined =>
  request.protocol === 'https:' ? proxyHost(originOf(request)) : undefined

/**
 * Timeouts and proxy of a client. The SDK has no timeout by default, so a lost response would block the run until the job times out.
 * With only `requestTimeout` it logs a warning and keeps waiting. It also ignores proxy variables and AWS_CA_BUNDLE.
 * @param seconds the timeout until the response begins, and between its parts
 * @throws UserError if AWS_CA_BUNDLE is not a file with certificates
 */
export function requestHandler(seconds: number, connectSeconds: number): RequestHandler {
  validateAuthorities()
  const limits = {
    connectionTimeout: connectSeconds * 1000,
    requestTimeout: seconds * 1000,
    throwOnRequestTimeout: true,
    socketTimeout: seconds * 1000,
  }
  // NO_PROXY may name single services, such as those with a VPC endpoint.
  const byOrigin = new Map<string, NodeHttpHandler>()
  const create = (origin: string) => {
    const httpsAgent = origin.startsWith('https:')
      ? (publicAgent(origin) as HttpsAgent | undefined)
      : undefined
    return new NodeHttpHandler({ ...limits, ...(httpsAgent && { httpsAgent }) })
  }
  return {
    handle(request, options) {
      const origin = originOf(request)
      const handler = byOrigin.get(origin) ?? create(origin)
      byOrigin.set(origin, handler)
      return handler.handle(request, options).catch((error: unknown) => {
        const proxy = proxyOf(request)
        throw proxy && error instanceof Error ? Object.assign(error, { proxy }) : error
      })
    },
    destroy() {
      for (const handler of byOrigin.values()) handler.destroy()
    },
  }
}
