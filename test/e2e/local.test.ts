import { execFileSync, spawn } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { createInterface } from 'node:readline'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { dist } from './cloud.ts'
import { leftOf, livingIn, treeOf } from './process-tree.ts'

// Tests `npm start` in a new clone of the repository, and that nothing is left after it was stopped.

// With one server, the trial of HTTPS health checks takes 35 s at any speed of the cloud.
const SMALL = ['--servers', '1', '--agents', '0', '--config', 'health-check: classic', '--checks', 'etcd']

let directory: string
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'rke2-action-start-'))
})
afterEach(() => rmSync(directory, { recursive: true, force: true }))

/** Starts the program in its own process group, like a terminal, with all of its files below `directory`. */
function start(...args: string[]) {
  const child = spawn(
    process.execPath,
    [join(dist, '../bin/start.mjs'), '--control-plane', 'light', ...args],
    {
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
      env: { ...process.env, TMPDIR: directory, XDG_RUNTIME_DIR: directory },
    },
  )
  const lines: string[] = []
  const ended = new Promise<number | null>((resolve) => child.on('close', resolve))
  const pid = child.pid ?? 0
  for (const stream of [child.stdout, child.stderr])
    createInterface({ input: stream }).on('line', (line) => lines.push(line))
  return {
    pid,
    ended,
    output: () => lines.join('\n'),
    /** Resolves as soon as a line matches. Rejects if the program ends without one. */
    async says(pattern: RegExp): Promise<void> {
      const over = ended.then(() => true)
      while (!lines.some((line) => pattern.test(line)))
        if (await Promise.race([over, pause(50)]))
          throw new Error(`ended without ${pattern}:\n${lines.join('\n')}`)
    },
    interrupt: () => process.kill(-pid, 'SIGINT'),
  }
}

const pause = (milliseconds: number) => new Promise<void>((resolve) => setTimeout(resolve, milliseconds))

/** The current processes of the program, including those of machines, which are found by their mounts. */
function processesOf(pid: number): string[] {
  const tree = treeOf(pid)
  expect(livingIn(directory).length).toBeGreaterThan(2)
  return [...new Set([...tree, ...livingIn(directory)])]
}

function nothingIsLeft(processes: string[]): void {
  expect(leftOf(processes, directory)).toEqual([])
  expect(readFileSync('/proc/mounts', 'utf8')).not.toContain(directory)
  expect(readdirSync(directory)).toEqual([])
}

test('the datacenter survives a server’s power loss behind the real nginx and keepalived', async () => {
  const show = start(
    '--topology',
    'datacenter',
    '--agents',
    '0',
    '--checks',
    'etcd,balancer',
    '--drills',
    'lose-one-server',
  )
  expect([await show.ended, show.output()]).toEqual([
    0,
    expect.stringMatching(/✓ lose-one-server +demo-server-\d was powered off/),
  ])
  expect(show.output()).toContain('On your real machines, such drills are skipped.')
  expect(show.output()).not.toContain('erases RKE2')
})

test('npm start: three servers and three agents are created, verified and deleted', async () => {
  const show = start()
  await show.says(/join-servers/)
  const processes = processesOf(show.pid)
  expect(await show.ended).toBe(0)
  const output = show.output()
  expect(output).toMatch(/In a simulation, demo is highly available/)
  for (const name of ['demo-server-3', 'demo-agent-3'])
    expect(output).toMatch(new RegExp(`${name} +eu-west-1`))
  expect(output).toMatch(/Drill lose-one-server\n +longest write gap +\d/)
  expect(output).toMatch(/Timeline[\s\S]*join-agents +█+ +\d/)
  expect(output).toMatch(/Nothing of the cluster is left on the local cloud\./)
  expect(output).toMatch(/The local cloud left no processes/)
  // Not a terminal: no colours, no cursor movements.
  expect(output).not.toContain('\u001b')
  nothingIsLeft(processes)
})

test('--help lists the options', async () => {
  const help = start('--help')
  expect(await help.ended).toBe(0)
  expect(help.output()).toMatch(/--keep.*\n.*until Ctrl-C/)
})

test('an unknown option is an error', async () => {
  const wrong = start('--server', '3')
  expect(await wrong.ended).toBe(2)
  expect(wrong.output()).toMatch(/did you mean --servers\?\n→ rke2-action local --help all/)
})

test.each([
  ['while machines are launched', /demo-server-1 in eu-west-1/, [], /The local cloud left no processes/],
  [
    'while the first server starts',
    /demo-server-1 is starting/,
    ['--json'],
    /"type":"result","exitCode":130/,
  ],
])('Ctrl-C %s leaves nothing', async (_, moment, flags, end) => {
  const show = start(...SMALL, ...flags)
  await show.says(moment)
  const processes = processesOf(show.pid)
  show.interrupt()
  expect(await show.ended).toBe(130)
  expect(show.output().split('\n').at(-1)).toMatch(end)
  nothingIsLeft(processes)
})

test('--keep keeps a cluster that failed, until Ctrl-C', async () => {
  const policy = join(mkdtempSync(join(tmpdir(), 'rke2-action-policy-')), 'policy.json')
  const allowed = { Effect: 'Allow', Action: '*', Resource: '*' }
  const denied = { Effect: 'Deny', Action: 'ssm:ListCommandInvocations', Resource: '*' }
  writeFileSync(policy, JSON.stringify({ Version: '2012-10-17', Statement: [allowed, denied] }))
  const show = start('--keep', ...SMALL, '--iam-policy', policy)
  await show.says(/Ctrl-C here deletes/)
  const processes = processesOf(show.pid)
  expect(show.output()).toMatch(/demo failed, and is kept[\s\S]*source \S+\n *\S.* logs demo/)
  show.interrupt()
  expect(await show.ended).toBe(1)
  nothingIsLeft(processes)
  rmSync(dirname(policy), { recursive: true })
})

test('kill -9 leaves no process, and the next start deletes its files', async () => {
  const killed = start(...SMALL)
  await killed.says(/demo-server-1 is starting/)
  const before = processesOf(killed.pid)
  process.kill(killed.pid, 'SIGKILL')
  await killed.ended
  for (let waited = 0; leftOf(before, directory).length && waited < 60_000; waited += 200) await pause(200)
  expect(leftOf(before, directory)).toEqual([])

  const next = start(...SMALL)
  await next.says(/demo gets 1 server/)
  next.interrupt()
  await next.ended
  nothingIsLeft(before)
})

test('--keep prints how to use the cluster, and deletes it on Ctrl-C', async () => {
  const show = start('--keep', ...SMALL)
  await show.says(/Ctrl-C here deletes/)
  const processes = processesOf(show.pid)
  const [, variable = '', command = ''] =
    show.output().match(/^ *(export KUBECONFIG=.*)\n *(.* get nodes)/m) ?? []
  const KUBECACHEDIR = join(directory, 'kubectl')
  const nodes = execFileSync('bash', ['-c', `${variable}; ${command} --no-headers`], {
    encoding: 'utf8',
    env: { ...process.env, KUBECACHEDIR },
  })
  rmSync(KUBECACHEDIR, { recursive: true })
  expect(nodes.trim().split('\n')).toEqual([expect.stringMatching(/^demo-server-1 +Ready/)])
  show.interrupt()
  expect(await show.ended).toBe(0)
  nothingIsLeft(processes)
})
