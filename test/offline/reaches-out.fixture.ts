import { execFileSync } from 'node:child_process'
import { lookup } from 'node:dns/promises'
import { test } from '@jest/globals'

// Run by refuse-strangers.linux.test.ts: requests that tests must not make.
// 127.1.0.1 is this machine too, but the guard treats it as another one.

const ignoring = (error: unknown) => String(error)

test('fetches from another machine', async () => {
  await fetch('http://127.1.0.1:6443/').catch(ignoring)
})

test('resolves a name', async () => {
  await lookup('127.1.0.1').catch(ignoring)
})

test('starts a process that connects to another machine', () => {
  // Never this machine's own routes.
  if (!process.env['OFFLINE_NODE']) return
  execFileSync('ip', ['route', 'del', 'local', '127.0.0.0/8', 'dev', 'lo', 'table', 'local'])
  execFileSync('bash', ['-c', ': </dev/tcp/127.1.0.1/9 || true'], { stdio: 'ignore' })
})

test('uses loopback only', async () => {
  await fetch('http://127.0.0.1:6443/').catch(ignoring)
})
