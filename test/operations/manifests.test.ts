import { expect, test } from '@jest/globals'
import { parse } from 'yaml'
import type { Result } from '../simulator/play.ts'
import { ONE, running, start } from './running.ts'

const settingsOf = ({ scripts }: Result, name: string) =>
  scripts.filter((one) => one.name === name).map(({ settings }) => settings)

/** The scripts of a run that have one of these names, each once, in their order. */
const order = ({ scripts }: Result, ...names: string[]) => [
  ...new Set(scripts.map(({ name }) => name).filter((name) => names.includes(name))),
]

test.each([
  ['v1.36.6+rke2r1', 'retry'],
  ['v1.35.4+rke2r1', 'abort'],
])('Cilium has a failure policy from the first start of %s, and at each up', async (version, policy) => {
  const { ok } = await start()
  const [first] = settingsOf(await ok(`up shop ${ONE} --rke2-version ${version}`), 'start-first-server')
  expect(parse(first['CILIUM_MANIFEST']).spec.failurePolicy).toBe(policy)
  expect(settingsOf(await ok('up shop'), 'cilium-config')).toMatchObject([{ POLICY: policy }])
})

test('an upgrade uses a policy that both versions know, and retires the manifests before a restart', async () => {
  const { ok } = await running(`${ONE} --rke2-version v1.35.4+rke2r1`)
  const result = await ok('upgrade shop --rke2-version v1.35.10+rke2r1')
  expect(settingsOf(result, 'chart-policy').map(({ POLICY }) => POLICY)).toEqual(['abort', 'retry'])
  expect(order(result, 'upgrade-rke2', 'retire-manifests')).toEqual(['retire-manifests', 'upgrade-rke2'])
})

test('up and save retire the manifests on every server', async () => {
  const { ok } = await running('--servers 3 --agents 0')
  expect(settingsOf(await ok('up shop'), 'retire-manifests')).toHaveLength(3)
  expect(order(await ok('save shop --as base'), 'pause-node', 'retire-manifests')).toEqual([
    'retire-manifests',
    'pause-node',
  ])
})

test('a first server whose RKE2 was stopped does not get the manifests a second time', async () => {
  const { ok, account } = await start()
  const line = `up shop ${ONE} --cloud-provider aws`
  expect(settingsOf(await ok(line), 'write-manifests')).toHaveLength(1)
  for (const machine of Object.values(account.fleet.machines))
    if (machine.disk.member) machine.rke2 = undefined
  expect(order(await ok(line), 'write-manifests', 'start-first-server')).toEqual(['start-first-server'])
})
