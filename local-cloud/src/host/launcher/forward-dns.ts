import { createSocket } from 'node:dgram'
import { getServers } from 'node:dns'
import { once } from 'node:events'
import { connect, isIP, isIPv6 } from 'node:net'
import { readFrames, toFrame } from '../../machines/dns-frames.ts'

export type Transport = 'udp' | 'tcp'

/** For each server, milliseconds. */
const ANSWER_MS = 2_000

/**
 * Sends a DNS message to this host's resolvers, one after another, and returns the first answer unread.
 * @param servers as Node.js lists them: `127.0.0.53`, or `[::1]:5353`
 * @throws Error when none answers
 */
export async function forwardDns(
  transport: Transport,
  query: Buffer,
  servers: readonly string[] = getServers(),
): Promise<Buffer> {
  const ask = transport === 'udp' ? askByUdp : askByTcp
  for (const server of servers) {
    const answer = await ask(addressOf(server), query).catch(() => undefined)
    if (answer) return answer
  }
  throw new Error(`none of this host’s DNS resolvers responds: ${servers.join(', ')}`)
}

interface Address {
  host: string
  port: number
}

function addressOf(server: string): Address {
  const [, host = server, port = '53'] = isIP(server) ? [] : (/^\[?(.*?)\]?:(\d+)$/.exec(server) ?? [])
  return { host, port: Number(port) }
}

async function askByUdp({ host, port }: Address, query: Buffer): Promise<Buffer> {
  const socket = createSocket(isIPv6(host) ? 'udp6' : 'udp4')
  try {
    socket.once('connect', () => socket.send(query)).connect(port, host)
    const [answer] = await once(socket, 'message', { signal: AbortSignal.timeout(ANSWER_MS) })
    return answer as Buffer
  } finally {
    socket.close()
  }
}

async function askByTcp(address: Address, query: Buffer): Promise<Buffer | undefined> {
  const socket = connect({ ...address, signal: AbortSignal.timeout(ANSWER_MS) })
  socket.write(toFrame(query))
  for await (const answer of readFrames(socket)) return answer
  return undefined
}
