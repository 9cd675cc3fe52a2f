import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, test } from '@jest/globals'
import type { ClusterNode } from '../../../src/decisions/state/nodes.ts'
import { diagnoses } from '../../../src/features/diagnosis/diagnosis.ts'
import { packDiagnoses, writeDiagnoses } from '../../../src/features/diagnosis/diagnosis-files.ts'
import { addWholeLogs } from '../../../src/features/diagnosis/logs.ts'
import type { NodeRunner } from '../../../src/platform/nodes/node-runner.ts'
import { outcomeOf } from '../../../src/platform/nodes/outcome.ts'
import { silentLog } from '../../../src/runtime/log.ts'

const machine = (name: string, role: ClusterNode['role']): ClusterNode => ({
  instanceId: `i-${name}`,
  name,
  role,
  index: 1,
  privateIp: '172.31.0.1',
  zone: 'eu-west-1a',
  instanceType: 't3.large',
  state: 'running',
  rke2Version: 'v1.35.4+rke2r1',
  expiresAt: 0,
  underDrill: false,
})

/** Nodes that return these files, packed. A node without files fails. */
const runnerWith = (
  filesOf: (script: string, node: string) => [string, string][] | undefined,
): NodeRunner => ({
  run: async (script, nodes) =>
    nodes.map((node) => {
      const files = filesOf(script.name, node.name)
      const part = gzipSync((files ?? []).map((file) => `${JSON.stringify(file)}\n`).join('')).toString(
        'base64',
      )
      return outcomeOf(script, node, {
        status: files ? 'Success' : 'Failed',
        exitCode: files ? 0 : 1,
        output: files ? JSON.stringify({ parts: 1, part, end: true }) : 'no space left on device',
      })
    }),
})

test('one archive has the folders of the nodes and of the cluster, and names what it lacks', async () => {
  const home = mkdtempSync(join(tmpdir(), 'diagnosis-'))
  const directory = join(home, 'rke2-diagnose')
  const machines = [
    machine('c-server-1', 'server'),
    machine('c-agent-1', 'agent'),
    machine('c-agent-2', 'agent'),
  ]
  const logs = machines.map((node) => ({ node, log: 'text\n', pods: '', fault: undefined }))
  const runner = runnerWith((script, node) => {
    if (script === 'pack-cluster') return [['ciliumnodes.yaml', 'kind: List\n']]
    if (node === 'c-agent-1') return undefined
    return node === 'c-agent-2' ? [['../../stolen', 'x']] : [['pods/etcd/0.log', 'elected\n']]
  })
  const clock = { now: () => 0, sleep: () => Promise.resolve() }
  try {
    const found = await addWholeLogs(runner, directory, diagnoses(machines, logs), {
      clock,
      env: {},
      log: silentLog,
      signal: new AbortController().signal,
    })
    await writeDiagnoses(directory, 'c', found)
    const archive = await packDiagnoses(directory, 'c', found)
    const names = execFileSync('tar', ['-tzf', archive], { encoding: 'utf8' }).split('\n')
    expect(names.filter((name) => /[^/]$/.test(name)).toSorted()).toEqual([
      'rke2-diagnose/c-agent-1/machine.json',
      'rke2-diagnose/c-agent-1/node.log',
      'rke2-diagnose/c-agent-2/machine.json',
      'rke2-diagnose/c-agent-2/node.log',
      'rke2-diagnose/c-server-1/machine.json',
      'rke2-diagnose/c-server-1/node.log',
      'rke2-diagnose/c-server-1/pods/etcd/0.log',
      'rke2-diagnose/cluster/ciliumnodes.yaml',
      'rke2-diagnose/summary.txt',
    ])
    const summary = readFileSync(join(directory, 'summary.txt'), 'utf8')
    expect(summary).toContain(
      'c-agent-1: the full logs are incomplete: pack-node: Failed, exit code 1: no space left',
    )
    expect(summary).toContain('c-agent-2: the full logs are incomplete: its files can’t be read')
  } finally {
    rmSync(home, { recursive: true })
  }
})

test('the state of another cluster, diagnosed before in this job, is not in the archive', async () => {
  const home = mkdtempSync(join(tmpdir(), 'diagnosis-'))
  const directory = join(home, 'rke2-diagnose')
  const io = {
    clock: { now: () => 0, sleep: () => Promise.resolve() },
    env: {},
    log: silentLog,
    signal: new AbortController().signal,
  }
  const diagnose = (name: string, answers: boolean) => {
    const node = machine(`${name}-server-1`, 'server')
    const runner = runnerWith(() => (answers ? [[`${name}.yaml`, 'kind: List\n']] : undefined))
    const logs = [{ node, log: 'text\n', pods: '', fault: undefined }]
    return addWholeLogs(runner, directory, diagnoses([node], logs), io)
  }
  try {
    await diagnose('a', true)
    const found = await diagnose('b', false)
    await writeDiagnoses(directory, 'b', found)
    const archive = await packDiagnoses(directory, 'b', found)
    expect(execFileSync('tar', ['-tzf', archive], { encoding: 'utf8' })).not.toContain('a.yaml')
  } finally {
    rmSync(home, { recursive: true })
  }
})

test('an archive that does not fit on the disk is an error, and is not left behind', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'full-disk-'))
  const archive = join(directory, 'diagnosis-c.tar.gz')
  try {
    await writeDiagnoses(directory, 'c', [])
    symlinkSync('/dev/full', archive)
    await expect(packDiagnoses(directory, 'c', [])).rejects.toFailWith('file-unwritable', archive)
    expect(existsSync(archive)).toBe(false)
  } finally {
    rmSync(directory, { recursive: true })
  }
})
