import { spawnSync } from 'node:child_process'
import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import timer from '../../../../src/platform/nodes/lib/timer.sh'
import boot from '../../../../src/platform/nodes/scripts/boot/boot.sh'

const home = mkdtempSync(join(tmpdir(), 'expiry-'))
afterAll(() => rmSync(home, { recursive: true, force: true }))

const bash = (program: string) =>
  spawnSync('bash', ['-euo', 'pipefail', '-c', program], {
    encoding: 'utf8',
    timeout: 10_000,
    env: { PATH: `${home}:${process.env['PATH']}`, OWN_DATA: home },
  })

/**
 * Installs and runs the timer of a machine that was launched with the expiry `launched`.
 * @returns when it stopped the machine, in seconds since the epoch; later if the tests run slowly
 */
function stoppedAt(launched: number, file: string | undefined): number {
  for (const name of ['expires-at', 'said']) rmSync(join(home, name), { force: true })
  if (file !== undefined) writeFileSync(join(home, 'expires-at'), file)
  writeFileSync(join(home, 'shutdown'), `#!/bin/bash\necho "shutdown $*" >"${home}/said"\n`)
  chmodSync(join(home, 'shutdown'), 0o755)
  const install = /^install_expiry\(\)[\s\S]*?^\}/m.exec(boot)?.[0].replaceAll('/etc/systemd/system', home)
  bash(`EXPIRES_AT=${launched}\nsystemctl() { :; }\n${timer}\n${install}\ninstall_expiry`)
  bash(`bash ${home}/expire.sh`)
  expect(readFileSync(join(home, 'said'), 'utf8')).toBe('shutdown -P now\n')
  return Date.now() / 1000
}

/** Late enough to detect a machine that stops too early. */
const soon = () => Math.floor(Date.now() / 1000) + 3
const PAST = 1_000_000_000

test('a machine shuts itself down at the time from its launch', () => {
  const end = soon()
  expect(stoppedAt(end, undefined)).toBeGreaterThanOrEqual(end)
})

test('a changed time is used', () => {
  const end = soon()
  expect(stoppedAt(PAST, `${end}\n`)).toBeGreaterThanOrEqual(end)
})

test('with an invalid file the time from the launch is used', () => {
  const end = soon()
  expect(stoppedAt(end, 'soon\n')).toBeGreaterThanOrEqual(end)
})

test('after a reboot, a timer whose time has passed waits for the run that moves it', () => {
  stoppedAt(PAST, undefined)
  rmSync(join(home, 'said'))
  writeFileSync(join(home, 'sleep'), '#!/bin/bash\necho "sleep $1"\nexit 9\n', { mode: 0o755 })
  const { stdout } = bash(`bash -e ${home}/expire.sh`)
  rmSync(join(home, 'sleep'))
  expect([stdout, existsSync(join(home, 'said'))]).toEqual(['sleep 60\n', false])
})
