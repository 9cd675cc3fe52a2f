import { describe, expect, test } from '@jest/globals'
import { running, start } from './running.ts'

const SERVER = '--servers 1 --balancer none --ttl 1d'
const PLAIN = `${SERVER} --agents 1`
const GPU = '{name: gpu, count: 1}'
const groups = (...list: string[]) => `--node-groups '[${list.join(', ')}]'`

describe('a group of agents that is left out', () => {
  test.each(['scale shop', 'uses scale shop'])('stays, and %s says how to keep it', async (scale) => {
    const { refused } = await running(PLAIN)
    await refused(`${scale} ${groups(GPU)}`, 'confirmation-required', '{name: agents, count: 1}')
  })

  test('is named by a dry run', async () => {
    const { ok } = await running(PLAIN)
    const { text } = await ok(`scale shop ${groups(GPU)} --dry-run`)
    expect(text).toMatch(/needs --confirm shop: .*group agents.*shop-agent-1/)
  })

  test.each(['up shop', 'uses provision-nodes shop'])(
    'stays in the settings, because %s is refused',
    async (up) => {
      const { refused } = await running(PLAIN)
      await refused(`${up} ${groups(GPU)}`, 'settings-omitted', '{name: agents, count: 1}')
    },
  )

  test.each([
    [`${groups(GPU, '{name: agents, count: 1}')}`, ['shop-agent-1', 'shop-agent-2', 'shop-server-1']],
    [`${groups(GPU, '{name: agents, count: 0}')}`, ['shop-agent-2', 'shop-server-1']],
    [`${groups(GPU)} --confirm shop`, ['shop-agent-2', 'shop-server-1']],
  ])('scale %s leaves %s', async (options, left) => {
    const { ok, names } = await running(PLAIN)
    await ok(`scale shop ${options}`)
    expect(names()).toEqual(left)
  })

  test('stays if a number replaces all groups', async () => {
    const { refused } = await running(`${SERVER} ${groups(GPU)}`)
    await refused(`scale shop ${groups()} --agents 1`, 'confirmation-required', 'group gpu')
  })

  test('does not shrink to the default number', async () => {
    const { refused } = await running(`${SERVER} ${groups('{name: agents, count: 4}')}`)
    await refused(`scale shop ${groups()}`, 'confirmation-required', 'group agents')
  })
})

test.each([1, 3])('agents: %d beside node-groups is refused', async (agents) => {
  const { run } = await start()
  const result = await run(`uses scale shop --agents ${agents} ${groups(GPU)}`)
  expect(result).toFailWith('inputs-invalid', `{name: agents, count: ${agents}}`)
})

describe('a running component that a new file leaves out', () => {
  const CLUSTER = `${PLAIN} --rke2-config '{ingress-controller: traefik}' --cilium-values '{l2announcements: {enabled: true}}'`

  test.each([
    ["upgrade shop --rke2-config '{debug: true}'", 'ingress-controller'],
    ["up shop --rke2-config '{debug: true}'", 'ingress-controller'],
    ["uses bootstrap-first-server shop --rke2-config '{debug: true}'", 'ingress-controller'],
    ["up shop --cilium-values '{debug: {enabled: true}}'", 'l2announcements.enabled'],
    ["uses install-cilium shop --cilium-values '{debug: {enabled: true}}'", 'l2announcements.enabled'],
  ])('stays, because %s is refused', async (line, key) => {
    const { run } = await running(CLUSTER)
    expect(await run(line)).toFailWith('settings-omitted', `"${key}" is missing`)
  })

  test.each([
    "upgrade shop --dry-run --rke2-config '{ingress-controller: none}'",
    "upgrade shop --dry-run --rke2-config '{debug: true}' --rke2-server-config '{ingress-controller: traefik}'",
    'upgrade shop --dry-run --restart',
    "plan shop --cilium-values '{l2announcements: {enabled: false}}'",
  ])('%s is accepted', async (line) => {
    const { ok } = await running(CLUSTER)
    await ok(line)
  })
})

test('up with a smaller group removes the extra machine', async () => {
  const { ok, names } = await running(`${SERVER} ${groups('{name: gpu, count: 2}')}`)
  await ok(`up shop ${groups(GPU)}`)
  expect(names()).toHaveLength(2)
})
