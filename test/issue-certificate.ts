import { generateKeyPairSync, sign, X509Certificate } from 'node:crypto'

// Node reads certificates, but can't create them. Their structure is in RFC 5280, section 4.1.

const TAGS = { integer: 2, bits: 3, octets: 4, oid: 6, text: 12, time: 24, sequence: 48, set: 49 }
const FIELDS = { dnsName: 0x82, version: 0xa0, extensions: 0xa3 }

function der(tag: number, ...parts: (Buffer | string | number[])[]): Buffer {
  const body = Buffer.concat(parts.map((part) => Buffer.from(part)))
  const size = body.length
  const length = size < 128 ? [size] : size < 256 ? [0x81, size] : [0x82, size >> 8, size & 255]
  return Buffer.from([tag, ...length, ...body])
}
const sequence = (...parts: Buffer[]) => der(TAGS.sequence, ...parts)

const ED25519 = sequence(der(TAGS.oid, [43, 101, 112]))
const COMMON_NAME = der(TAGS.oid, [85, 4, 3])
const ALTERNATIVE_NAMES = der(TAGS.oid, [85, 29, 17])
const BASIC_CONSTRAINTS = der(TAGS.oid, [85, 29, 19])
const TRUE = Buffer.from([1, 1, 255])

const extension = (id: Buffer, ...values: Buffer[]) => sequence(id, der(TAGS.octets, sequence(...values)))
const startOf = (year: number) => der(TAGS.time, `${year}0101000000Z`)

/** A key and a certificate in PEM format. Without an issuer it is self-signed, and can issue others. */
export function issueCertificate(names: string[], { issuer = undefined, isExpired = false } = {}) {
  const { publicKey, privateKey } = generateKeyPairSync('ed25519')
  const subject = sequence(der(TAGS.set, sequence(COMMON_NAME, der(TAGS.text, names[0]))))
  const extensions = sequence(
    extension(ALTERNATIVE_NAMES, ...names.map((name) => der(FIELDS.dnsName, name))),
    extension(BASIC_CONSTRAINTS, ...(issuer ? [] : [TRUE])),
  )
  const content = sequence(
    der(FIELDS.version, der(TAGS.integer, [2])),
    der(TAGS.integer, [1]),
    ED25519,
    issuer?.subject ?? subject,
    sequence(startOf(2000), startOf(isExpired ? 2001 : 2200)),
    subject,
    publicKey.export({ type: 'spki', format: 'der' }),
    der(FIELDS.extensions, extensions),
  )
  const signature = der(TAGS.bits, [0], sign(null, content, issuer?.key ?? privateKey))
  return {
    subject,
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }),
    cert: new X509Certificate(sequence(content, ED25519, signature)).toString(),
  }
}
