import { gzipSync } from 'node:zlib'
import { SSMClient } from '@aws-sdk/client-ssm'
import { afterEach, expect, jest, test } from '@jest/globals'
import * as z from 'zod'
import { identifyNode } from '../../../src/actions/verify-ha/checks/probes/selected-nodes.ts'
import { parseRequestLog, trafficCsv } from '../../../src/actions/verify-ha/report/traffic.ts'
import { withRunningVersions } from '../../../src/context/running-versions.ts'
import { printError } from '../../../src/entry/cli/printer.ts'
import { backUpNow } from '../../../src/features/backups/backup-scripts.ts'
import { readWrites } from '../../../src/features/backups/etcd-database.ts'
import { snapshotContent } from '../../../src/features/backups/snapshot-content.ts'
import { collectNodeFiles } from '../../../src/features/diagnosis/collect-files.ts'
import { collectLogs } from '../../../src/features/diagnosis/collect-logs.ts'
import { machineFacts } from '../../../src/features/own-machines/machine-facts.ts'
import { joinMesh } from '../../../src/features/own-machines/machine-scripts.ts'
import { findManagedMachines } from '../../../src/platform/aws/hybrid-nodes.ts'
import { defineScript } from '../../../src/platform/nodes/define-script.ts'
import { outcomeOf } from '../../../src/platform/nodes/outcome.ts'
import { runningNodes } from '../../../src/platform/nodes/running-nodes.ts'
import { systemClock } from '../../../src/runtime/clock.ts'
import { UserError } from '../../../src/runtime/errors.ts'
import { createLog } from '../../../src/runtime/log.ts'
import { formatNames } from '../../../src/runtime/name-ranges.ts'
import { saveEnv } from '../../save-env.mjs'
import { answering } from '../aws/model/answering.ts'

// What a compromised node can return.

const node = { instanceId: 'i-1', name: 'demo-agent-1' }
const answered = (script, answer, by = node) =>
  outcomeOf(script, by, { status: 'Success', exitCode: 0, output: JSON.stringify(answer) })
const runnerOf = (answer) => ({
  run: async (script, nodes) => nodes.map((one) => answered(script, answer, one)),
})
const packed = (text) => gzipSync(text).toString('base64')
const CLEAR = '\u001b[2J\u0008'

afterEach(saveEnv())
afterEach(() => void jest.restoreAllMocks())

test('answers, failures and log lines can’t steer a terminal', () => {
  const script = defineScript({ name: 'a', body: '', answer: z.record(z.string(), z.string()) })
  expect(answered(script, { a: `x${CLEAR}`, [CLEAR]: 'b' }).answer).toEqual({ a: 'x\ufffd' })
  expect(outcomeOf(script, node, { status: 'Failed', exitCode: 1, output: `x${CLEAR}` }).output).toBe(
    'x\ufffd',
  )
  const messages = []
  createLog({ write: ({ message }) => messages.push(message), mask: () => {} }, Date.now).info(`x${CLEAR}`)
  expect(messages).toEqual(['x\ufffd'])
})

test('the command line prints no workflow command of a node', () => {
  process.env['GITHUB_ACTIONS'] = 'true'
  const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true)
  printError(new UserError('failed\n    ::add-mask::a\n##[error]b'))
  expect(write.mock.calls.join()).not.toMatch(/^\s*::|##\[/m)
  expect(write.mock.calls.join()).toContain('add-mask')
})

test.each([
  ['too large', packed(Buffer.alloc(2e6))],
  ['not gzip', 'AAAA'],
])('a log that is %s is a fault of its node, and does not end the diagnosis', async (_, text) => {
  const [log] = await collectLogs(runnerOf({ packed: text }), [node])
  expect(log.fault).toBe('node-logs returned unexpected output')
})

async function filesOf(text, parts = 1) {
  const runner = runnerOf({ parts, part: packed(text), end: true })
  const options = { runner, clock: systemClock, signal: new AbortController().signal }
  return (await collectNodeFiles(options, [node]))[0]
}
const linesOf = (...paths) => paths.map((path) => `${JSON.stringify([path, 'text'])}\n`).join('')

test.each([
  ['more than 64 MB', () => filesOf(Buffer.alloc(65e6))],
  ['more than 2000', () => filesOf(linesOf('a').repeat(2_001))],
  ['the limit is 2000', () => filesOf('', 1e9)],
  ['can’t be read', () => filesOf(linesOf('../a'))],
  ['can’t be read', () => filesOf(linesOf('a'.repeat(256)))],
])('files of a node are refused: %s (%#)', async (fault, collect) => {
  expect(await collect()).toMatchObject({ files: [], fault: expect.stringContaining(fault) })
})

test('files that can’t be written, or would replace those of the runner, are left out', async () => {
  const { files } = await filesOf(linesOf('a/b', 'a', 'machine.json', 'node.log/a', 'pods/a.log'))
  expect(files.map(([path]) => path)).toEqual(['a', 'pods/a.log'])
})

