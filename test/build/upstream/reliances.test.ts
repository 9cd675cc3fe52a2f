import { expect, test } from '@jest/globals'
import { findUnlisted, findUnused } from '../../../bin/build/upstream/sources/drift.ts'
import { RELIANCES } from '../../../bin/build/upstream/sources/reliances.ts'
import { readCode } from '../../../bin/build/upstream/sources/scan-code.ts'

const code = readCode('.')

test('all that the code relies on is in bin/build/upstream/sources: add it to on-PROJECT.ts, or to not-theirs.ts', () => {
  expect(findUnlisted(code, RELIANCES)).toEqual([])
})

test('the code uses all that bin/build/upstream/sources lists: delete what it no longer does', () => {
  expect(findUnused(code, RELIANCES).map(({ ours }) => ours)).toEqual([])
})

test.each([
  ['a.sh', 'cat "$RKE2_DATA/agent/brand-new.json"', 'brand-new.json'],
  ['a.py', "path = node.DATA / 'server/brand-new'", 'brand-new'],
  ['a.sh', 'ctr_k8s images ls --force', 'images ls --force'],
  ['a.ts', "await ctr(['leases', 'create'])", 'leases create'],
  ['a.py', "run('cilium-dbg status --brand-new')", 'status --brand-new'],
  ['a.sh', 'rke2 etcd-snapshot save --dir /tmp', 'etcd-snapshot save --dir'],
  ['a.py', "labels.get('etcd.k3s.cattle.io/node-name')", 'etcd.k3s.cattle.io/node-name'],
  ['a.sh', "journalctl -u rke2-server | grep -q 'Something new has happened'", 'Something new has happened'],
])('the scan notices a new reliance in %s: %s', (path, text, found) => {
  expect(findUnlisted([{ path, text }], RELIANCES).map((mention) => mention.text)).toEqual([found])
})

test('a listed command in another spelling, and a file of our own, are no new reliance', () => {
  const text = `ctr images tag --force --local a b\ntouch "$RKE2_DATA/server/manifests/rke2-action-new.yaml"`
  expect(findUnlisted([{ path: 'a.sh', text }], RELIANCES)).toEqual([])
})

test('an entry that the code does not use is noticed', () => {
  const stale = { project: 'containerd', kind: 'command', ours: 'ctr images import --brand-new' }
  expect(findUnused(code, [stale])).toEqual([stale])
})
