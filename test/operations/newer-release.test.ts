import { expect, test } from '@jest/globals'
import { ONE, running, start } from './running.ts'

const NEWER = `${ONE} --checks api --rke2-version v1.37.99`

const NEW_KEYS = [
  ["--rke2-config 'brand-new: [a, b]'", '"brand-new" is not an RKE2 setting'],
  ["--rke2-server-config 'disable: rke2-brand-new'", 'rke2-brand-new, which is not an RKE2 component'],
  ["--cilium-values 'hubble: {brandNew: true}'", '"hubble.brandNew" is not a key of the chart'],
  ["--cilium-values 'enableIPv5Masquerade: true'", '"enableIPv5Masquerade" is not a key of the chart'],
]

test.each(NEW_KEYS)(
  'a release in our tables refuses %s before anything is created',
  async (option, words) => {
    const { refused } = await start()
    await refused(`up shop ${ONE} ${option}`, 'settings-unsupported', words)
  },
)

test.each(NEW_KEYS)('a newer release gets %s, with a warning', async (option, words) => {
  const { ok } = await start()
  const { text } = await ok(`up shop ${NEWER} ${option}`)
  expect(text).toContain('so these are passed on')
  expect(text).toContain(words)
})

test('a new setting reaches the nodes, and later runs accept it', async () => {
  const { ok, machines } = await running(`${NEWER} --rke2-config '{brand-new: [a, b], other-new: true}'`)
  await ok('scale shop --agents 2')
  await ok('up shop --checks api')
  expect(machines()).toHaveLength(3)
  for (const { config } of machines())
    expect(config).toMatchObject({ 'brand-new': ['a', 'b'], 'other-new': 'true' })
})

test('a later patch may have a setting that its minor lacked', async () => {
  const { ok, run } = await start()
  const line = `plan shop --rke2-config 'apiserver-lb-policy: first' --rke2-version`
  expect((await run(`${line} v1.34.13`)).text).toContain('does not exist in RKE2 v1.34')
  await ok(`${line} v1.34.99`)
  await ok(`${line} v1.35.12`)
})

test.each([
  ["--rke2-config 'tls-sans: [a]'", 'did you mean "tls-san"?'],
  ["--rke2-config 'disable: rke2-metric-server'", 'did you mean "rke2-metrics-server"?'],
  ["--cilium-values 'hubble: {enabeld: true}'", 'did you mean "enabled"?'],
])('a newer release still refuses the typo in %s', async (option, words) => {
  const { run, machines } = await start()
  const { text, exitCode } = await run(`up shop ${NEWER} ${option}`)
  expect(exitCode).not.toBe(0)
  expect(text).toContain(words)
  expect(machines()).toEqual([])
})

const CHANGES = [
  "uses install-cilium shop --cilium-values 'brandNew: true'",
  "uses join-agents shop --rke2-agent-config 'brand-new: true'",
  "upgrade shop --rke2-config 'brand-new: true' --checks api",
]

test.each(CHANGES)('%s is refused on a known release, and stores nothing', async (line) => {
  const { ok, run } = await running()
  const { exitCode, text } = await run(line)
  expect(exitCode).not.toBe(0)
  expect(text).toMatch(/"brand-?new" is not/i)
  await ok('up shop --checks api')
})

test.each(CHANGES)('%s warns on a running cluster of a newer release', async (line) => {
  const { ok } = await running(NEWER)
  expect((await ok(line)).text).toContain('so these are passed on')
})
