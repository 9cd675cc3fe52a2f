import { expect, test } from '@jest/globals'
import { readStartTimes } from '../../../../src/platform/nodes/start-times.ts'
import { createMachine } from './machine.ts'

const line = (time: string, message: string) =>
  `${time} ip-10-0-0-1 rke2[812]: time="2026-11-21T11:17:47Z" level=info msg="${message}"`

// As journalctl of Ubuntu 24.04 writes it; older releases have +0000.
const JOURNAL = [
  '2026-11-21T11:17:45.900000+00:00 ip-10-0-0-1 systemd[1]: Starting rke2-server.service - RKE2 (server)...',
  line('2026-11-21T11:17:46.100000+00:00', 'Starting rke2 v1.35.0+rke2r1 (2333)'),
  line(
    '2026-11-21T11:17:52.250000+00:00',
    'Imported images from /var/lib/rancher/rke2/agent/images/1.tar in 2s',
  ),
  line(
    '2026-11-21T11:17:53.500000+0000',
    'Imported 9 images from /var/lib/rancher/rke2/agent/images/2.tar in 1s',
  ),
  line('2026-11-21T11:18:10.000000+00:00', 'Kube API server is now running'),
  line('2026-11-21T12:00:00.000000+00:00', 'Starting rke2 v1.35.0+rke2r1 (2333)'),
].join('\n')

const NODE = {
  status: { conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: '2026-11-21T11:18:30Z' }] },
}

const at = (time: string) => Date.parse(`2026-11-21T${time}Z`) / 1000

test('a server knows when it finished each step of its start', () => {
  const machine = createMachine({
    journalctl: `echo "$*" >>"$FAKE/calls"; cat "$FAKE/journal"`,
    openssl: 'echo "subject=O = system:nodes, CN = system:node:pr-42-server-1"',
    curl: `[[ $* == *6443/api/v1/nodes/pr-42-server-1 ]] && cat "$FAKE/node"`,
  })
  machine.writeState('journal', JOURNAL)
  machine.writeState('node', JSON.stringify(NODE))
  const own = '/var/lib/rke2-action'
  const files = {
    'expire.sh': '11:15:00',
    'artifacts/v1.35.0+rke2r1/complete': '11:16:20',
    ready: '11:15:40',
  }
  const touch = Object.entries(files).map(
    ([file, time]) => `touch -d "2026-11-21 ${time} UTC" ${own}/${file}`,
  )
  const made = `mkdir -p ${own}/artifacts/v1.35.0+rke2r1 /var/lib/rancher/rke2/server`
  expect(machine.enter(['sh', '-c', [made, ...touch].join(' && ')]).status).toBe(0)
  expect(machine.run(readStartTimes(at('11:14:00') + 0.7)).answer).toEqual({
    booted: at('11:15:00'),
    answered: at('11:15:40'),
    downloaded: at('11:16:20'),
    started: at('11:17:46.1'),
    imported: at('11:17:53.5'),
    api: at('11:18:10'),
    ready: at('11:18:30'),
  })
  expect(machine.calls()).toContain(`-u rke2-server --since=@${at('11:14:00')} `)
})

test('a machine on which RKE2 has not started knows no more than it has done', () => {
  const machine = createMachine({ journalctl: 'echo "-- No entries --"', openssl: 'exit 1' })
  const { code, answer } = machine.run(readStartTimes(0))
  expect({ code, answer }).toEqual({ code: 0, answer: {} })
})
