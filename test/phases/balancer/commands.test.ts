import { expect, test } from '@jest/globals'
import { healthProtocol } from '../../../src/decisions/balancer/health-protocol.ts'
import { SHARED_TOKEN } from '../../migrations/recordings.ts'
import { running, start } from '../../operations/running.ts'

const THREE = '--servers 3 --agents 0'
const HTTPS = { path: '/readyz', codes: '200-499' }
const checksOf = ({ targetGroups }) => [...targetGroups.values()].map(({ healthCheck }) => healthCheck.https)

test('the API servers are checked with HTTPS, until a setting leaves them only TLS 1.3', async () => {
  const { ok, world } = await running(THREE)
  expect(checksOf(world)).toEqual([HTTPS, HTTPS])
  expect((await ok('up shop')).calls).not.toContain('ModifyTargetGroup')
  const { calls } = await ok(
    "upgrade shop --rke2-config '{kube-apiserver-arg: [tls-min-version=VersionTLS13]}'",
  )
  expect(checksOf(world)).toEqual([undefined, undefined])
  expect(calls.lastIndexOf('ModifyTargetGroup')).toBeLessThan(calls.indexOf('SendCommand download-rke2'))
})

test.each(['up shop', 'upgrade shop'])(
  '%s gives HTTPS checks to a cluster that has TCP checks',
  async (line) => {
    const { ok, world } = await start({ from: `${SHARED_TOKEN}-groups` })
    await ok(line)
    expect(checksOf(world)).toEqual([HTTPS, HTTPS])
  },
)

test.each([
  ['fast', [], 'HTTPS'],
  ['classic', [], 'TCP'],
  ['fast', ['tls-min-version=VersionTLS12'], 'HTTPS'],
  ['fast', ['tls-cipher-suites=TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256'], 'HTTPS'],
  ['fast', ['tls-cipher-suites=TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305'], 'TCP'],
] as const)('health-check %s with %p is %s', (healthCheck, flags, protocol) => {
  const rke2ServerConfig = { 'kube-apiserver-arg+': [...flags] }
  expect(healthProtocol([{ healthCheck, rke2Config: {}, rke2ServerConfig }])).toBe(protocol)
})

test.each(['up shop', 'upgrade shop'])(
  'verify names the server that a killed upgrade has left out, and %s puts it back',
  async (line) => {
    const { ok, run, wait } = await running(THREE)
    await run('upgrade shop --restart', { signal: 'SIGKILL', at: /upgrade-rke2/ })
    await wait('20m')
    expect((await run('verify shop --checks balancer')).text).toMatch(/not a target: shop-server-\d:6443/)
    await ok(line)
    await ok('verify shop --checks balancer')
  },
)
