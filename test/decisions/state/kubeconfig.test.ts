import { expect, test } from '@jest/globals'
import { parse, stringify } from 'yaml'
import { formatKubeconfig, parseKubeconfig } from '../../../src/decisions/state/kubeconfig.ts'
import { pemOf, storedKubeconfig } from './stored-kubeconfig.ts'

const server = 'https://demo.elb.eu-west-1.amazonaws.com:6443'
const stored = storedKubeconfig({ server })

function changed(cluster: object, user: object = {}) {
  const config = parse(stored)
  Object.assign(config.clusters[0].cluster, cluster)
  Object.assign(config.users[0].user, user)
  return stringify(config)
}

const rebuilt = parse(stored)
rebuilt.contexts[0].context.namespace = 'default'

test('the kubeconfig of RKE2 is built again, with a namespace for runners that are pods', () => {
  expect(parse(formatKubeconfig(parseKubeconfig(stored)))).toEqual(rebuilt)
})

test('fields that run programs, read files or redirect connections are dropped', () => {
  const text = changed(
    { 'proxy-url': 'http://proxy.test', 'insecure-skip-tls-verify': true, 'certificate-authority': '/a' },
    { exec: { command: 'touch' }, 'auth-provider': { name: 'oidc' }, tokenFile: '/a', 'client-key': '/a' },
  )
  expect(parse(formatKubeconfig(parseKubeconfig(text)))).toEqual(rebuilt)
})

test('a chain of certificates is kept, without text around it', () => {
  const [leaf, authority] = [pemOf('CERTIFICATE', 'leaf'), pemOf('CERTIFICATE', 'authority')]
  expect(parseKubeconfig(storedKubeconfig({ cert: `text\n${leaf}text\n${authority}` })).cert).toBe(
    leaf + authority,
  )
})

test.each([
  ['invalid server', changed({ server: 'http://demo.test:6443' })],
  ['invalid server', changed({ server: 'https://demo.test:443' })],
  ['invalid server', changed({ server: 'https://user@demo.test:6443' })],
  ['invalid server', changed({ server: 'https://demo.test:6443/path' })],
  ['invalid server', changed({ server: 'https://demo.test:6443\n' })],
  ['invalid server', changed({ server: 'https://1.2.3.999:6443' })],
  ['invalid certificate-authority-data', changed({ 'certificate-authority-data': btoa('text') })],
  ['invalid client-key-data', changed({}, { 'client-key-data': btoa(pemOf('CERTIFICATE', 'a')) })],
  ['invalid client-certificate-data', changed({}, { 'client-certificate-data': undefined })],
  ['invalid users', `${stored}- name: second\n`],
  ['it is not a kubeconfig', `${stored}    client-key-data: [secret`],
])('a kubeconfig is refused, without quoting it: %s (%#)', (message, text) => {
  expect(() => parseKubeconfig(text)).toThrow(new Error(message))
})

const at = (port: number) => ({ ...parseKubeconfig(stored), server: `https://127.0.0.1:${port}` })

test('each cluster of a job has its own context, and the latest is the current one', () => {
  const others = formatKubeconfig(at(1), { name: 'one' })
  expect(parse(formatKubeconfig(at(2), { name: 'two', others }))).toMatchObject({
    'current-context': 'two',
    clusters: [{ name: 'two' }, { name: 'one', cluster: { server: 'https://127.0.0.1:1' } }],
    contexts: [
      { name: 'two', context: { cluster: 'two', user: 'two' } },
      { name: 'one', context: { cluster: 'one', user: 'one' } },
    ],
  })
})

test('the context of an existing cluster is replaced', () => {
  const others = formatKubeconfig(at(1), { name: 'one' })
  expect(parse(formatKubeconfig(at(3), { name: 'one', others })).clusters).toEqual([
    expect.objectContaining({ cluster: expect.objectContaining({ server: 'https://127.0.0.1:3' }) }),
  ])
})
