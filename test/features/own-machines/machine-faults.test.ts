import { expect, test } from '@jest/globals'
import { machineFaults } from '../../../src/features/own-machines/machine-faults.ts'
import { specOf } from '../../../src/settings/table/spec.ts'
import { aMachine } from '../../decisions/a-machine.ts'

const spec = specOf({ 'cluster-name': 'lab', machines: 'own' })
const faults = (facts, { version = 'v1.36.6+rke2r1', role = 'server' } = {}) =>
  machineFaults({
    machines: [{ id: 'mi-1', role, facts: { ...aMachine, ...facts } }],
    spec,
    rke2Version: version,
  })

test.each([
  ['rack1_srv01', 'rack1-srv01'],
  ['localhost', 'node-1'],
  ['-web-', 'web'],
  ['a'.repeat(64), 'a'.repeat(63)],
])('a machine named %s is renamed first, to %s', (hostname, name) => {
  expect(faults({ hostname })).toEqual([
    expect.stringMatching(new RegExp(`: hostnamectl set-hostname ${name}$`)),
  ])
})

test('a machine of the load balancer is no node, and may have any name', () => {
  expect(faults({ hostname: 'lb_1', kernel: '4.18.0', cgroupV1: true }, { role: 'balancer' })).toEqual([])
})

test('control groups v1 are refused with the releases whose kubelet refuses them', () => {
  expect(faults({ cgroupV1: true })).toEqual([expect.stringMatching(/cgroup v1.*v1\.36\.6\+rke2r1/)])
  expect(faults({ cgroupV1: true }, { version: 'v1.34.1+rke2r1' })).toEqual([])
})

test('paths that are unusable for the same reason share a line', () => {
  const unusablePaths = [
    { path: '/var/log/pods', kind: 'full', place: '/var/log', detail: '' },
    { path: '/opt/cni/bin', kind: 'noexec', place: '/opt', detail: '' },
    { path: '/var/log/containers', kind: 'full', place: '/var/log', detail: '' },
  ]
  expect(faults({ unusablePaths })).toEqual([
    expect.stringContaining('/var/log/pods, /var/log/containers: the disk at /var/log is full'),
    expect.stringMatching(/\/opt\/cni\/bin: .*\/opt is mounted with noexec/),
  ])
})

test.each([
  ['/etc/sysctl.d', 'immutable', { profile: 'cis' }, 0, 1],
  ['/var/lib/kubelet', 'evicts', { 'kubelet-arg': ['eviction-hard=nodefs.available<1Gi'] }, 1, 0],
  ['/var/lib/rancher/rke2/agent/containerd', 'no-overlay', { snapshotter: 'native' }, 1, 0],
])('whether %s (%s) is refused depends on %j', (path, kind, rke2Config, without, withSetting) => {
  const facts = { ...aMachine, unusablePaths: [{ path, kind, place: '/', detail: '' }] }
  const site = { machines: [{ id: 'mi-1', role: 'server', facts }], spec, rke2Version: 'v1.36.6+rke2r1' }
  expect(machineFaults(site)).toHaveLength(without)
  expect(machineFaults({ ...site, spec: { ...spec, rke2Config } })).toHaveLength(withSetting)
})

test.each([
  ['5.4.0-200-generic', 1],
  ['', 0],
  ['4.18.0-553.el8_10.x86_64', 0],
  ['4.14.355-271.amzn2.x86_64', 1],
  ['5.10.230-223.amzn2.x86_64', 0],
  ['6.1.119-129.201.amzn2023.x86_64', 0],
])('Linux %s has %i faults', (kernel, count) => {
  expect(faults({ kernel })).toHaveLength(count)
})

const node = { name: 'rack1-srv01', address: aMachine.address, hasAddress: true, version: 'v1.34.1+rke2r1' }

test('a node keeps its version, unless it is a server in a restore', () => {
  const machines = (role) => [{ id: 'mi-1', role, facts: { ...aMachine, cgroupV1: true, node } }]
  const restore = { spec: { ...spec, restoreFrom: 's3://b/f' }, rke2Version: 'v1.36.6+rke2r1' }
  expect(faults({ cgroupV1: true, node })).toEqual([])
  expect(machineFaults({ ...restore, machines: machines('agent') })).toEqual([])
  expect(machineFaults({ ...restore, machines: machines('server') })).toEqual([
    expect.stringContaining('cgroup v1'),
  ])
})

test('a disk that has filled up is a fault only on a new machine', () => {
  expect(faults({ free: 9e9 })).toEqual([expect.stringContaining('9 GB free')])
  expect(faults({ free: 9e9, node })).toEqual([])
})
