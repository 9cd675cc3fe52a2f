import { spawnSync } from 'node:child_process'
import { expect, test } from '@jest/globals'
import boot from '../../../../src/platform/nodes/scripts/rke2/boot.sh'

const program = /^hold_updates\(\)[\s\S]*?^\}/m.exec(boot)?.[0]
const run = (before: string) =>
  spawnSync('/bin/bash', ['-euo', 'pipefail', '-c', `${before}\n${program}\nhold_updates`], {
    encoding: 'utf8',
    env: { PATH: '/nowhere' },
  })

test('the SSM agent is not updated while a cluster lives', () => {
  const { status, stdout } = run('snap() { echo "$*"; }')
  expect([status, stdout]).toEqual([0, 'snap\nwait system seed.loaded\nrefresh --hold\n'])
})

test('machines without snaps have nothing to hold', () => {
  expect(run('').status).toBe(0)
})
