import { expect, test } from '@jest/globals'
import { NETWORKS, timeoutFaults, withTimeouts } from '../../../src/decisions/rke2/network-timeouts.ts'
import { clusterSpec } from '../../../src/settings/table/spec.ts'

test.each(NETWORKS)('the timeouts for %s work together', (network) => {
  expect(timeoutFaults({}, network)).toEqual([])
})

test('in one network RKE2’s defaults apply', () => {
  expect(withTimeouts({ cni: 'cilium' }, 'lan')).toEqual({ cni: 'cilium' })
})

test('the user’s own arguments stay, and replace those of the same name', () => {
  const own = { 'kube-controller-manager-arg': ['node-monitor-grace-period=300s', 'profiling=false'] }
  const { 'kube-controller-manager-arg': all } = withTimeouts(own, 'edge')
  expect(all).toEqual([
    expect.stringMatching(/^leader/),
    expect.stringMatching(/^leader/),
    expect.stringMatching(/^leader/),
    ...own['kube-controller-manager-arg'],
  ])
})

test.each([
  ['lan', { 'etcd-arg': 'heartbeat-interval=2000' }, /election-timeout=5000 must be at least 5 times/],
  ['lan', { 'etcd-arg': ['election-timeout=60000'] }, /at most 50000/],
  [
    'lan',
    { 'kube-scheduler-arg': ['leader-elect-renew-deadline=20s'] },
    /^kube-scheduler-arg: .*lease-duration \(15 s\)/,
  ],
  ['wan', { 'etcd-arg': ['election-timeout=25000'] }, /leader-elect-renew-deadline \(20 s\) must be longer/],
  ['edge', { 'kubelet-arg': ['node-status-update-frequency=1m'] }, /node-monitor-grace-period \(120 s\)/],
])('with %s, %j is refused', (network, config, reason) => {
  expect(timeoutFaults(config, network)[0]).toMatch(reason)
})

test('the fault names the input that has the argument', () => {
  const config = 'network: edge\nrke2-agent-config:\n  kubelet-arg: [node-status-update-frequency=1m]'
  expect(clusterSpec({ 'cluster-name': 'pr-42' }, config)).toMatchObject({
    faults: [{ input: 'rke2-agent-config' }],
  })
})

test('over slow links every program of the control plane keeps its lease while etcd chooses', () => {
  const { 'etcd-arg': _, 'kube-apiserver-arg': __, ...others } = withTimeouts({}, 'edge')
  expect(Object.keys(others)).toEqual([
    'kube-controller-manager-arg',
    'kube-scheduler-arg',
    'kube-cloud-controller-manager-arg',
  ])
  for (const given of Object.values(others)) expect(given).toContain('leader-elect-lease-duration=30s')
})
