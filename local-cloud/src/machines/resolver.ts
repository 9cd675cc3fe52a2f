import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { createServer, type Socket } from 'node:net'
import { type Answer, AUTHORITATIVE_ANSWER, decode, encode, type Packet, RECURSION_DESIRED } from 'dns-packet'
import { readFrames, toFrame } from './dns-frames.ts'

export type Names = Readonly<Record<string, readonly string[]>>

const SERVFAIL = 2
const NXDOMAIN = 3
// Shorter than for the NLB's real records, so that a changed address is seen within a second.
const TTL_SECONDS = 1

/** Answers a query. Known names have only A records; unknown names get NXDOMAIN. */
export function answerQuery(query: Packet, names: Names): Packet {
  const question = query.questions?.[0]
  const addresses = question && names[question.name.toLowerCase()]
  const answers: Answer[] =
    question && addresses && question.type === 'A'
      ? addresses.map((data) => ({ type: 'A', name: question.name, ttl: TTL_SECONDS, data }))
      : []
  return {
    type: 'response',
    id: query.id ?? 0,
    flags: RECURSION_DESIRED | AUTHORITATIVE_ANSWER | (addresses ? 0 : NXDOMAIN),
    questions: query.questions ?? [],
    answers,
  }
}

/** Asks the host's resolver. */
export type Forward = (transport: 'udp' | 'tcp', query: Buffer) => Promise<Buffer>

/**
 * The VPC's DNS resolver, on UDP and TCP 53. `names` is called for each query.
 * @param forward answers for the names that the VPC doesn't have
 */
export async function startResolver(
  address: string,
  names: (asker: string) => Names,
  forward?: Forward,
): Promise<void> {
  const udp = createSocket('udp4').on('message', async (message, from) => {
    const reply = await replyTo(message, names(from.address), forward?.bind(undefined, 'udp'))
    // The machine may be gone by now.
    if (reply) udp.send(reply, from.port, from.address, () => undefined)
  })
  const serve = async (client: Socket) => {
    for await (const message of readFrames(client)) {
      const reply = await replyTo(message, names(client.remoteAddress ?? ''), forward?.bind(undefined, 'tcp'))
      if (reply) client.write(toFrame(reply))
    }
  }
  const tcp = createServer((client) => void serve(client).catch(() => client.destroy()))
  await Promise.all([once(udp.bind(53, address), 'listening'), once(tcp.listen(53, address), 'listening')])
}

/** Undefined for an invalid query, which gets no answer. */
export async function replyTo(
  message: Buffer,
  names: Names,
  forward?: (query: Buffer) => Promise<Buffer>,
): Promise<Buffer | undefined> {
  try {
    const query = decode(message)
    const own = answerQuery(query, names)
    if (!forward || !((own.flags ?? 0) & NXDOMAIN)) return encode(own)
    return await forward(message).catch(() => encode({ ...own, flags: RECURSION_DESIRED | SERVFAIL }))
  } catch {
    return undefined
  }
}
