import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Server } from 'node:net'

export interface Relay {
  port: number
  close(): void
}

/**
 * Forwards connections from a loopback port of the host to a Unix socket. The socket is a file, so this
 * works across network namespaces. Port 0 picks any free port.
 */
export async function openRelay(socket: string, port: number): Promise<Relay> {
  const server = createRelayServer(socket).listen(port, '127.0.0.1')
  await once(server, 'listening')
  return { port: (server.address() as AddressInfo).port, close: () => server.close() }
}

/** A server that forwards its connections to a Unix socket. It does not listen yet. */
export function createRelayServer(socket: string): Server {
  return createServer({ allowHalfOpen: true }, (client) => {
    const upstream = connect({ path: socket, allowHalfOpen: true })
    client.on('error', () => upstream.destroy()).on('close', () => upstream.destroy())
    upstream.on('error', () => client.resetAndDestroy()).on('close', () => client.destroySoon())
    client.pipe(upstream).pipe(client)
  })
}
