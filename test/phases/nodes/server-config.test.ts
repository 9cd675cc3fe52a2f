import { afterEach, expect, test } from '@jest/globals'
import { parse } from 'yaml'
import { timeoutFaults } from '../../../src/decisions/rke2/network-timeouts.ts'
import { mergeSettings } from '../../../src/decisions/rke2/rke2-settings.ts'
import { serverConfigText } from '../../../src/phases/nodes/install-on.ts'
import { useAccount } from '../../../src/platform/aws/account.ts'
import { clusterSpec } from '../../../src/settings/table/spec.ts'

afterEach(() => useAccount({}))

const LEASE = [
  'leader-elect-lease-duration=30s',
  'leader-elect-renew-deadline=20s',
  'leader-elect-retry-period=4s',
]
const COMPONENTS = ['kube-controller-manager-arg', 'kube-scheduler-arg', 'kube-cloud-controller-manager-arg']

/** @returns the configuration of a new server, as RKE2 reads it */
async function configOf(settings, { isLocal = true } = {}) {
  if (isLocal) useAccount({ local: { region: 'eu-west-1', mirror: {}, sources: {}, endsWithJob: true } })
  const context = {
    spec: clusterSpec({ 'cluster-name': 'pr-42' }, JSON.stringify(settings)).spec,
    balancer: async () => undefined,
    nodes: async () => ({ servers: [] }),
  }
  return mergeSettings(parse(await serverConfigText(context, 'v1.37.4+rke2r1')))
}

test('servers that share the cores of the runner have longer leases', async () => {
  const config = await configOf({ servers: 3 })
  expect(COMPONENTS.map((component) => config[component])).toEqual([LEASE, LEASE, LEASE])
  expect(timeoutFaults(config, 'lan')).toEqual([])
})

test.each([
  ['three servers on AWS', { servers: 3 }, { isLocal: false }],
  ['one server on the runner', { servers: 1 }, { isLocal: true }],
])('the leases of %s are RKE2’s own', async (_, settings, cloud) => {
  expect(JSON.stringify(await configOf(settings, cloud))).not.toContain('leader-elect')
})

test('a component keeps the user’s arguments, and gets no longer lease if they concern its election', async () => {
  const own = {
    'kube-scheduler-arg': ['leader-elect-lease-duration=18s'],
    'kube-controller-manager-arg': ['v=2'],
  }
  const config = await configOf({ servers: 3, 'rke2-server-config': own })
  expect(config['kube-scheduler-arg']).toEqual(['leader-elect-lease-duration=18s'])
  expect(config['kube-controller-manager-arg']).toEqual(['v=2', ...LEASE])
})
