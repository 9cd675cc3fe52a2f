import { expect, test } from '@jest/globals'
import { running } from '../../operations/running.ts'

const BROKEN = "'kubelet-arg: [max-pods=many]'"
const settingsOf = (machines) => machines().map(({ config }) => config['kubelet-arg']?.join() ?? '')

test('a setting that stops the only server is taken back, and is not applied later', async () => {
  const { ok, run, machines } = await running()
  const before = settingsOf(machines)
  const result = await run(`upgrade shop --rke2-config ${BROKEN}`)
  expect(result).toFailWith('node-failed', /shop-server-1 .*300 s/)
  expect(result).toFailWith('settings-rolled-back', 'shop-server-1', 'works again', 'not stored')
  expect(result.text).not.toMatch(/downgrade|download/)
  expect(settingsOf(machines)).toEqual(before)
  await ok('verify shop')
  expect((await ok('upgrade shop')).text).toContain('nothing to upgrade')
})

test('a setting that stops an agent is taken back there, and the former value takes it back on the server', async () => {
  const { ok, run, machines } = await running()
  const before = settingsOf(machines)
  const result = await run(`upgrade shop --rke2-config 'debug: true' --rke2-agent-config ${BROKEN}`)
  expect(result).toFailWith('settings-rolled-back', /shop-agent-1.*shop-server-1/, 'Other nodes')
  expect(settingsOf(machines)).toEqual(before)
  await ok("upgrade shop --rke2-config '{}' --rke2-agent-config '{}'")
  expect(machines().map(({ config }) => config.debug)).toEqual([undefined, undefined])
})

test('after a killed upgrade, the error names the command that repairs the server, and that works', async () => {
  const { ok, run } = await running()
  await run(`upgrade shop --rke2-config ${BROKEN}`, { signal: 'SIGKILL', at: /upgrade-rke2/ })
  expect(await run("upgrade shop --rke2-config '{}'")).toFailWith(
    'upgrade-interrupted',
    'rke2-action up shop',
  )
  await ok('up shop')
  await ok("upgrade shop --rke2-config '{}'")
  await ok('verify shop')
})

test('the run that finishes a change of settings keeps the snapshot from before that change', async () => {
  const { ok, run } = await running()
  const first = await run("upgrade shop --rke2-config 'debug: true'", {
    signal: 'SIGINT',
    at: /upgrade-rke2/,
  })
  expect(first.text).toContain('saved the etcd snapshot')
  expect((await ok('upgrade shop')).text).not.toContain('saved the etcd snapshot')
})
