import type { Certificate, TLSSocket } from 'node:tls'

/** The caller: the common name and the organizations of a verified client certificate. */
export interface Identity {
  user: string
  groups: readonly string[]
}

// Reading a certificate costs more than most requests.
const subjects = new WeakMap<TLSSocket, Certificate>()

/** Undefined without a valid client certificate: anonymous requests are disabled, as in RKE2. */
export function identify(socket: TLSSocket): Identity | undefined {
  if (!socket.authorized) return undefined
  const subject = subjects.get(socket) ?? socket.getPeerCertificate().subject
  subjects.set(socket, subject)
  const { CN: user, O: organizations } = subject
  if (!user) return undefined
  return { user: [user].flat()[0] ?? '', groups: organizations ? [organizations].flat() : [] }
}
