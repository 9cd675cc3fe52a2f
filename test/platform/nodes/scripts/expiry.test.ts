import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import timer from '../../../../src/platform/nodes/lib/timer.sh'
import boot from '../../../../src/platform/nodes/scripts/rke2/boot.sh'
import clock from './virtual-clock.sh'

const NOW = 1_800_000_000
const PAST = 1_000_000_000

let home = ''
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'expiry-'))
  writeFileSync(join(home, 'clock.sh'), clock)
  const shutdown = '#!/bin/sh\necho "shutdown $* after $((SLEPT_MS / 1000)) s"\n'
  writeFileSync(join(home, 'shutdown'), shutdown, { mode: 0o755 })
})
afterEach(() => rmSync(home, { recursive: true }))

const bash = (...words: string[]) =>
  execFileSync('bash', ['--norc', ...words], {
    encoding: 'utf8',
    timeout: 60_000,
    env: {
      PATH: `${home}:/usr/bin:/bin`,
      OWN_DATA: home,
      BASH_ENV: join(home, 'clock.sh'),
      STARTED_MS: `${NOW * 1000}`,
    },
  }).trim()

/** Installs the timer of a machine that is launched with this expiry. */
function launch(expiresAt: number) {
  const install = /^install_expiry\(\)[\s\S]*?^\}/m.exec(boot)?.[0].replaceAll('/etc/systemd/system', home)
  const program = `EXPIRES_AT=${expiresAt}\nsystemctl() { :; }\n${timer}\n${install}\ninstall_expiry`
  bash('-euo', 'pipefail', '-c', program)
}
const runTimer = () => bash(join(home, 'expire.sh'))

test('a machine shuts itself down at the time from its launch', () => {
  launch(NOW + 150)
  expect(runTimer()).toBe('shutdown -P now after 150 s')
})

test('a changed time is used', () => {
  writeFileSync(join(home, 'expires-at'), `${NOW + 200}\n`)
  launch(PAST)
  expect(runTimer()).toBe('shutdown -P now after 200 s')
})

test('a time that is changed while the timer waits is noticed within a minute', () => {
  launch(NOW + 3600)
  const cat = `#!/bin/sh\n[ "$SLEPT_MS" -gt 0 ] && echo ${PAST}\n`
  writeFileSync(join(home, 'cat'), cat, { mode: 0o755 })
  expect(runTimer()).toBe('shutdown -P now after 60 s')
})

test('with an invalid file the time from the launch is used', () => {
  writeFileSync(join(home, 'expires-at'), 'soon\n')
  launch(NOW + 150)
  expect(runTimer()).toBe('shutdown -P now after 150 s')
})

test('after a reboot, a timer whose time has passed waits for the run that moves it', () => {
  launch(PAST)
  expect(runTimer()).toBe('shutdown -P now after 0 s')
  expect(runTimer()).toBe('shutdown -P now after 900 s')
})
