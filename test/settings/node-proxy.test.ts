import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { bootScript } from '../../src/platform/nodes/boot.ts'
import { readRequest } from '../../src/settings/read-request.ts'
import { nodeCa, nodeProxy } from '../../src/settings/values/node-proxy.ts'
import { issueCertificate } from '../issue-certificate.ts'

const { cert, key } = issueCertificate(['Company'])

test.each([
  ['http://proxy.corp:3128/', 'http://proxy.corp:3128'],
  [' HTTP://Proxy.corp\r\n', 'http://proxy.corp:80'],
  [
    'http://proxy:3128, *.corp,registry.example\n198.51.100.0/24',
    'http://proxy:3128 .corp registry.example 198.51.100.0/24',
  ],
  [['http://proxy:3128', '.corp'], 'http://proxy:3128 .corp'],
  ["http://CORP%5Cci:it's,$x@proxy:3128", 'http://CORP%5Cci:it%27s,$x@proxy:3128'],
  ['none', ''],
])('node-proxy %j is read, and reads the same once it is stored', (given, expected) => {
  expect([nodeProxy.parse(given), nodeProxy.parse(expected)]).toEqual([expected, expected])
})

test.each([
  'proxy:3128',
  'socks5://proxy:1080',
  'http://ci:hunter/2@proxy',
  'http://ci:hunter 2@proxy',
  'http://proxy hunter$(id)',
])('node-proxy %j is refused, and not quoted', (given) => {
  const { error } = nodeProxy.safeParse(given)
  expect(error.issues.map(({ message }) => message.includes('hunter'))).toEqual([false])
})

test('node-ca keeps only the certificates of a file as Windows saves it', () => {
  const directory = mkdtempSync(join(tmpdir(), 'node-ca-'))
  const file = join(directory, 'company.pem')
  writeFileSync(file, `\ufeffBag Attributes\n${key}${cert}`.replaceAll('\n', '\r\n'), 'utf16le')
  const read = nodeCa.parse(file)
  rmSync(directory, { recursive: true })
  expect(read).toMatch(/^-----BEGIN CERTIFICATE-----\n[\w+/=\n]+-----END CERTIFICATE-----$/)
  expect([nodeCa.parse(read), nodeCa.parse(cert.replaceAll('\n', ' '))]).toEqual([read, read])
})

test.each([
  [key, 'no PEM certificate'],
  [cert.replace(/\n.{20}/, '\n'), 'damaged'],
  [cert.repeat(40), 'root CA'],
  ['missing.pem', 'missing.pem'],
])('a node-ca that can’t work is refused (%#)', (given, cause) => {
  expect(nodeCa.safeParse(given).error.message).toContain(cause)
})

const userDataOf = (settings: object) =>
  bootScript(readRequest({ 'cluster-name': 'shop', ...settings }).spec, {
    version: 'v1.37.4+rke2r1',
    expiresAt: 0,
  })

test('the longest values fit user data', () => {
  const settings = {
    'node-proxy': `http://proxy:3128 ${'h'.repeat(1980)}`,
    'node-ca': cert.repeat(Math.floor(6144 / nodeCa.parse(cert).length - 0.1)),
  }
  expect(userDataOf(settings)).toContain('http://proxy:3128')
})

test.each([
  { 'node-proxy': 'http://ci:hunter2@proxy.corp' },
  { 'node-proxy': 'http://proxy.corp', 'create-endpoints': true },
])('user data has nothing of a proxy that the SSM agent does not use: %j', (settings) => {
  expect(userDataOf({ ...settings, 'node-ca': cert })).not.toMatch(/proxy\.corp|CERTIFICATE/)
})
