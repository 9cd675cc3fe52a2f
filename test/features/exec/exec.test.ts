import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { PassThrough } from 'node:stream'
import { gzipSync } from 'node:zlib'
import { beforeAll, beforeEach, describe, expect, test } from '@jest/globals'
import { requestOf } from '../../operations/command-request.ts'
import { start } from '../../operations/running.ts'
import { nodeName } from '../../simulator/nodes/machine.ts'
import { scriptFailure } from '../../simulator/nodes/script.ts'
import { current } from '../../simulator/process/current.ts'
import { loadProgram } from '../../simulator/process/load-program.ts'

let played: Awaited<ReturnType<typeof start>>
/** Of the next command. */
let stdin: PassThrough | undefined
beforeAll(async () => {
  const program = await loadProgram()
  const shared = (isAction: boolean) => {
    if (stdin) Object.assign(current.running.process, { stdin })
    stdin = undefined
    return program.shared(isAction)
  }
  played = await start({ program: { ...program, shared } })
  await played.ok('up shop --servers 1 --agents 2 --balancer none')
})

/** Nodes return what `resultOf` says for their name; undefined while the command runs. */
function answer(resultOf: (name: string) => object | undefined) {
  played.account.scripts['exec'] = ({ machine, settings }) => {
    const result = resultOf(nodeName(machine))
    if (!result) return { parts: 0, part: '', end: true }
    const packed = gzipSync(JSON.stringify({ ending: 'exited', code: 0, ...result }))
    const at = Number(settings.PART) * 17_000
    const part = packed.subarray(at, at + 17_000).toString('base64')
    return { parts: Math.ceil(packed.length / 17_000), part, end: true }
  }
}

test('output comes by node, with the highest exit code, and nothing else is changed', async () => {
  let polls = 0
  answer((name) => {
    if (name === 'shop-agent-1') return polls++ < 2 ? undefined : { stdout: 'a\n\x1b]0;title\x07b\x08' }
    return { code: 194, stderr: 'no\n' }
  })
  const { exitCode, text, scripts, calls } = await played.run("exec shop --on agents -- ls 'a b' ''")
  expect(text).toBe('shop-agent-1: a\nshop-agent-1: b\ufffd\nshop-agent-2: no\nshop-agent-2: exit code 194\n')
  expect(exitCode).toBe(194)
  const requests = scripts.map(({ settings }) => requestOf(settings))
  expect(requests[0].arguments).toEqual(['ls', 'a b', ''])
  expect(new Set(requests.map(({ id }) => id)).size).toBe(1)
  expect(calls.filter((call) => !/^(Describe|List|SendCommand (node-key|exec))/.test(call))).toEqual([])
})

test('the long output of one named node comes whole, without its name', async () => {
  const stdout = `${randomBytes(60_000).toString('base64')}\n`
  answer(() => ({ stdout }))
  expect(await played.run('exec shop --on server-1 -- cat x')).toMatchObject({ exitCode: 0, text: stdout })
})

test('one named node’s output keeps its last line, its carriage returns and its escapes', async () => {
  const stdout = 'a\r\n\x1b[1mb\0'
  answer(() => ({ stdout }))
  expect(await played.run('exec shop --on server-1 -- cat x')).toMatchObject({ exitCode: 0, text: stdout })
})

test('the output of a role has the node’s name, even if there is only one such node', async () => {
  answer(() => ({ stdout: 'a\n' }))
  expect((await played.run('exec shop --on servers -- cat x')).text).toBe('shop-server-1: a\n')
})

test('JSON has the bytes of output that is not UTF-8', async () => {
  answer(() => ({ stdoutBase64: 'Yf8=' }))
  const { text } = await played.run('exec shop --on server-1 --json -- cat x')
  expect(JSON.parse(text.trim().split('\n').at(-1)).nodes).toMatchObject([
    { stdout: 'a\ufffd', stdoutBase64: 'Yf8=' },
  ])
})

test.each([
  ['exec shop --on server-1 -- cat x', 125],
  ["uses exec shop --on server-1 --run 'cat x'", 1],
])('%s fails if output was dropped', async (line, exitCode) => {
  answer(() => ({ stdout: 'end\n', omittedBytes: 7 }))
  expect(await played.run(line)).toMatchObject({
    exitCode,
    text: expect.stringMatching(/the first 7 bytes[\s\S]*the output is incomplete/),
  })
})

test('2 MB from each of several nodes arrive whole', async () => {
  const stdout = 'x'.repeat(2_000_000)
  answer(() => ({ stdout }))
  const { exitCode, text, scripts } = await played.run('exec shop --on all -- cat x')
  expect([exitCode, text.length > 3 * stdout.length]).toEqual([0, true])
  expect(requestOf(scripts[0].settings).outputBytes).toBeGreaterThan(stdout.length)
})

