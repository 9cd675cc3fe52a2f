import { execFile } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { promisify } from 'node:util'
import { expect, test } from '@jest/globals'
import { collectLogs } from '../../../../src/features/diagnosis/collect-logs.ts'
import type { NodeAddress, NodeRunner } from '../../../../src/platform/nodes/node-runner.ts'
import { outcomeOf } from '../../../../src/platform/nodes/outcome.ts'
import { UserError } from '../../../../src/runtime/errors.ts'
import { exportLines } from '../../../../src/runtime/quote.ts'

const NODES: NodeAddress[] = [
  { instanceId: 'i-1', name: 'c-server-1' },
  { instanceId: 'i-2', name: 'c-agent-1' },
]

/** Runs in a real bash. `shell` replaces the commands that collect the logs. */
const bashRunner = (shell: string): NodeRunner => ({
  run: (script, nodes) =>
    Promise.all(
      nodes.map(async (node) => {
        const [before = ''] = script.body.split('collect() {\n')
        const pack = script.body.slice(script.body.lastIndexOf('\n}\n'))
        const text = `${exportLines(script.settings)}set -euo pipefail\nexec 3>&1\nanswer() { printf '%s\\n' "$1" >&3; }\n${before}collect() {\n${shell}${pack}`
        const { stdout } = await promisify(execFile)('bash', ['-c', text])
        return outcomeOf(script, node, { status: 'Success', exitCode: 0, output: stdout })
      }),
    ),
})

test('logs are complete and without secrets', async () => {
  const shell = `for i in $(seq 2000); do echo "line $i of the journal" >&3; done; echo token: 5f1c9a7e >&3; false`
  const [first] = await collectLogs(bashRunner(shell), NODES)
  expect(first).toMatchObject({ node: NODES[0], fault: undefined })
  expect(first?.log).toContain('line 1 of the journal\n')
  expect(first?.log).toMatch(/line 2000 of the journal\ntoken: \*\*\*\n$/)
})

test('a secret is recognized before its section is shortened', async () => {
  const key = Array.from({ length: 200 }, () => randomBytes(48).toString('base64')).join('\n')
  const shell = `cat >&3 <<'EOF'

== one
the beginning
-----BEGIN RSA PRIVATE KEY-----
${key}
-----END RSA PRIVATE KEY-----
after it

== two
password: ${'x'.repeat(6000)}
the end
EOF`
  const [first] = await collectLogs(bashRunner(shell), NODES)
  expect(first?.log).toBe('\n== one\nthe beginning\n***\nafter it\n\n== two\npassword: ***\nthe end\n')
})

test('logs of pods are separated from those of the node', async () => {
  const [first] = await collectLogs(
    bashRunner('echo == etcd >&3; echo "==== node" >&3; echo journal >&3'),
    NODES,
  )
  expect(first).toMatchObject({ pods: '== etcd', log: 'journal\n' })
})

test('logs that do not fit lose their oldest lines', async () => {
  const shell = `for i in $(seq 60); do printf '\\n== %s\\n' $i; head -c 3000 /dev/urandom | base64; done >&3; echo the end >&3`
  const [first] = await collectLogs(bashRunner(shell), NODES)
  expect(first?.log).toMatch(/the end\n$/)
  expect(first?.log.length).toBeGreaterThanOrEqual(12_000)
})

test('a machine that SSM does not know does not affect the others', async () => {
  const runner = bashRunner('echo here >&3')
  const picky: NodeRunner = {
    run: (script, nodes) =>
      nodes.some((node) => node.instanceId === 'i-2')
        ? Promise.reject(new UserError('cannot run node-logs on c-agent-1'))
        : runner.run(script, nodes),
  }
  expect(await collectLogs(picky, NODES)).toEqual([
    { node: NODES[0], log: 'here\n', pods: '', fault: undefined },
    { node: NODES[1], log: '', pods: '', fault: 'cannot run node-logs on c-agent-1' },
  ])
})

test('a failed script keeps its output, without secrets', async () => {
  const failing: NodeRunner = {
    run: (script, nodes) =>
      Promise.resolve(
        nodes.map((node) =>
          outcomeOf(script, node, { status: 'Failed', exitCode: 1, output: 'no gzip here, token=5f1c9a7e' }),
        ),
      ),
  }
  const [first] = await collectLogs(failing, NODES)
  expect(first).toMatchObject({ log: 'no gzip here, token=***', fault: 'node-logs: Failed, exit code 1' })
})

test('without nodes no command is sent', async () => {
  expect(await collectLogs(bashRunner('exit 1'), [])).toEqual([])
})
