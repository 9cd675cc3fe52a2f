import { expect, test } from '@jest/globals'
import { invited, KEY } from './invited.ts'

/** An edge cluster, for which a third machine has registered. */
async function aGrowingSite() {
  const options = `--topology edge --tailscale-key ${KEY} --servers 1 --agents 1`
  const played = await invited(options, ['server-1', 'agent-1'])
  await played.ok(`up site ${options} --checks api`)
  await played.ok('invite site --agents 2')
  await played.joinOwn('agent-2')
  return played
}

test('every node has a route for a new node before that gets RKE2', async () => {
  const { account, ok } = await aGrowingSite()
  const routes = {}
  account.scripts['route-mesh'] = ({ machine, settings }) => {
    routes[machine.hostname] = new Set(settings.NODE_ADDRESSES.split(' ')).size
    return {}
  }
  const names = (await ok('scale site --agents 2')).scripts.map(({ name }) => name)
  expect(routes).toEqual({ 'server-1': 3, 'agent-1': 3, 'agent-2': 3 })
  expect(names.lastIndexOf('route-mesh')).toBeLessThan(names.indexOf('install-rke2'))
})

test('no node joins while another is offline, and would miss its route', async () => {
  const { joinOwn, lose, ok, run } = await aGrowingSite()
  // With a spare machine, enough agents are online.
  await ok('invite site --agents 3')
  await joinOwn('agent-3')
  await lose('agent-1')
  const { exitCode, scripts } = await run('scale site --agents 2 --timeout 1m')
  expect(exitCode).not.toBe(0)
  expect(scripts.map(({ name }) => name)).not.toContain('install-rke2')
})
