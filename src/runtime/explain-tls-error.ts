import { messageOf, UserError } from './errors.ts'

interface TlsHint {
  readonly what: (host: string) => string
  readonly hint: string
}

const certificate = (is: string, hint: string): TlsHint => ({
  what: (host) => `the certificate of ${host} ${is}`,
  hint,
})

const UNKNOWN_AUTHORITY = certificate(
  'is from an authority that this machine doesn’t trust',
  'If the authority is your company’s or a proxy’s, set AWS_CA_BUNDLE to a PEM file with its certificate.',
)
const CHECK_CLOCK = 'Check the clock of this machine. If it is right,'

// Error codes of Node.js (documentation of tls, "X509 certificate error codes").
const FAULTS: Readonly<Record<string, TlsHint>> = {
  UNABLE_TO_GET_ISSUER_CERT: UNKNOWN_AUTHORITY,
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: UNKNOWN_AUTHORITY,
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: UNKNOWN_AUTHORITY,
  SELF_SIGNED_CERT_IN_CHAIN: UNKNOWN_AUTHORITY,
  CERT_UNTRUSTED: UNKNOWN_AUTHORITY,
  DEPTH_ZERO_SELF_SIGNED_CERT: certificate(
    'is self-signed',
    'If you know this server, set AWS_CA_BUNDLE to a PEM file with that certificate.',
  ),
  CERT_HAS_EXPIRED: certificate(
    'or of its authority has expired',
    `${CHECK_CLOCK} renew the certificate on the server, or the authority’s in AWS_CA_BUNDLE.`,
  ),
  CERT_NOT_YET_VALID: certificate('is not valid yet', `${CHECK_CLOCK} the server needs another certificate.`),
  ERR_TLS_CERT_ALTNAME_INVALID: certificate(
    'is for another name',
    'Use a name that is in the certificate, for example in AWS_ENDPOINT_URL. If the name is right, another server responded, such as a proxy or a captive portal.',
  ),
  // A server that answers in plain text.
  EPROTO: {
    what: (host) => `${host} doesn’t speak TLS as expected`,
    hint: 'Check the port, and whether the address begins with http:// instead of https://, also in HTTPS_PROXY.',
  },
}

const OTHER_FAULT = certificate('was rejected', 'The server needs another certificate.')

/**
 * Explains why there is no secure connection to a server. Returns any other error unchanged.
 * @param host undefined if it is not known
 */
export function explainTlsError(error: unknown, host = 'the server'): unknown {
  const code = String((error as { code?: unknown } | undefined)?.code ?? '')
  const fault =
    FAULTS[code] ?? (/^(CERT_|CA_|EE_|INVALID_CA|INVALID_PURPOSE)/.test(code) ? OTHER_FAULT : undefined)
  if (!fault) return error
  return new UserError(`${fault.what(host)}: ${messageOf(error)}`, {
    code: 'tls-failed',
    hint: fault.hint,
    cause: error,
  })
}
