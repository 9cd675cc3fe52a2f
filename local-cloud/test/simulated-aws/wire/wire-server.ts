import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { createWire, type WireOptions } from '../../../src/simulated-aws/wire/create-wire.ts'
import type { Handlers } from '../../../src/simulated-aws/wire/service.ts'

export interface WireServer {
  endpoint: string
  close: () => Promise<void>
}

/** The only valid access key, unless another authority is given. */
export const testKey = { accessKeyId: 'AKIALOCALCLOUD', secretAccessKey: 'secret/of+tests' }

const testAuthority: WireOptions['authority'] = {
  keyOf: (accessKeyId) => (accessKeyId === testKey.accessKeyId ? testKey : undefined),
  now: () => Date.now(),
}

/** Serves the AWS APIs on a loopback port. */
export async function startWireServer(
  handlers: Handlers,
  options: Partial<WireOptions> = {},
  wrap = (serve: ReturnType<typeof createWire>) => serve,
): Promise<WireServer> {
  const wire = wrap(createWire(handlers, { authority: testAuthority, ...options }))
  // Longer than a client on a slow host is silent, or its next request meets a connection that is being closed.
  const server: Server = createServer(
    { keepAliveTimeout: 60_000 },
    (request, response) => void wire(request, response),
  )
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo
  return {
    endpoint: `http://127.0.0.1:${port}`,
    close: async () => {
      server.closeAllConnections()
      await new Promise((resolve) => server.close(resolve))
    },
  }
}
