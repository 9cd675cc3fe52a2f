import { createSocket, type RemoteInfo } from 'node:dgram'
import { type Answer, AUTHORITATIVE_ANSWER, decode, encode, type Packet, RECURSION_DESIRED } from 'dns-packet'

export type Names = Readonly<Record<string, readonly string[]>>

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

/** The VPC's DNS resolver on UDP 53. `names` is called for each query. */
export function startResolver(address: string, names: (asker: string) => Names): Promise<void> {
  const socket = createSocket('udp4')
  socket.on('message', (message: Buffer, from: RemoteInfo) => {
    const reply = replyTo(message, names(from.address))
    if (reply) socket.send(reply, from.port, from.address)
  })
  return new Promise((resolve, reject) => {
    socket.once('error', reject)
    socket.bind(53, address, () => resolve())
  })
}

/** Undefined for an invalid query, which gets no answer. */
function replyTo(message: Buffer, names: Names): Buffer | undefined {
  try {
    return encode(answerQuery(decode(message), names))
  } catch {
    return undefined
  }
}
