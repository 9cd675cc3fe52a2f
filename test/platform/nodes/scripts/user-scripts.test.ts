import { randomBytes, randomUUID } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { describe, expect, test } from '@jest/globals'
import { parse } from 'yaml'
import { MAX_SCRIPT_BYTES } from '../../../../src/decisions/values/script.ts'
import { commandLine } from '../../../../src/platform/nodes/script.ts'
import { execCommand, nodeSetup, stopCommand } from '../../../../src/platform/nodes/user-scripts.ts'
import { createMachine } from './machine.ts'
import { withPythonSetUp } from './virtual-clock.ts'

type Machine = ReturnType<typeof createMachine>

const requestOf = (words: string[], more = {}) => ({
  ...{ id: randomUUID(), arguments: words, timeoutSeconds: 60, outputBytes: 100_000 },
  ...more,
})
const shell = (script: string, more = {}) => requestOf(['bash', '-c', script], more)

function exec(machine: Machine, request: ReturnType<typeof requestOf>) {
  const parts: Buffer[] = []
  for (let count = 1; parts.length < count;) {
    const { code, answer, stdout } = machine.run(execCommand(request, parts.length))
    expect(code === 0 ? 0 : stdout).toBe(0)
    count = answer.parts
    parts.push(Buffer.from(answer.part, 'base64'))
  }
  return JSON.parse(gunzipSync(Buffer.concat(parts)).toString())
}

/** Kills the process group of a script once the user's command has started, as Run Command does for a cancelled run. */
const interrupt = (machine: Machine, script) =>
  machine.enter([
    'bash',
    '-c',
    'set -m; sh -c "$0" >/dev/null & until [ -s "$FAKE/calls" ]; do sleep 0.05; done; kill -9 -$!',
    commandLine(script),
  ])

const NOTE_WAITING = `import os, time
sleep, note = time.sleep, '%s/waiting-%d' % (os.environ['FAKE'], os.getpid())
time.sleep = lambda seconds: (open(note, 'w').close(), sleep(seconds))`

/** Keeps the user's command running until so many scripts with NOTE_WAITING wait for it. */
const untilAwaitedBy = (count: number) =>
  `until [ "$(ls "$FAKE" | grep -c ^waiting-)" = ${count} ]; do sleep 0.05; done`

describe('exec', () => {
  test('arguments stay arguments', () => {
    const words = ['a b', '', '$HOME `id`', "it's", '{{ssm:x}}', 'one\r\ntwo', '*', 'é']
    const { stdout } = exec(createMachine(), requestOf(['printf', '[%s]', ...words]))
    expect(stdout).toBe(words.map((word) => `[${word}]`).join(''))
  })

  test.each([
    ['exit 194', 194],
    ['exit 137', 137],
    ['kill -9 0', 137],
  ])('%s is only the result, and the SSM agent sees a success', (script, code) => {
    const result = exec(createMachine(), shell(`echo out; echo err >&2; ${script}`))
    expect(result).toMatchObject({ ending: 'exited', code, stdout: 'out\n', stderr: 'err\n' })
  })

  test('a missing program has the exit code 127', () => {
    expect(exec(createMachine(), requestOf(['no-such']))).toMatchObject({
      code: 127,
      stderr: expect.stringContaining('no-such'),
    })
  })

  test('two deliveries at once and a later one run the command once', () => {
    const machine = createMachine()
    const request = shell(`echo ran >>"$FAKE/calls"; ${untilAwaitedBy(2)}; exit 3`)
    const delivery = commandLine(withPythonSetUp(execCommand(request, 0), NOTE_WAITING))
    machine.enter(['sh', '-c', 'sh -c "$0" & sh -c "$0"; wait', delivery])
    expect(exec(machine, request).code).toBe(3)
    expect(machine.calls()).toBe('ran\n')
  })

  test('long output comes in parts, and its end is kept', () => {
    const script = 'head -c 60000 /dev/urandom | base64 -w 0; echo last'
    const result = exec(createMachine(), shell(script, { outputBytes: 50_000 }))
    expect(result).toMatchObject({ omittedBytes: 30_005, stdout: expect.stringMatching(/^.{49995}last\n$/) })
  })

  test('the timeout ends the command and its children', () => {
    const machine = createMachine()
    const result = exec(machine, shell('sleep 60 & echo $!; wait', { timeoutSeconds: 0.3 }))
    expect(result.ending).toBe('timed-out')
    expect(existsSync(`/proc/${Number(result.stdout)}/cwd`)).toBe(false)
  })

  test('a stop ends the command, and keeps a late delivery from starting', () => {
    const machine = createMachine()
    const running = shell('trap "echo stopped >>$FAKE/calls" EXIT; echo ran >>"$FAKE/calls"; sleep 60')
    const late = { ...running, id: randomUUID() }
    interrupt(machine, execCommand(running, 0))
    for (const { id } of [running, late])
      expect(machine.run(stopCommand(id)).answer).toEqual({ stopped: true })
    expect(exec(machine, late).ending).toBe('cancelled')
    expect(machine.calls()).toBe('ran\nstopped\n')
  })

  test('a command whose supervisor died has no exit code, and does not run again', () => {
    const machine = createMachine()
    const result = exec(machine, shell('echo ran >>"$FAKE/calls"; kill -9 $PPID'))
    expect(result).toEqual({ ending: 'lost', code: null })
    expect(machine.calls()).toBe('ran\n')
  })

  test('RKE2’s tools win over the machine’s, files are readable, and our settings are not passed on', () => {
    const machine = createMachine({ crictl: 'echo another crictl' })
    for (const path of ['/var/lib/rancher/rke2/bin', '/etc/rancher/rke2'])
      mkdirSync(machine.disk(path), { recursive: true })
    writeFileSync(machine.disk('/var/lib/rancher/rke2/bin/crictl'), '#!/bin/sh\necho crictl', { mode: 0o755 })
    writeFileSync(machine.disk('/etc/rancher/rke2/rke2.yaml'), '')
    const { stdout } = exec(machine, shell('crictl; umask; echo "$KUBECONFIG [$REQUEST$CONFIG_FILE]"'))
    expect(stdout).toBe('crictl\n0022\n/etc/rancher/rke2/rke2.yaml []\n')
  })
})

