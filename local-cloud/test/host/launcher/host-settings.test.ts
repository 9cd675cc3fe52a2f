import { expect, test } from '@jest/globals'
import { describeCleanup } from '../../../src/host/launcher/host-settings.ts'

const before = {
  modules: ['ext4'],
  controllers: ['cpu', 'memory'],
  inotifyInstances: '128',
  notForwarding: ['eth0', 'tun0', 'wlan0'],
  interfaces: ['eth0', 'tun0', 'wlan0'],
}

test('firewall rules are named only if they were looked for', () => {
  expect(describeCleanup('this machine', { before, after: before, hasUplink: false })).toBe(
    'The local cloud left no processes, mounts, temporary files, cgroups or loop devices on this machine.',
  )
  expect(describeCleanup('this runner', { before, after: before, hasUplink: true })).toMatch(
    /loop devices or firewall rules on this runner.$/,
  )
})

test('what stays turned on is named, and an interface that has gone is not', () => {
  const after = {
    modules: ['ext4', 'veth', 'loop', ...'12345'.split('').map((number) => `xt_${number}`)],
    controllers: ['cpu', 'memory', 'hugetlb'],
    inotifyInstances: '1024',
    notForwarding: ['wlan0'],
    interfaces: ['eth0', 'wlan0', 'docker0'],
  }
  expect(describeCleanup('this runner', { before, after, hasUplink: true }).split(': ')[1]).toBe(
    'kernel modules loop, veth, xt_1, xt_2, xt_3, xt_4 and 1 more; cgroup controllers hugetlb; fs.inotify.max_user_instances=1024; IP forwarding on eth0.',
  )
})