describe('stdin', () => {
  const received = new Set<string>()
  const line = 'exec shop --on agents -- cp /dev/stdin x'
  const namesOf = ({ scripts }) => [...new Set(scripts.map(({ name }) => name))]
  beforeEach(() => {
    received.clear()
    Object.assign(played.account.scripts, {
      'write-input-part': () => ({}),
      'join-input': ({ machine }) => received.add(nodeName(machine)) && {},
    })
    answer((name) => (received.has(name) ? { readInput: true } : undefined))
    stdin = new PassThrough()
  })

  test('reaches each node before the command starts', async () => {
    stdin.end('text')
    const result = await played.run(line)
    expect(result).toMatchObject({ exitCode: 0, text: '' })
    expect(namesOf(result)).toEqual(['write-input-part', 'join-input', 'exec'])
    expect(requestOf(result.scripts.at(-1).settings).hasInput).toBe(true)
  })

  test('of a slow program follows the command', async () => {
    const pipe = stdin
    played.time.after(45_000, () => pipe.end('text'))
    const result = await played.run(line)
    expect(result).toMatchObject({ exitCode: 0, text: expect.stringContaining('stdin is still open') })
    expect(namesOf(result)).toEqual(['exec', 'write-input-part', 'join-input'])
  })

  test('that is idle holds nothing up', async () => {
    answer(() => ({}))
    const result = await played.run(line)
    expect([result.exitCode, result.text, namesOf(result)]).toEqual([0, '', ['exec']])
  })

  test('that is used up without being read is reported', async () => {
    answer(() => ({}))
    stdin.end('agent-2\n')
    expect((await played.run(line)).text).toContain('add </dev/null')
  })

  test('that is too large is refused before any call, or stops the command if it is late', async () => {
    const large = Buffer.alloc(2 ** 24 + 1)
    const text = expect.stringContaining('stdin has more than 16 MiB')
    stdin.write(large)
    expect(await played.run(line)).toMatchObject({ exitCode: 1, text, calls: [] })
    const pipe = new PassThrough()
    stdin = pipe
    played.time.after(10_000, () => pipe.write(large))
    const late = await played.run(line)
    expect([late.exitCode, late.text, namesOf(late)]).toEqual([1, text, ['exec', 'stop-command']])
  })

  test('that one node does not get starts the command on none', async () => {
    played.account.scripts['write-input-part'] = ({ machine }) =>
      nodeName(machine) === 'shop-agent-2' ? 'no answer' : {}
    stdin.end('text')
    const result = await played.run(line)
    expect(result).toMatchObject({ exitCode: 1, text: expect.stringContaining('shop-agent-2') })
    expect(namesOf(result)).not.toContain('exec')
  })
})

test('a node that has started the command is told so, in case it reboots and forgets', async () => {
  let polls = 0
  answer(() => (polls++ ? {} : undefined))
  const { scripts } = await played.run('exec shop --on agent-1 -- true')
  expect(scripts.map(({ settings }) => requestOf(settings).hasStarted)).toEqual([false, true])
})

test('a node without an answer is unknown', async () => {
  answer((name) => {
    if (name === 'shop-agent-2') throw scriptFailure('document process failed unexpectedly')
    return {}
  })
  const { exitCode, text } = await played.run('exec shop --on all --json -- true')
  expect(exitCode).toBe(255)
  const { nodes } = JSON.parse(text.trim().split('\n').at(-1))
  expect(nodes.map(({ status }) => status)).toEqual(['exited', 'exited', 'unknown'])
})

test.each([
  ['exec shop', 2, /on: is required\n.*the command is missing/],
  ['exec shop --on agent-1,agent-3,server -- true', 1, /"agent-3"\n.*"server": did you mean "servers"/],
  ['exec shpo --on all -- true', 1, /did you mean "shop"/],
])('%s runs nothing', async (line, code, message) => {
  expect(await played.run(line)).toMatchObject({
    exitCode: code,
    text: expect.stringMatching(message),
    scripts: [],
  })
})

test('Ctrl-C stops the command on the nodes', async () => {
  answer(() => undefined)
  const interrupt = { signal: 'SIGINT', at: /ListCommandInvocations/ } as const
  const { exitCode, scripts } = await played.run('exec shop --on agents -- sleep 600', interrupt)
  expect(exitCode).toBe(130)
  expect(scripts.filter(({ name }) => name === 'stop-command')).toHaveLength(2)
})

test('the action fails with outputs, and a node can’t give workflow commands', async () => {
  answer(() => ({ code: 3, stdout: '::stop-commands::x\n##[error]y\r::add-mask::z\n' }))
  const { exitCode, text, outputs, scripts } = await played.run("uses exec shop --on agent-1 --run 'exit 3'")
  expect(exitCode).toBe(1)
  expect(requestOf(scripts[0].settings)).toMatchObject({
    arguments: ['bash', '-e', '-o', 'pipefail'],
    script: 'exit 3\n',
  })
  expect(text.split('\n').filter((line) => /^\s*::|##\[/.test(line))).toEqual([
    '::error::the script did not succeed on shop-agent-1: exit code 3',
  ])
  expect(outputs['exit-code']).toBe('3')
  expect(JSON.parse(readFileSync(outputs['results-path'], 'utf8'))).toMatchObject([
    { node: 'shop-agent-1', exitCode: 3 },
  ])
})
