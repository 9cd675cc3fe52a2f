import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { nginxConfig } from '../../../../src/features/own-machines/nginx-config.ts'
import { CHECK_SERVERS, FLOATING } from './health-checks.ts'

const SERVERS = ['192.0.2.1', '192.0.2.11', '192.0.2.12']
const CONFIG = nginxConfig({ servers: SERVERS, idleTimeout: 60 })
const FAKES = {
  // 28 is curl's code for a timeout.
  curl: 'for server in $SILENT; do [[ $* != *":$server:6443 "* ]] || exit 28; done',
  systemctl: 'echo "systemctl $*" >>"$DIR/calls"',
  ss: 'echo "ss $*" >>"$DIR/calls"',
}

let dir = ''
const read = (name: string) => readFileSync(join(dir, name), 'utf8')
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'pair-'))
  for (const [name, body] of Object.entries(FAKES))
    writeFileSync(join(dir, name), `#!/bin/bash\n${body}\n`, { mode: 0o755 })
  writeFileSync(join(dir, 'nginx.conf'), CONFIG)
  writeFileSync(join(dir, 'calls'), '')
})
afterEach(() => rmSync(dir, { recursive: true }))

/** Runs the check so many times while these servers answer nothing. @returns what nginx leaves out then */
function check(times: number, silent: readonly string[]): string[] {
  const env = { PATH: `${dir}:/usr/bin:/bin`, DIR: dir, SILENT: silent.join(' ') }
  for (let round = 0; round < times; round++) {
    const { status, stderr } = spawnSync(
      'bash',
      ['--norc', '-c', CHECK_SERVERS, 'check-servers', dir, FLOATING],
      { env },
    )
    expect([status, String(stderr)]).toEqual([0, ''])
  }
  return read('nginx.conf').match(/[\d.]+:\d+(?= .* down;)/g) ?? []
}

test('a silent server loses both ports and its connections after three checks, until it is ready again', () => {
  expect(check(2, ['192.0.2.1'])).toEqual([])
  expect(check(3, ['192.0.2.1'])).toEqual(['192.0.2.1:6443', '192.0.2.1:9345'])
  expect(read('calls')).toBe(
    'systemctl reload rke2-action-nginx\nss -K state established dst 192.0.2.1:6443\n',
  )
  check(1, [])
  expect(read('nginx.conf')).toBe(CONFIG)
})

test('failures count only in a row', () => {
  for (const silent of [['192.0.2.1'], [], ['192.0.2.1']]) check(2, silent)
  expect(read('calls')).toBe('')
})

test('while no server is ready, all get connections', () => {
  expect(check(3, SERVERS.slice(1))).toHaveLength(4)
  expect(check(1, SERVERS)).toEqual([])
})
