import { randomBytes } from 'node:crypto'
import { expect, test } from '@jest/globals'
import { createKeyring, encryptedLine } from '../../../../src/platform/nodes/encrypted-commands.ts'
import { commandLine, excessBytes } from '../../../../src/platform/nodes/script.ts'
import { createMachine } from './machine.ts'

const SECRET = `Tr0ub4dor$3xq 'größer' {{ssm:x}}\r\n`
const scriptOf = (body: string, VALUE = SECRET) => ({ name: 'test', settings: { VALUE }, body })
const ECHO = scriptOf('printf %s "$VALUE" >&3')

const OWN_RUN = 'mkdir -p "$FAKE/run"; mount --bind "$FAKE/run" /run'

/** A machine whose key this run knows. */
function nodeOf(keyring, instanceId: string) {
  const machine = createMachine()
  const send = (line: string) => machine.enter(['/bin/sh', '-c', `${OWN_RUN}\n${line}`])
  const node = { instanceId, name: instanceId }
  expect(keyring.learn(node, send(encryptedLine()).stdout)).toBe(true)
  return { ...node, machine, send }
}

test('each node of a command reads it, and no other node does', () => {
  const keyring = createKeyring()
  const [first, second, agent] = ['i-1', 'i-2', 'i-3'].map((id) => nodeOf(keyring, id))
  const { line, read } = keyring.encrypt(ECHO, [first, second])
  for (const node of [first, second]) expect(read(node, node.send(line).stdout)).toBe(SECRET)
  expect(agent.send(line).stdout).toMatch(/^\{"nodeKey":"[\w+/=]+"\}\n$/)
  expect(agent.machine.has('/var/log/rke2-action.log')).toBe(false)
  expect(line).not.toContain('{{')
})

test('a reply counts only from its node, for its command, and unchanged', () => {
  const keyring = createKeyring()
  const [node, other] = ['i-1', 'i-2'].map((id) => nodeOf(keyring, id))
  const [command, later] = [1, 2].map(() => keyring.encrypt(ECHO, [node, other]))
  const { stdout } = node.send(command.line)
  const changed = stdout.replace(/(?<=^.{40})./, (letter) => (letter === 'A' ? 'B' : 'A'))
  expect([command.read(other, stdout), later.read(node, stdout), command.read(node, changed)]).toEqual([
    '',
    '',
    '',
  ])
})

test('a changed script does not run', () => {
  const keyring = createKeyring()
  const node = nodeOf(keyring, 'i-1')
  const { line } = keyring.encrypt(ECHO, [node])
  const ran = node.send(line.replace(/.(?=.{100}$)/, (letter) => (letter === 'A' ? 'B' : 'A')))
  expect([ran.status, ran.stdout, node.machine.has('/var/log/rke2-action.log')]).toEqual([1, '', false])
})

test.each([
  ['fail "$VALUE"', 1],
  ['kill -KILL $$', 137],
  ['echo "$(env | cut -d = -f 1 | sort) $(readlink /proc/$$/fd/0)" >&3', 0],
  ['sleep 600 3>&- & answer started; kill $!', 0],
])('%s ends as it does unencrypted', (body, status) => {
  const keyring = createKeyring()
  const node = nodeOf(keyring, 'i-1')
  const { line, read } = keyring.encrypt(scriptOf(body), [node])
  const ran = node.send(line)
  expect([ran.status, read(node, ran.stdout)]).toEqual([
    status,
    node.send(commandLine(scriptOf(body))).stdout,
  ])
})

test('no process has the settings in its arguments', () => {
  const keyring = createKeyring()
  const node = nodeOf(keyring, 'i-1')
  const { line, read } = keyring.encrypt(scriptOf('cat /proc/{$$,$PPID}/cmdline >&3'), [node])
  expect(read(node, node.send(line).stdout)).toMatch(/^bash(?!.*Tr0ub4dor)/s)
})

test('a machine without Python says so', () => {
  const ran = createMachine({}, ['python3']).enter(['/bin/sh', '-c', encryptedLine()])
  expect([ran.status, ran.stdout]).toEqual([
    1,
    'nodes need Python 3.6 or later, but python3 is not installed\n',
  ])
})

test('the longest script fits for 50 nodes, and the longest answer into the output, even if both are random', () => {
  const keyring = createKeyring()
  const node = nodeOf(keyring, 'i-0')
  const nodes = Array.from({ length: 50 }, (_, at) => ({ instanceId: `i-${at}`, name: '' }))
  const { stdout: key } = node.send(encryptedLine())
  for (const one of nodes) keyring.learn(one, key)
  const body = 'printf %s "$VALUE" | head -c 23000 >&3'
  const value = randomBytes(40_000)
    .toString('base64')
    .slice(0, -excessBytes(scriptOf(body, '')))
  const { line, read } = keyring.encrypt(scriptOf(`${body} || true`, value), nodes)
  const { stdout } = node.send(line)
  expect(stdout.length).toBeLessThan(24_000)
  expect(read(node, stdout)).toBe(value.slice(0, 23_000))
})
