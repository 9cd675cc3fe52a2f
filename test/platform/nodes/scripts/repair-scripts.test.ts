import { generateKeyPairSync, privateDecrypt } from 'node:crypto'
import { expect, test } from '@jest/globals'
import {
  addServerName,
  findRecords,
  readServerTokens,
} from '../../../../src/platform/nodes/repair-scripts.ts'
import { createMachine, FAKE_SYSTEMCTL } from './machine.ts'

function machineWith(files: Record<string, string>) {
  const machine = createMachine({ systemctl: FAKE_SYSTEMCTL })
  for (const [path, text] of Object.entries(files))
    machine.enter(['sh', '-c', 'mkdir -p "$(dirname "$0")" && echo "$1" >"$0"', path, text])
  return machine
}

const SERVER = '/var/lib/rancher/rke2/server'
const CONFIG = '/etc/rancher/rke2/config.yaml'

test('tokens leave the server only encrypted, without their prefix', () => {
  const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  const script = readServerTokens(String(publicKey.export({ type: 'spki', format: 'pem' })))
  const { run, read } = machineWith({
    [`${SERVER}/token`]: 'K10ab12::server:of:servers',
    [`${SERVER}/agent-token`]: 'K10ab12::node:of-agents',
  })
  const { answer, stdout } = run(script)
  const decrypt = (text: string) => String(privateDecrypt(privateKey, Buffer.from(text, 'base64')))
  expect(Object.values(answer).map(decrypt)).toEqual(['of:servers', 'of-agents'])
  expect(stdout + read('/var/log/rke2-action.log')).not.toMatch(/of.(servers|agents)/)
  expect(machineWith({}).run(script).answer).toEqual({ token: '', agentToken: '' })
})

test('a server says what it has of the cluster’s parameters', () => {
  const { run } = machineWith({
    '/var/lib/rke2-action/kubeconfig.sha256': 'ab',
    '/var/lib/rke2-action/backups/config.json': '{"record":{"sealed":"c2VhbA=="}}',
    '/etc/rancher/rke2/registries.yaml': '{}',
  })
  expect(run(findRecords()).answer).toEqual({ hasPublished: true, hasRegistries: true, sealed: 'c2VhbA==' })
  expect(machineWith({}).run(findRecords()).answer).toEqual({
    hasPublished: false,
    hasRegistries: false,
    sealed: '',
  })
})

test.each([
  ['active', 1],
  ['inactive', 0],
])('a new name is added once, and restarts a server that is %s %d times', (state, restarts) => {
  const { run, read, calls, writeState } = machineWith({ [CONFIG]: 'node-name: s1' })
  writeState('state', `${state}\n`)
  for (const _ of [1, 2])
    expect(run(addServerName('new.example')).answer).toEqual({ isStarted: restarts > 0 })
  expect(read(CONFIG)).toBe('node-name: s1\ntls-san+:\n  - new.example\n')
  expect(calls().match(/systemctl restart/g) ?? []).toHaveLength(restarts)
})
