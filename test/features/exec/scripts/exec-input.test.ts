import { randomBytes, randomUUID } from 'node:crypto'
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from '@jest/globals'
import { splitInput, writeInputPart } from '../../../../src/features/exec/input-scripts.ts'
import { sendInput } from '../../../../src/features/exec/send-input.ts'
import type { Script } from '../../../../src/platform/nodes/node-runner.ts'
import { commandLine } from '../../../../src/platform/nodes/script.ts'
import { execCommand } from '../../../../src/platform/nodes/user-scripts.ts'
import { createMachine } from '../../../platform/nodes/scripts/machine.ts'

const node = { instanceId: 'i-0aaaaaaaaaaaaaaaa', name: 'demo-agent-1' }

/** A command on a new machine. Each script for its input is delivered twice. */
function commandOf(script: string, machine = createMachine()) {
  const id = randomUUID()
  const request = {
    id,
    arguments: ['bash', '-c', script],
    timeoutSeconds: 50,
    outputBytes: 1e6,
    hasInput: true,
  }
  const directory = machine.disk(`/var/lib/rke2-action/exec/${id}`)
  const sent: Script<unknown>[] = []
  const send = (bytes: Buffer, before = (_: Script<unknown>) => {}) => {
    const run = async (one: Script<unknown>) => {
      sent.push(one)
      before(one)
      machine.run(one)
      const { code, stdout, answer } = machine.run(one)
      const failure = { node, ok: false, exitCode: code, reason: 'failed', output: stdout }
      return [code ? failure : { node, ok: true, answer: one.answer.parse(answer) }]
    }
    return sendInput({ runner: { run } as never, signal: new AbortController().signal }, id, bytes, [node])
  }
  const result = () => {
    const parts: Buffer[] = []
    for (let count = 1; parts.length < count;) {
      const { answer } = machine.run(execCommand(request, parts.length))
      if (!answer.parts) continue
      count = answer.parts
      parts.push(Buffer.from(answer.part, 'base64'))
    }
    return JSON.parse(gunzipSync(Buffer.concat(parts)).toString())
  }
  /** Starts it, and returns when it has written to `calls`. */
  const begin = () =>
    machine.enter([
      ...[
        'bash',
        '-c',
        'set -m; sh -c "$0" >/dev/null & until [ -s "$FAKE/calls" ]; do sleep 0.05; done; kill -9 -$!',
      ],
      commandLine(execCommand(request, 0)),
    ])
  return { machine, directory, sent, send, result, begin }
}

test('binary input of more than a pipe holds comes back unchanged, and does not stay on the node', async () => {
  const bytes = Buffer.concat([randomBytes(35_000), Buffer.alloc(200_000, '\r\n\0')])
  const { send, result, directory } = commandOf('cp /dev/stdin /dev/stdout; printf é >&2')
  await send(bytes)
  const { stdoutBase64, ...rest } = result()
  expect(Buffer.from(stdoutBase64, 'base64').equals(bytes)).toBe(true)
  expect(rest).toEqual({ ending: 'exited', code: 0, omittedBytes: 0, readInput: true, stderr: 'é' })
  expect(readdirSync(directory).filter((name) => /^(key|part|input$)/.test(name))).toEqual([])
})

test('a command waits for late input, which is in no log', async () => {
  const { machine, begin, send, result } = commandOf('echo ran >"$FAKE/calls"; cat >"$FAKE/copy"')
  begin()
  await send(Buffer.from('hunter2'))
  expect(result()).toMatchObject({ code: 0, readInput: true })
  expect(readFileSync(join(machine.home, 'copy'), 'utf8')).toBe('hunter2')
  expect(machine.read('/var/log/rke2-action.log')).not.toContain('hunter2')
})

test('a command that reads nothing ends without its input, which is then deleted', async () => {
  const { send, result, directory } = commandOf('true')
  expect(result()).toMatchObject({ code: 0, readInput: false })
  await send(Buffer.from('text'))
  expect(readdirSync(directory)).not.toContain('input')
})

test('input with a missing part is not passed on', async () => {
  const { send, directory } = commandOf('cat')
  const lose = ({ name }: Script<unknown>) => name === 'join-input' && rmSync(join(directory, 'part-1'))
  await expect(send(randomBytes(35_000), lose)).rejects.toFailWith('node-failed', 'demo-agent-1')
  expect(readdirSync(directory)).not.toContain('input')
})

test('kubectl, ctr and crictl are RKE2’s, whatever else the machine has', () => {
  const tools = ['kubectl', 'ctr', 'crictl']
  const machine = createMachine(Object.fromEntries(tools.map((name) => [name, 'echo another'])))
  const bin = machine.disk('/var/lib/rancher/rke2/bin')
  mkdirSync(bin, { recursive: true })
  for (const name of tools) writeFileSync(join(bin, name), `#!/bin/sh\necho ${name}`, { mode: 0o755 })
  expect(commandOf(tools.join(';'), machine).result().stdout).toBe('kubectl\nctr\ncrictl\n')
})

test('a part fits into a command', () => {
  const [part] = splitInput(randomBytes(100_000))
  expect(() => commandLine(writeInputPart(randomUUID(), 999, part))).not.toThrow()
})
