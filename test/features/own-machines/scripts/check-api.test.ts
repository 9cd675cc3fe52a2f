import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { keepalivedConfig } from '../../../../src/features/own-machines/keepalived-config.ts'
import { nginxConfig } from '../../../../src/features/own-machines/nginx-config.ts'
import { CHECK_API, FLOATING } from './health-checks.ts'

// Exit codes of curl.
const [READY, REFUSED, NOT_READY, TIMEOUT, CLOSED] = [0, 7, 22, 28, 35]

// Servers are named after their state. One that is `down` is slow, and left out of nginx.
const FAKES = {
  curl: `[[ $* =~ -m\\ ([0-9.]+).*:6443:(.+):([0-9]+)\\  ]]
[ "\${BASH_REMATCH[3]}" = 6443 ] || exit ${REFUSED}
echo "\${BASH_REMATCH[2]} \${BASH_REMATCH[1]}" >>"$dir/requests"
case \${BASH_REMATCH[2]} in
  127.0.0.1) exit "$(cut -d, -f"$(grep -c ^127 "$dir/requests")" <<<"$NGINX")" ;;
  ready) exit ${READY} ;;
  *) exit ${TIMEOUT} ;;
esac`,
  timeout: '[[ $* != */unreachable/* ]]',
}

let dir = ''
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'pair-'))
  for (const [name, body] of Object.entries(FAKES))
    writeFileSync(join(dir, name), `#!/bin/bash\n${body}\n`, { mode: 0o755 })
})
afterEach(() => rmSync(dir, { recursive: true }))

/** @param nginx how requests through nginx end: one code for all, or one for each */
function check(nginx, servers, { isOverlapping = false } = {}) {
  writeFileSync(join(dir, 'requests'), '')
  const config = nginxConfig({ servers: servers.split(' '), idleTimeout: 60 })
  writeFileSync(join(dir, 'nginx.conf'), config.replace(/(server down:.*);/g, '$1 down;'))
  const env = { PATH: `${dir}:/usr/bin:/bin`, dir, floating: FLOATING, NGINX: String(nginx) }
  const earlierRun = isOverlapping ? ['flock', dir] : []
  const { status, stderr } = spawnSync('env', [...earlierRun, 'bash', '--norc', '-c', CHECK_API], { env })
  expect(String(stderr)).toBe('')
  const requests = readFileSync(join(dir, 'requests'), 'utf8').split('\n').filter(Boolean)
  return { keepsAddress: status === 0, requests: requests.map((line) => line.split(' ')) }
}

test.each([
  ['all servers are slow', TIMEOUT, 'slow slow slow'],
  ['nginx sends every request to the one slow server', TIMEOUT, 'ready ready slow'],
  ['nginx sends every request to a server that is starting', NOT_READY, 'ready ready starting'],
  ['a server is lost, and the others elect a leader', TIMEOUT, 'unreachable slow slow'],
  ['a server is lost, and another is slow', TIMEOUT, 'unreachable ready slow'],
  ['the only server in use is slow', TIMEOUT, 'down down slow'],
  ['the servers recover during the check', [TIMEOUT, TIMEOUT, READY], 'ready ready ready'],
])('the address stays if %s', (_, nginx, servers) => {
  expect(check(nginx, servers).keepsAddress).toBe(true)
})

test.each([
  ['nginx has ended', REFUSED, 'slow slow slow'],
  ['nginx hangs', TIMEOUT, 'ready ready ready'],
  ['nginx hangs, and a server is lost', TIMEOUT, 'ready ready unreachable'],
  ['nginx hangs, and does not use the slow server', TIMEOUT, 'ready ready down'],
  ['nginx closes connections', CLOSED, 'ready ready ready'],
  ['this machine reaches no server', TIMEOUT, 'unreachable unreachable unreachable'],
  ['this machine is cut off together with one server', NOT_READY, 'slow unreachable unreachable'],
])('the address moves if %s', (_, nginx, servers) => {
  expect(check(nginx, servers).keepsAddress).toBe(false)
})

test('one failed request puts no more load on the servers than a second one', () => {
  const { requests } = check([TIMEOUT, READY], 'ready ready ready')
  expect(requests.map(([address]) => address)).toEqual(['127.0.0.1', '127.0.0.1'])
})

test('while a check runs, further ones repeat the last result and send nothing', () => {
  const overlapping = () => check(TIMEOUT, 'ready', { isOverlapping: true })
  expect(overlapping()).toEqual({ keepsAddress: true, requests: [] })
  check(TIMEOUT, 'ready')
  expect(overlapping()).toEqual({ keepsAddress: false, requests: [] })
  check(READY, 'ready')
  expect(overlapping()).toEqual({ keepsAddress: true, requests: [] })
})

test.each([
  ['works', READY, true, ['failed', 'passed', 'ran']],
  ['has ended', REFUSED, false, ['failed', 'ran']],
])('a trial does not change the result while nginx %s', (_, nginx, keepsAddress, seen) => {
  mkdirSync(join(dir, 'trial'))
  expect(check(nginx, 'ready').keepsAddress).toBe(keepsAddress)
  expect(readdirSync(join(dir, 'trial')).toSorted()).toEqual(['api-failed', ...seen])
})

test('a trial shows a check that cannot fail, because flock is broken', () => {
  mkdirSync(join(dir, 'trial'))
  writeFileSync(join(dir, 'flock'), '#!/bin/sh\nexit 127\n', { mode: 0o755 })
  check(READY, 'ready')
  expect(readdirSync(join(dir, 'trial'))).not.toContain('failed')
})

test('keepalived, which takes its own timeout for a failure, allows twice the time that the requests may take', () => {
  const seconds = check(TIMEOUT, 'ready').requests.reduce((sum, [, limit]) => sum + Number(limit), 0)
  const config = keepalivedConfig({ address: FLOATING, routerId: 5, own: '192.0.2.2', peer: undefined })
  expect(Number(/vrrp_script api \{[^}]*timeout (\d+)/.exec(config)?.[1])).toBeGreaterThanOrEqual(2 * seconds)
})
