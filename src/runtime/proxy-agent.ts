import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import type { Agent } from 'node:http'
import { Agent as HttpsAgent } from 'node:https'
import * as tls from 'node:tls'
import { getProxyUrl } from '@actions/http-client/lib/proxy'
import { HttpsProxyAgent } from 'https-proxy-agent'
import { messageOf, UserError } from './errors.ts'

// Keep connections open: waits poll every few seconds.
const KEEP = { keepAlive: true }

/** Node.js drops a new socket that has unread data, such as a quick answer to the TLS handshake. So a request gets it only after that. */
class TunnelAgent extends HttpsProxyAgent<string> {
  override async connect(...args: Parameters<HttpsProxyAgent<string>['connect']>) {
    const socket = await super.connect(...args)
    if (socket instanceof tls.TLSSocket) await once(socket, 'secureConnect')
    return socket
  }
}

/**
 * The agent for requests through the runner's proxy: reads HTTPS_PROXY, HTTP_PROXY and NO_PROXY as GitHub's own actions do.
 * Undefined when no proxy applies.
 */
export function proxyAgent(url: string): HttpsProxyAgent<string> | undefined {
  const proxy = getProxyUrl(new URL(url))
  return proxy && new TunnelAgent(proxy, { ...KEEP, ...trusted() })
}

/** The proxy's host and port, without its password. Undefined when no proxy applies. */
export const proxyHost = (url: string): string | undefined => getProxyUrl(new URL(url))?.host

/**
 * The agent for requests to a public service, or to one of the user's company: through the proxy, and with the authorities in AWS_CA_BUNDLE.
 * Undefined when neither applies.
 * @throws UserError if AWS_CA_BUNDLE is not a file with certificates
 */
export function publicAgent(url: string): Agent | undefined {
  const agent = proxyAgent(url)
  // The constructor's options are for the connection to the proxy only.
  if (agent) Object.assign(agent.options, trusted())
  if (agent || !url.startsWith('https:') || !ownAuthorities()) return agent
  return new HttpsAgent({ ...KEEP, ...trusted() })
}

/** @throws UserError if AWS_CA_BUNDLE is not a file with certificates */
export const validateAuthorities = (): void => void ownAuthorities()

const trusted = () => {
  const secureContext = ownAuthorities()
  return secureContext ? { secureContext } : {}
}

let cached: { readonly file: string; readonly context: tls.SecureContext } | undefined

/**
 * The authorities in `AWS_CA_BUNDLE`, which the AWS CLI reads too, and those that Node.js trusts. Undefined if the variable is not set.
 * Kept for the whole run, since parsing them takes milliseconds.
 * @throws UserError if the file can't be read, or contains no certificate
 */
function ownAuthorities(): tls.SecureContext | undefined {
  const file = process.env['AWS_CA_BUNDLE']
  if (!file) return undefined
  if (cached?.file !== file) cached = { file, context: createContext(file) }
  return cached.context
}

function createContext(file: string): tls.SecureContext {
  try {
    // OpenSSL gets the bytes as they are, and skips a byte-order mark and comments in any encoding.
    const own = readFileSync(file)
    if (!own.includes('CERTIFICATE-----')) throw new Error('it contains no certificate in PEM format')
    // The option `ca` replaces all that Node.js trusts by itself.
    return tls.createSecureContext({ ca: [...tls.getCACertificates(), own] })
  } catch (cause) {
    throw new UserError(`AWS_CA_BUNDLE: can’t use ${file}: ${messageOf(cause)}`, {
      code: 'ca-bundle-invalid',
      hint: 'Set the variable to a PEM file with the certificates of your authority, or remove it.',
      cause,
    })
  }
}
