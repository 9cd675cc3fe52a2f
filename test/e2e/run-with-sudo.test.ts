import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from '@jest/globals'

// How `npm test` becomes root, in a checkout and a home of its own. It needs root to change owners; a script stands in for sudo.

const NOBODY = 65534
/** Like sudo, it keeps nothing of the environment, and the user can't signal what it starts. */
const AGREES = `trap '' INT TERM HUP; env -i PATH=/usr/bin:/bin SUDO_UID=${NOBODY} SUDO_GID=${NOBODY} "$@"`
const CALLER = `import('./bin/run-with-sudo.mjs').then(async ({ runWithSudo }) => console.log('status', await runWithSudo(['-e', process.argv[1]])))`
const WRITES = `for (const path of ['built', process.env.HOME + '/.cache/tool', process.env.HOME + '/other']) fs.mkdirSync(path, { recursive: true });`

let home = ''
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'rke2-action-home-'))
  cpSync(join(import.meta.dirname, '../../bin'), join(home, 'checkout/bin'), { recursive: true })
  mkdirSync(join(home, 'bin'))
})
afterEach(() => rmSync(home, { recursive: true }))

function start(sudo: string, program: string) {
  writeFileSync(join(home, 'bin/sudo'), `#!/bin/sh\n${sudo}\n`, { mode: 0o755 })
  const child = spawn(process.execPath, ['-e', CALLER, program], {
    cwd: join(home, 'checkout'),
    env: {
      HOME: home,
      TMPDIR: home,
      PATH: `${home}/bin:/usr/bin:/bin`,
      https_proxy: 'http://me:secret@127.0.0.1:1',
    },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  let output = ''
  child.stdout.on('data', (text) => (output += text))
  // The pipe closes when the last process has ended that inherited it.
  return { child, ended: once(child, 'close').then(() => output) }
}

const owners = () =>
  ['checkout/built', '.cache', '.cache/tool', 'other'].map((path) => statSync(join(home, path)).uid)

test('root gets the environment, though not as arguments, and the user gets the exit code and the files', async () => {
  const program = `${WRITES} console.log(process.env.https_proxy, process.env.PATH); process.exit(3)`
  const output = await start(`echo "$@"; ${AGREES}`, program).ended
  const [args, ...rest] = output.split('\n')
  expect(args).not.toContain('secret')
  expect(rest).toEqual([`http://me:secret@127.0.0.1:1 ${home}/bin:/usr/bin:/bin`, 'status 3', ''])
  expect(owners()).toEqual([NOBODY, NOBODY, NOBODY, 0])
})

test.each(['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGKILL'] as const)(
  "%s to the user's process ends root's, and the user gets the files",
  async (signal) => {
    const waits = `child_process.spawn('sleep', ['600'], { stdio: 'inherit' }); console.log('started')`
    const { child, ended } = start(AGREES, WRITES + waits)
    await once(child.stdout, 'data')
    child.kill(signal)
    expect(await ended).not.toMatch(/status (0|undefined)/)
    expect(owners()).toEqual([NOBODY, NOBODY, NOBODY, 0])
  },
)

test('the user can still use ~/.kube after kubectl has created it as root', async () => {
  await start(AGREES, `fs.mkdirSync(process.env.HOME + '/.kube', 0o750)`).ended
  expect(statSync(join(home, '.kube')).uid).toBe(NOBODY)
})

test('a file with two names goes to the user only if both are in the folders of the user', async () => {
  const program = `fs.writeFileSync('a', ''); fs.linkSync('a', 'b'); fs.writeFileSync('../c', ''); fs.linkSync('../c', 'c')`
  await start(AGREES, program).ended
  expect(['a', 'c'].map((name) => statSync(join(home, 'checkout', name)).uid)).toEqual([NOBODY, 0])
})

test('a refusal by sudo is not taken for a failed test', async () => {
  expect(await start('exit 1', '').ended).toBe('status undefined\n')
  expect(await start(AGREES, 'process.exit(1)').ended).toBe('status 1\n')
})
