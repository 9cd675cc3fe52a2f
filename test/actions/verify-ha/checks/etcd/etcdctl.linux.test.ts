import { chmodSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test } from '@jest/globals'
import { etcdctlLine, MAKE_ROOM } from '../../../../../src/actions/verify-ha/checks/etcd/etcdctl.ts'
import { createMachine } from '../../../../platform/nodes/scripts/machine.ts'

test('the command for a full database works on an RKE2 server', () => {
  const { disk, enter, calls } = createMachine()
  const crictl = disk('/var/lib/rancher/rke2/bin/crictl')
  mkdirSync(dirname(crictl), { recursive: true })
  writeFileSync(
    crictl,
    `#!/bin/bash
case "$*" in
ps*) [ -n "$CRI_CONFIG_FILE" ] && echo 5f3a;;
*'endpoint status -w json') echo '[{"Status":{"header":{"revision":4711,"raft_term":2}}}]';;
*) all=$*; echo "\${all/--endpoints*server-client.key /}" >>"$FAKE/calls";;
esac`,
  )
  chmodSync(crictl, 0o755)
  const { status, stderr } = enter(['bash', '--norc', '-c', etcdctlLine(...MAKE_ROOM)])
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' })
  expect(calls().trim().split('\n')).toEqual([
    'exec 5f3a etcdctl compact 4711',
    'exec 5f3a etcdctl defrag --cluster',
    'exec 5f3a etcdctl alarm disarm',
  ])
})