test('a range of names is bounded, and any name can be printed', () => {
  const groups = [{ version: 'v1.35.4+rke2r1', names: [['a', 1, 1e9]] }]
  expect(answered(runningNodes(), { leads: true, groups }).ok).toBe(false)
  expect(formatNames(['constructor'])).toBe('constructor')
})

test('a reported version can’t point the download of other nodes elsewhere', async () => {
  const server = { ...node, state: 'running', rke2Version: 'v1.35.4+rke2r1' }
  const context = await withRunningVersions({
    nodes: async () => ({ servers: [server], agents: [] }),
    runner: runnerOf({ [node.name]: 'v1.35.4/../../../other' }),
  })
  expect((await context.nodes()).servers[0].rke2Version).toBe('v1.35.4+rke2r1')
})

test('names and addresses that are passed on to other machines are validated', async () => {
  expect(answered(identifyNode(), { role: 'agent', name: '--all', version: '' }).ok).toBe(false)
  const member = { address: '100.64.0.1', kept: true, tagged: true }
  const joins = (dnsName) => answered(joinMesh({ keyParameter: '', server: '' }), { ...member, dnsName }).ok
  expect(['a.tail.ts.net', '', 'a,b', 'a\nb'].map(joins)).toEqual([true, true, false, false])
  expect(machineFacts.shape.address.safeParse('10.0.0.1; include /a').success).toBe(false)
  expect(machineFacts.shape.hostname.safeParse('../a').success).toBe(false)
  const described = {
    InstanceId: 'mi-1',
    ResourceType: 'ManagedInstance',
    ComputerName: '../a',
    IPAddress: 'a b',
  }
  const ssm = answering(new SSMClient({ region: 'eu-west-1' }), () => ({
    InstanceInformationList: [described],
  }))
  expect(await findManagedMachines(ssm, [{ Key: 'tag:a', Values: ['b'] }])).toMatchObject([
    { hostname: 'mi-1', address: '' },
  ])
})

test('the address of a backup, which becomes an output, has no characters of a shell', () => {
  const isValid = (place) => answered(backUpNow(), { place, objects: 1, bytes: 1 }).ok
  expect(['s3://bucket/a/b.db', '/var/lib/a.db', 's3://bucket/$(id).db'].map(isValid)).toEqual([
    true,
    true,
    false,
  ])
})

test('a request with an impossible time is left out of the report', () => {
  const log = parseRequestLog('a', `${'9'.repeat(20)} probe ok 1 200\n1000 end`)
  expect(trafficCsv({ logs: [log], faults: [] })).toBe('time,node,request,result,ms,detail\n')
})

const field = (number, ...parts) => {
  const bytes = Buffer.concat(parts.map((part) => Buffer.from(part)))
  return Buffer.concat([Buffer.from([number * 8 + 2, (bytes.length % 128) + 128, bytes.length >> 7]), bytes])
}
const entries = (number, all) =>
  Object.entries(all).map(([key, value]) => field(number, field(1, key), field(2, value)))
const ENCODINGS = {
  json: (labels, annotations) => Buffer.from(JSON.stringify({ metadata: { labels, annotations } })),
  protobuf: (labels, annotations) =>
    Buffer.concat([
      Buffer.from('k8s\0'),
      field(2, field(1, ...entries(11, labels), ...entries(12, annotations))),
    ]),
}

test.each(['json', 'protobuf'])(
  'the Node of an agent does not choose the settings of a restore (%s)',
  (name) => {
    const label = { 'node-role.kubernetes.io/control-plane': 'true' }
    const claims = { ...label, args: '["--cluster-cidr","10.9.0.0/16"]', version: 'v1.99.0+rke2r1' }
    const { rke2Version, ranges } = snapshotContent([
      { revision: 1, key: '/registry/minions/agent', value: ENCODINGS[name]({}, claims) },
      {
        revision: 2,
        key: '/registry/minions/server',
        value: ENCODINGS[name]({ ...label, z: '' }, { version: 'v1.35.4+rke2r1' }),
      },
    ])
    expect([rke2Version, ranges['cluster-cidr']]).toEqual(['v1.35.4+rke2r1', '10.42.0.0/16'])
  },
)

test('a snapshot that uses a page twice is damaged', () => {
  const file = Buffer.alloc(3 * 512)
  file.writeUInt32LE(512, 24)
  file.writeBigUInt64LE(1n, 32)
  // Page 1 is a branch with two entries for page 2.
  file.writeUInt16LE(1, 512 + 8)
  file.writeUInt16LE(2, 512 + 10)
  for (const at of [24, 40]) file.writeBigUInt64LE(2n, 512 + at)
  expect(() => [...readWrites((at, length) => file.subarray(at, at + length))]).toThrow('used twice')
})
