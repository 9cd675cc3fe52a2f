import { expect, test } from '@jest/globals'
import { podScripts } from '../simulator/nodes/pod-scripts.ts'
import { ONE, running } from './running.ts'

const NO_DNS = { path: 'dns', to: '', address: '169.254.20.10', port: 53, protocol: 'UDP', why: 'no answer' }

/** A cluster whose pods have no DNS on the machines with such a config.yaml. */
async function withoutDns(isBroken) {
  const played = await running(`${ONE} --rke2-version v1.35`)
  played.account.scripts['check-paths'] = ({ machine }) => ({
    tried: ['dns'],
    failed: isBroken(machine.disk.config) ? [NO_DNS] : [],
    end: true,
  })
  return played
}

const CHANGE = `upgrade shop --rke2-config 'kubelet-arg: [max-pods=99]'`

test('new settings may repair a path, but a new version alone is refused', async () => {
  const { ok, run } = await withoutDns((config) => !config.includes('max-pods'))
  expect(await run('upgrade shop --rke2-version v1.36')).toFailWith('unhealthy-before-upgrade', '--restart')
  expect((await ok(CHANGE)).text).toContain('it may repair this')
})

test('new settings that break a path fail', async () => {
  const { run } = await withoutDns((config) => config.includes('max-pods'))
  expect(await run(CHANGE)).toFailWith('verification-failed', 'connectivity')
})

test('scale fails for a new node whose pods can’t work, and can then remove it', async () => {
  const { ok, run } = await withoutDns((config) => config.includes('shop-agent-2'))
  expect(await run('scale shop --agents 2')).toFailWith('verification-failed', 'connectivity')
  expect((await ok('scale shop --agents 1')).text).not.toContain('resolve names')
})

test('scale only warns about a path that was broken before', async () => {
  const { ok } = await withoutDns(() => true)
  expect((await ok('scale shop --agents 2')).text).toContain('a fault before this change too')
})

test('an old fault does not excuse another path that scale breaks', async () => {
  const { run, account } = await withoutDns(() => true)
  account.scripts['check-paths'] = ({ machine }) => ({
    tried: ['dns', 'outside'],
    failed: [
      NO_DNS,
      ...(machine.disk.config.includes('shop-agent-2') ? [{ ...NO_DNS, path: 'outside' }] : []),
    ],
    end: true,
  })
  expect(await run('scale shop --agents 2')).toFailWith('verification-failed', 'connectivity')
})

test('an old fault does not excuse a new node that starts no pod', async () => {
  const { run, account } = await withoutDns(() => true)
  account.scripts['check-pods-start'] = (on) => {
    const started = podScripts['check-pods-start'](on)
    const missing = [{ state: 'failed', why: 'no plugin', nodes: [['shop-agent-2']] }]
    return started.addresses.length < 3
      ? started
      : { ...started, addresses: started.addresses.with(2, ''), missing }
  }
  expect(await run('scale shop --agents 2')).toFailWith('verification-failed', 'connectivity')
})

test('a check that could not run before scale is tried again, and excuses nothing', async () => {
  const { run, account } = await withoutDns(() => true)
  let tries = 0
  account.scripts['check-pods-start'] = (on) => {
    const started = podScripts['check-pods-start'](on)
    return started.addresses.length < 3 ? { tries: ++tries } : started
  }
  expect(await run('scale shop --agents 2')).toFailWith('verification-failed', 'connectivity')
  expect(tries).toBeGreaterThan(1)
})

test('admission rules that refuse the test pods don’t fail scale, and upgrade names the way out', async () => {
  const { ok, run, account } = await running(`${ONE} --rke2-version v1.35`)
  account.scripts['check-pods-start'] = (on) => {
    const started = podScripts['check-pods-start'](on)
    const missing = [{ state: 'refused', why: 'needs a team', nodes: [['shop-server-1']] }]
    return { ...started, addresses: started.addresses.map(() => ''), missing }
  }
  expect((await ok('scale shop --agents 2')).text).toMatch(/not tested: .*needs a team/)
  const refused = await run('upgrade shop --rke2-version v1.36')
  expect(refused).toFailWith('unhealthy-before-upgrade')
  expect(refused.text).toContain("--checks '!connectivity'")
  await ok("upgrade shop --rke2-version v1.36 --checks '!connectivity'")
})
