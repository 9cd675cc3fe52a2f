import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { ensureEtcd } from '../../../src/host/tools/etcd.ts'

const { PATH } = process.env
let bin = ''
beforeEach(() => {
  bin = mkdtempSync(join(tmpdir(), 'etcd-'))
})
afterEach(() => {
  rmSync(bin, { recursive: true })
  process.env['PATH'] = PATH
})

test.each([
  ['3.4', ['etcd', 'etcdctl'], 'etcdctl'],
  ['3.6, whose etcdctl restores no snapshot', ['etcd', 'etcdctl', 'etcdutl'], 'etcdutl'],
])('the program for restores of etcd %s', (_, programs, expected) => {
  for (const name of programs) writeFileSync(join(bin, name), '', { mode: 0o755 })
  process.env['PATH'] = bin
  expect(ensureEtcd(() => {}).etcdctl).toBe(join(bin, expected))
})
