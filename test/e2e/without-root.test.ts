import { spawn, spawnSync } from 'node:child_process'
import {
  chownSync,
  constants,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals'
import { cacheDirectory } from '../../local-cloud/src/host/tools/cache-directory.ts'
import { ensureTools } from '../../local-cloud/src/host/tools/ensure-tools.ts'
import { dist } from './cloud.ts'
import { leftOf, livingIn, treeOf } from './process-tree.ts'

// `npm start` by a user who is not root and has no sudo: all of it happens in an unprivileged user namespace.

const NOBODY = 65534
const AS_NOBODY = ['--reuid', `${NOBODY}`, '--regid', `${NOBODY}`, '--clear-groups', '--']

/** Why the test can't run here; empty if it can. */
function obstacle(): string {
  if (process.getuid?.() !== 0) return 'only root can become nobody'
  const attempt = ['unshare', '--user', '--map-root-user', '--mount', '--net', process.execPath, '--version']
  const { status, stderr, error } = spawnSync('setpriv', [...AS_NOBODY, ...attempt], { encoding: 'utf8' })
  return status === 0 ? '' : `nobody gets no user namespace: ${error?.message ?? stderr.trim()}`
}

const why = obstacle()
const suite = why ? describe.skip : describe

suite(`npm start without root${why && ` NOT RUN: ${why}`}`, () => {
  let directory = ''
  let running: ReturnType<typeof run> | undefined
  const place = (name: string) => join(directory, name)

  // Other users may not be able to read the repository and the cache.
  beforeAll(() => {
    directory = mkdtempSync(join(tmpdir(), 'rke2-action-nobody-'))
    for (const part of ['bin', 'dist']) cpSync(join(dist, '..', part), place(part), { recursive: true })
    const tools = Object.values(ensureTools(() => undefined))
    for (const tool of tools.filter((file) => dirname(file) === cacheDirectory()))
      cpSync(tool, place(`cache/rke2-action/${basename(tool)}`), { mode: constants.COPYFILE_FICLONE })
    spawnSync('chmod', ['-R', 'a+rX', directory])
    for (const name of ['run', 'reports']) {
      mkdirSync(place(name))
      chownSync(place(name), NOBODY, NOBODY)
    }
  })
  afterAll(async () => {
    running?.child.kill('SIGINT')
    await running?.ended
    rmSync(directory, { recursive: true, force: true })
  })

  /** With a user's PATH. `seen` are the processes when the verification starts. */
  function run(...args: string[]) {
    const command = [process.execPath, place('bin/start.mjs'), '--control-plane', 'light', ...args]
    const child = spawn('setpriv', [...AS_NOBODY, ...command], {
      env: {
        PATH: '/usr/local/bin:/usr/bin:/bin',
        HOME: '/nonexistent',
        XDG_CACHE_HOME: place('cache'),
        XDG_RUNTIME_DIR: place('run'),
        TMPDIR: place('run'),
      },
    })
    let output = ''
    let seen: string[] = []
    const hear = (words: Buffer) => {
      output += words
      if (output.includes('"phase":"verify-ha"') && !seen.length)
        seen = [...treeOf(child.pid ?? 0), ...livingIn(directory)]
    }
    child.stdout.on('data', hear)
    child.stderr.on('data', hear)
    const ended = new Promise<{ code: number | null; output: string; seen: string[] }>((resolve) =>
      child.on('close', (code) => resolve({ code, output, seen })),
    )
    return { child, ended }
  }

  test('a cluster is created, verified and deleted, and files of another user are kept', async () => {
    const foreign = 'rke2-local-cloud-0-1'
    mkdirSync(place(`run/${foreign}/store`), { recursive: true, mode: 0o700 })
    const report = place('reports/report.json')
    // With one server, the trial of HTTPS health checks takes 35 s at any speed of the cloud.
    const small = ['--servers', '1', '--agents', '1', '--config', 'health-check: classic']
    running = run(...small, '--json', '--report-path', report)
    const { code, output, seen } = await running.ended
    expect(output).toMatch(/^\{"type":"result".*"verdict":"pass"/m)
    const { findings } = JSON.parse(readFileSync(report, 'utf8'))
    expect(Object.fromEntries(findings.map(({ name, detail }) => [name, detail]))).toMatchObject({
      cilium: expect.stringContaining('2 agents and 2 operators available'),
      conformance: expect.stringMatching(/\d+ tests passed/),
    })
    expect(code).toBe(0)
    expect(seen.length).toBeGreaterThan(2)
    expect(leftOf(seen, directory)).toEqual([])
    expect(readFileSync('/proc/mounts', 'utf8')).not.toContain(directory)
    expect(readdirSync(place('run'))).toEqual([foreign])
  })
})
