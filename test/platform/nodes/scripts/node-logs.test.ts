import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test } from '@jest/globals'
import { nodeLogs } from '../../../../src/platform/nodes/scripts.ts'
import { createServer } from './serving-machine.ts'

const POD = {
  metadata: { name: 'cilium-x', namespace: 'kube-system' },
  spec: { nodeName: 'n2' },
  status: {
    phase: 'Running',
    containerStatuses: [
      {
        name: 'cilium-agent',
        state: { waiting: { reason: 'CrashLoopBackOff' } },
        lastState: {
          terminated: {
            exitCode: 1,
            reason: 'Error',
            message: 'WireGuard not supported by the Linux kernel',
          },
        },
      },
    ],
  },
}

test('a server reports the logs of its pods, and why some are not ready', () => {
  const machine = createServer({
    kubectl: `case "$*" in */kube-system/pods) cat "$FAKE/pods" ;; *'get nodes -o wide') echo 'n1 Ready' ;; *) exit 1 ;; esac`,
    crictl: 'case "$*" in ps*) echo 5f3a ;; *) echo "Encryption: Disabled" ;; esac',
    journalctl: 'echo journal of "$2"',
  })
  machine.writeState(
    'pods',
    JSON.stringify({ items: [POD, { metadata: {}, status: { phase: 'Succeeded' } }] }),
  )
  mkdirSync(machine.disk('/var/lib/rancher/rke2/server'), { recursive: true })
  for (const [path, text] of [
    ['etcd-n1_1/etcd/0.log', 'before its restart'],
    ['etcd-n1_1/etcd/1.log', 'elected leader'],
  ] as const) {
    const file = machine.disk(`/var/log/pods/kube-system_${path}`)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, `${text}\n`)
  }
  const { code, stdout } = machine.run(nodeLogs())
  expect(code).toBe(0)
  const [pods = '', node = ''] = stdout.split('==== node')
  expect(pods).toMatch(/== etcd-n1_1\/etcd\/1\.log\nelected leader/)
  expect(pods).not.toContain('before its restart')
  expect(node).toMatch(/== nodes\nn1 Ready/)
  expect(node).toMatch(
    /== pods that are not ready\ncilium-x on n2: cilium-agent crashed .*WireGuard not supported by the Linux kernel\n/,
  )
  expect(node).toMatch(/== cilium\nEncryption: Disabled/)
  expect(node).toMatch(/== journal\njournal of rke2-server/)
})
