import { Agent, request } from 'node:https'
import { createSecureContext } from 'node:tls'
import { checkCaHash, parseToken } from '../token.ts'

/** A client of the server at `https://host:9345`, with its CA and credentials. */
export interface Supervisor {
  url: string
  ca: string
  /** Gets parsed JSON. @throws Error with the server's message, or Go's message for a failed connection */
  get(path: string, headers?: Record<string, string>): Promise<unknown>
  getText(path: string): Promise<string>
}

/** RKE2's warning for a short token, with which the CA can't be verified. */
const UNCHECKED_CA =
  "Cluster CA certificate is not trusted by the host CA bundle, but the token does not include a CA hash. Use the full token from the server's node-token file to enable Cluster CA validation."

/**
 * Fetches the server's CA, verifies it with the token's hash, and returns a client for `user`.
 * @throws Error with RKE2's messages: `failed to get CA certs: …`, `token CA hash does not match …`.
 */
export async function connectSupervisor(
  url: string,
  tokenText: string,
  user: 'server' | 'node',
  timeoutMs: number,
  warn: (message: string) => void,
): Promise<Supervisor> {
  const token = parseToken(tokenText, user)
  const ca = await fetchText(`${url}/cacerts`, {
    // Without `ca`, Node would parse all public authorities.
    agent: new Agent({ rejectUnauthorized: false, ca: [] }),
    timeoutMs,
  }).catch((error: Error) => {
    throw new Error(`failed to get CA certs: ${error.message}`)
  })
  checkCaHash(token, ca)
  if (!token.caHash) warn(UNCHECKED_CA)
  const agent = new Agent({ secureContext: createSecureContext({ ca }) })
  const authorization = `Basic ${Buffer.from(`${user}:${token.password}`).toString('base64')}`
  const text = (path: string, headers: Record<string, string> = {}) =>
    fetchText(`${url}${path}`, { agent, timeoutMs, headers: { authorization, ...headers } })
  return {
    url,
    ca,
    get: async (path, headers) => JSON.parse(await text(path, headers)) as unknown,
    getText: (path) => text(path),
  }
}

interface Fetch {
  agent: Agent
  timeoutMs: number
  headers?: Record<string, string>
}

function fetchText(url: string, { agent, timeoutMs, headers = {} }: Fetch): Promise<string> {
  return new Promise((resolve, reject) => {
    const call = request(url, { agent, headers, signal: AbortSignal.timeout(timeoutMs) }, (response) => {
      let body = ''
      response.setEncoding('utf8').on('data', (chunk: string) => {
        body += chunk
      })
      response.once('end', () => {
        if (response.statusCode === 200) resolve(body)
        else reject(new Error(messageOf(body)))
      })
    })
    call.once('error', (error) => reject(new Error(`Get "${url}": ${toGoError(error, url)}`)))
    call.end()
  })
}

function messageOf(body: string): string {
  try {
    return (JSON.parse(body) as { message?: string }).message ?? body
  } catch {
    return body
  }
}

const dialFaults: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connect: connection refused',
  EHOSTUNREACH: 'connect: no route to host',
  ENETUNREACH: 'connect: network is unreachable',
  ETIMEDOUT: 'connect: connection timed out',
}

/** Converts Node's connection errors to Go's messages, which RKE2 shows and by which causes are recognized. */
function toGoError(error: Error & { code?: string; address?: string; port?: number }, url: string): string {
  const { code = '', message } = error
  const host = new URL(url).hostname
  const dial = dialFaults[code]
  if (dial) return `dial tcp ${error.address ?? host}:${error.port ?? new URL(url).port}: ${dial}`
  if (code === 'ABORT_ERR')
    return 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)'
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN') return `dial tcp: lookup ${host}: no such host`
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return `tls: failed to verify certificate: x509: certificate is not valid for ${host}`
  if (/CERT|SELF_SIGNED|UNABLE_TO/.test(code))
    return 'tls: failed to verify certificate: x509: certificate signed by unknown authority'
  if (code === 'ECONNRESET' || code === 'EPIPE') return 'EOF'
  return message
}
