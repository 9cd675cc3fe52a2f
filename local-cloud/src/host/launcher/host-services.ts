import { once } from 'node:events'
import { type IncomingMessage, type RequestListener, request } from 'node:http'
import { buffer } from 'node:stream/consumers'
import { describeError, UserError } from '../../../../src/runtime/errors.ts'

// What only the launcher can do for the cloud, because it runs in the host's network. They talk HTTP over a Unix socket.

type Service = '/dns/udp' | '/dns/tcp' | '/releases'
export type HostServices = Partial<Record<Service, (body: Buffer) => Promise<Buffer | string>>>

export const serveHostServices =
  (services: HostServices): RequestListener =>
  (request, response) => {
    const service = services[request.url as Service]
    if (!service) return void response.writeHead(405).end()
    buffer(request)
      .then(service)
      .then(
        (answer) => response.end(answer),
        (error: unknown) => response.writeHead(502).end(describeError(error)),
      )
  }

/** @throws UserError with the launcher's description of a failure */
export async function askLauncher(socketPath: string, path: Service, body: Buffer | string): Promise<Buffer> {
  const sent = request({ socketPath, path, method: 'POST', agent: false }).end(body)
  const [response] = (await once(sent, 'response')) as [IncomingMessage]
  const answer = await buffer(response)
  if (response.statusCode !== 200) throw new UserError(answer.toString())
  return answer
}
