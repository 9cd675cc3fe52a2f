import { once } from 'node:events'
import { createServer, type RequestListener, request as requestHttp } from 'node:http'
import { request as requestHttps } from 'node:https'
import { connect, type Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import { getProxyUrl } from '@actions/http-client/lib/proxy'
import { describeCause } from '../../../../src/runtime/retry-request.ts'

/** Connection timeout for registries, milliseconds. */
const CONNECT_MS = 15_000

/** Opens a connection to a registry on behalf of a machine's containerd. */
export type Dial = (host: string, port: number) => Promise<Duplex>

/**
 * The proxy for image pulls, which also works without an uplink. It listens on a Unix socket, which works across network namespaces, and supports
 * only CONNECT, so the registry's TLS passes through unread. The kubelet retries a pull that fails.
 * @param listener serves other requests, which only the cloud itself can send
 */
export async function serveImagePulls(
  socketPath: string,
  dial: Dial = dialRegistry,
  listener?: RequestListener,
): Promise<void> {
  const server = createServer(listener)
  server.on('connect', async ({ url = '' }, client: Duplex, head) => {
    client.on('error', () => client.destroy())
    try {
      const { hostname, port } = new URL(`https://${url}`)
      const registry = await dial(hostname, Number(port || 443))
      registry.on('error', () => client.destroy()).on('close', () => client.destroy())
      client.on('close', () => registry.destroy())
      client.write('HTTP/1.1 200 Connection established\r\n\r\n')
      registry.write(head)
      client.pipe(registry).pipe(client)
    } catch (error) {
      client.end(`HTTP/1.1 502 ${describeCause(error).replace(/[^ -~]/g, ' ')}\r\n\r\n`)
    }
  })
  // This server must not keep the process running.
  server.listen(socketPath).unref()
  await once(server, 'listening')
}

/** Connects directly, or through this host's own proxy. @throws Error for any port but 443, and for this host itself */
export const dialRegistry: Dial = async (host, port) => {
  if (port !== 443)
    throw new Error(`machines can connect to registries on port 443 only, not to ${host}:${port}`)
  const proxy = getProxyUrl(new URL(`https://${host}`))
  if (proxy) return throughProxy(proxy, `${host}:${port}`)
  const socket = connect({ host, port, timeout: CONNECT_MS })
  socket.once('timeout', () => socket.destroy(new Error(`${host} does not respond`)))
  await once(socket, 'connect')
  socket.setTimeout(0)
  if (!isOwn(socket)) return socket
  socket.destroy()
  throw new Error(`${host} is this host itself, which machines of the local cloud can't connect to`)
}

const isOwn = ({ remoteAddress, localAddress }: Socket) => remoteAddress === localAddress

async function throughProxy(proxy: URL, target: string): Promise<Duplex> {
  const request = proxy.protocol === 'https:' ? requestHttps : requestHttp
  const credentials = decodeURIComponent(`${proxy.username}:${proxy.password}`)
  const headers = {
    host: target,
    ...(proxy.username && { 'proxy-authorization': `Basic ${Buffer.from(credentials).toString('base64')}` }),
  }
  const tunnel = request(proxy, { method: 'CONNECT', path: target, headers, timeout: CONNECT_MS }).end()
  tunnel.once('timeout', () => tunnel.destroy(new Error(`the proxy ${proxy.host} does not respond`)))
  const [answer, socket] = (await once(tunnel, 'connect')) as [{ statusCode: number }, Socket]
  socket.setTimeout(0)
  if (answer.statusCode === 200) return socket
  socket.destroy()
  throw new Error(`the proxy ${proxy.host} returned ${answer.statusCode} for ${target}`)
}