describe('node-setup', () => {
  const node = { instanceId: 'i-0aaaaaaaaaaaaaaaa', name: 'demo-agent-1', role: 'agent', group: 'gpu' }
  const scriptOf = (script: string, id = 'first', timeoutSeconds = 60) =>
    nodeSetup({ id, script, timeoutSeconds }, [node])
  const NOTE = 'echo "ran $NODE_REBOOTS" >>"$FAKE/calls"'
  const newMachine = () => createMachine({ 'cloud-init': '' })
  const reboot = (machine: Machine) => rmSync(machine.disk('/dev/shm/rke2-action-reboot'))

  test('a script knows its node, and runs once', () => {
    const machine = newMachine()
    const script = 'echo "$NODE_NAME $NODE_ROLE $NODE_GROUP {{ x }}" >>"$FAKE/calls"'
    expect(machine.run(scriptOf(script)).answer).toEqual({ state: 'done' })
    expect(machine.run(scriptOf(script, 'second')).answer).toEqual({ state: 'done-before' })
    expect(machine.calls()).toBe('demo-agent-1 agent gpu {{ x }}\n')
  })

  test('a failure in a pipe ends it, and only a new run repeats it', () => {
    const machine = newMachine()
    const script = `${NOTE}\necho one; echo two >&2\n(exit 7) | cat\necho three`
    const failed = { state: 'failed', ending: 'exited', code: 7, tail: 'one\ntwo' }
    for (const id of ['first', 'first', 'second'])
      expect(machine.run(scriptOf(script, id)).answer).toEqual(failed)
    expect(machine.calls()).toBe('ran 0\nran 0\n')
    expect(machine.read('/var/log/rke2-action.log')).toContain('one\ntwo')
  })

  test('a first line #! chooses the interpreter', () => {
    const { answer } = newMachine().run(scriptOf('#!/usr/bin/env python3\nraise SystemExit("from Python")'))
    expect(answer).toMatchObject({ code: 1, tail: 'from Python' })
  })

  test('exit 194 reboots, and the script runs again only after the reboot, at most three times', () => {
    const machine = newMachine()
    const script = scriptOf(`${NOTE}; exit 194`)
    for (let count = 0; count < 3; count++) {
      expect(machine.run(script).answer).toEqual({ state: 'rebooting' })
      expect(machine.run(script).code).toBe(194)
      reboot(machine)
    }
    expect(machine.run(script)).toMatchObject({ code: 0, answer: { state: 'failed', code: 194 } })
    expect(machine.calls()).toBe('ran 0\nran 1\nran 2\nran 3\n')
  })

  test('the next run waits for the script of an interrupted one', () => {
    const machine = newMachine()
    const script = `${NOTE}; ${untilAwaitedBy(1)}`
    interrupt(machine, scriptOf(script))
    const next = withPythonSetUp(scriptOf(script, 'second'), NOTE_WAITING)
    expect(machine.run(next).answer).toEqual({ state: 'done' })
    expect(machine.calls()).toBe('ran 0\n')
  })

  test('a corrected script replaces one that hangs', () => {
    const machine = newMachine()
    interrupt(machine, scriptOf(`trap 'echo stopped >>"$FAKE/calls"' EXIT; ${NOTE}; sleep 60`))
    expect(machine.run(scriptOf(NOTE, 'second')).answer).toEqual({ state: 'done' })
    expect(machine.calls()).toBe('ran 0\nstopped\nran 0\n')
  })

  const CONFIG = '/etc/rancher/rke2/config.yaml'
  const writing = (text: string) => `mkdir -p /etc/rancher/rke2; printf '${text}' >>${CONFIG}`

  test('the settings of a script and of a group are kept, and their lists add to the cluster’s', () => {
    const machine = newMachine()
    machine.run(scriptOf(writing('token: wrong\n')))
    machine.run(
      scriptOf(writing('kubelet-arg: [max-pods=250]\n"node-label":\n- a=b\ndebug: true\n'), 'second'),
    )
    const script = writing('node-taint+: [a:NoSchedule]\n')
    machine.run(nodeSetup({ id: 'group', script, timeoutSeconds: 60, isOfGroup: true }, [node]))
    expect(machine.read(`${CONFIG}.d/00-node-setup.yaml`)).toBe(
      'kubelet-arg+: [max-pods=250]\n"node-label+":\n- a=b\ndebug: true\n',
    )
    expect(machine.read(`${CONFIG}.d/01-group-setup.yaml`)).toBe('node-taint+: [a:NoSchedule]\n')
    machine.run(scriptOf('true', 'third'))
    expect([machine.has(CONFIG), machine.has(`${CONFIG}.d/00-node-setup.yaml`)]).toEqual([false, false])
  })

  test('a config.yaml that the script has not touched stays where it is', () => {
    const machine = newMachine()
    machine.enter(['sh', '-c', writing('debug: true\n')])
    machine.run(scriptOf('true'))
    expect([machine.has(CONFIG), machine.has(`${CONFIG}.d`)]).toEqual([true, false])
  })

  test.each(['update', 'install'])('the documented example fails if apt-get %s does', (verb) => {
    const [example] = /^node-setup: \|\n( .*\n)+/m.exec(readFileSync('docs/cluster-settings.md', 'utf8'))
    const apt = `[[ $* != *${verb}* ]] || { echo E: locked; exit 100; }`
    const machine = createMachine({ 'cloud-init': '', sysctl: '', 'apt-get': apt })
    const { answer } = machine.run(scriptOf(parse(example)['node-setup']))
    expect(answer).toMatchObject({ state: 'failed', code: 100, tail: 'E: locked' })
  })

  test('nothing runs where RKE2 has started', () => {
    const machine = newMachine()
    mkdirSync(machine.disk('/etc/rancher/rke2'), { recursive: true })
    writeFileSync(
      machine.disk('/etc/rancher/rke2/config.yaml'),
      'node-name: a\nnode-ip: 10.0.0.1\ntoken: "x"\n',
    )
    expect(machine.run(scriptOf(NOTE)).answer).toEqual({ state: 'too-late' })
    expect(machine.calls()).toBe('')
  })
})

test('the largest script fits into a command', () => {
  const node = {
    instanceId: 'mi-0aaaaaaaaaaaaaaaa',
    name: 'n'.repeat(63),
    role: 'agent',
    group: 'g'.repeat(32),
  }
  const noise = randomBytes(MAX_SCRIPT_BYTES).map((byte) => byte % 128)
  for (const script of ["'".repeat(MAX_SCRIPT_BYTES), Buffer.from(noise).toString()]) {
    const request = { id: randomUUID(), script, timeoutSeconds: 60 }
    expect(() => commandLine(nodeSetup(request, Array(25).fill(node)))).not.toThrow()
    expect(() => commandLine(execCommand(requestOf(['bash'], request), 0))).not.toThrow()
  }
})
