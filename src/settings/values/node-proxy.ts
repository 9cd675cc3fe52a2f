import { X509Certificate } from 'node:crypto'
import * as z from 'zod'
import { normalText } from '../../runtime/decode-text.ts'
import { readTextFile } from '../../runtime/read-text-file.ts'

/** The two parts of `node-proxy`. */
export interface NodeProxy {
  /** Empty without a proxy. */
  readonly url: string
  /** The names and ranges that the user wants to be reached without it. */
  readonly direct: readonly string[]
  readonly hasLogin: boolean
}

export function parseNodeProxy(value: string): NodeProxy {
  const [url = '', ...direct] = value.split(' ')
  return { url, direct, hasLogin: url.includes('@') }
}

const DIRECT_HOST = /^\.?[\w.:-]+(\/\d{1,3})?$/

/** The URL of a proxy and the hosts to reach without it, separated by spaces. Messages quote nothing, because any part may be of a password. */
export const nodeProxy = z
  .union([z.string(), z.array(z.string()).transform((items) => items.join(' '))], {
    error: 'must be the URL of a proxy, such as http://proxy.corp:3128',
  })
  .pipe(z.string().max(2000, 'can have at most 2,000 characters'))
  .transform((value, context) => {
    // A comma before the last @ is part of the password.
    const [, first = '', rest = ''] = /^((?:\S*@)?[^\s,]*)(.*)$/s.exec(value.trim()) ?? []
    if (['', 'none'].includes(first)) return ''
    const url = URL.parse(first)
    const direct = rest.split(/[\s,]+/).flatMap((host) => host.replace(/^\*\./, '.') || [])
    if (!url || !/^https?:$/.test(url.protocol) || `${url.pathname}${url.search}${url.hash}` !== '/')
      context.addIssue(
        'must begin with the URL of a proxy, such as http://proxy.corp:3128. Percent-encode the special characters of a password',
      )
    else if (!direct.every((host) => DIRECT_HOST.test(host)))
      context.addIssue('after the URL, it may only have host names, domains and address ranges')
    // Programs disagree about the default port of a proxy.
    const port = url?.port || (url?.protocol === 'https:' ? '443' : '80')
    const login = url?.username ? `${url.username}:${url.password}@`.replaceAll("'", '%27') : ''
    return [`${url?.protocol}//${login}${url?.hostname}:${port}`, ...direct].join(' ')
  })

// User data has room for 16 kB.
const MAX_CERTIFICATES_BYTES = 6144

const PEM = /-----BEGIN CERTIFICATE-----([^-]*)-----END CERTIFICATE-----/g

/** Certificates as PEM, or the path of a file with them. The result has only the certificates, so a private key in that file goes nowhere. */
export const nodeCa = z
  .string({ error: 'must be PEM certificates, or the path of a file with them' })
  .transform((value, context) => {
    if (['', 'none'].includes(value.trim())) return ''
    const read = value.includes('-----') ? { text: normalText(value) } : readTextFile(value)
    const result = 'text' in read ? readCertificates(read.text) : read
    if ('fault' in result) context.addIssue(result.fault)
    return 'text' in result ? result.text : ''
  })

function readCertificates(text: string): { text: string } | { fault: string } {
  const encoded = [...text.matchAll(PEM)].map(([, base64 = '']) => Buffer.from(base64, 'base64'))
  if (!encoded.length)
    return { fault: 'has no PEM certificate. To convert a binary one, run openssl x509 -inform der -in FILE' }
  try {
    const pem = encoded.map((der) => new X509Certificate(der).toString().trim()).join('\n')
    return pem.length > MAX_CERTIFICATES_BYTES
      ? { fault: `has ${encoded.length} certificates, which exceed 6 KiB. Give only your company’s root CA` }
      : { text: pem }
  } catch {
    return { fault: 'has a damaged certificate' }
  }
}
