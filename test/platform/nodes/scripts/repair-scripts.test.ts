import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test } from '@jest/globals'
import { parse } from 'yaml'
import { findApplied } from '../../../../src/platform/nodes/find-applied.ts'
import { moveExpiry } from '../../../../src/platform/nodes/move-expiry.ts'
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

test('tokens leave the server without their prefix, and are not logged', () => {
  const script = readServerTokens()
  const { run, read } = machineWith({
    [`${SERVER}/token`]: 'K10ab12::server:of:servers',
    [`${SERVER}/agent-token`]: 'K10ab12::node:of-agents',
  })
  expect(Object.values(run(script).answer).map(atob)).toEqual(['of:servers', 'of-agents'])
  expect(read('/var/log/rke2-action.log')).not.toMatch(/of.(servers|agents)/)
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

/** A server whose certificate has these names. `renew` is what RKE2 does when it starts. */
function serverWith(config: string, state: string, names: string) {
  const machine = machineWith({ [CONFIG]: config, [`${SERVER}/tls/key`]: '' })
  const renew = (renewed: string) =>
    machine.enter([
      'sh',
      '-c',
      `cd ${SERVER}/tls && openssl req -x509 -newkey ed25519 -nodes -keyout key -subj /CN=a -addext subjectAltName=${renewed} -out serving-kube-apiserver.crt`,
    ])
  renew(names)
  machine.writeState('state', `${state}\n`)
  return { ...machine, renew, restarts: () => machine.calls().match(/systemctl restart/g)?.length ?? 0 }
}

const WITH_NAME = 'node-name: s1\ntls-san+:\n  - new.example'

test.each([
  ['active', 1],
  ['inactive', 0],
])('a new name is added once, and restarts a server that is %s %d times', (state, count) => {
  const { run, read, renew, restarts } = serverWith('node-name: s1', state, 'DNS:old.example')
  for (const _ of [1, 2]) {
    expect(run(addServerName('new.example')).answer).toEqual({ isStarted: count > 0 })
    renew('DNS:old.example,DNS:new.example')
  }
  expect([read(CONFIG), restarts()]).toEqual([`${WITH_NAME}\n`, count])
})

test('without openssl a server restarts only for a name that its configuration lacks', () => {
  const { run, disk, calls, writeState } = createMachine({ systemctl: FAKE_SYSTEMCTL }, ['openssl'])
  mkdirSync(dirname(disk(CONFIG)), { recursive: true })
  writeFileSync(disk(CONFIG), 'node-name: s1\n')
  writeState('state', 'active\n')
  for (const _ of [1, 2]) run(addServerName('new.example'))
  expect(calls().match(/systemctl restart/g)).toHaveLength(1)
})

test('a run that was cancelled before the restart leaves it to the next one', () => {
  const { run, read, restarts } = serverWith(WITH_NAME, 'active', 'DNS:old.example')
  run(addServerName('new.example'))
  expect([read(CONFIG), restarts()]).toEqual([`${WITH_NAME}\n`, 1])
})

test('the name of a third load balancer does not repeat the key, which is invalid YAML', () => {
  const { run, read } = serverWith(WITH_NAME, 'active', 'DNS:new.example')
  run(addServerName('third.example'))
  expect(parse(read(CONFIG))).toEqual({ 'node-name': 's1', 'tls-san+': ['third.example', 'new.example'] })
})

test('a server reports its timer as the timer reads it, and how many backups it keeps', () => {
  const { run, disk } = machineWith({
    '/var/lib/rke2-action/backups/config.json': '{"keep": 100, "everySeconds": 60}',
  })
  expect(run(findApplied()).answer).toEqual({ expiresAt: null, backupKeep: 100 })
  run(moveExpiry(1_800_000_000_000))
  for (const [text, expiresAt] of [
    ['1900000000\n', 1_900_000_000],
    ['soon', 1_800_000_000],
  ]) {
    writeFileSync(disk('/var/lib/rke2-action/expires-at'), text)
    expect(run(findApplied()).answer).toMatchObject({ expiresAt })
  }
  expect(machineWith({}).run(findApplied()).answer).toEqual({
    expiresAt: null,
    backupKeep: null,
  })
})
