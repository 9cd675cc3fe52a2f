import { expect, test } from '@jest/globals'
import type { ClusterNode } from '../../../src/decisions/state/nodes.ts'
import {
  chooseForWholeLogs,
  diagnoses,
  diagnosisLines,
  diagnosisTable,
} from '../../../src/features/diagnosis/diagnosis.ts'

const machine = (index: number, state: ClusterNode['state'] = 'running'): ClusterNode => ({
  instanceId: `i-${index}`,
  name: `c-server-${index}`,
  role: 'server',
  index,
  privateIp: `172.31.0.${index}`,
  zone: 'eu-west-1a',
  instanceType: 't3.large',
  state,
  rke2Version: 'v1.35.4+rke2r1',
  expiresAt: 0,
  underDrill: false,
})

const logOf = (index: number, log: string) => ({ node: machine(index), log, pods: '', fault: undefined })

test('every machine is listed, including those that are not running', () => {
  const logs = [logOf(1, 'write x: no space left on device\n')]
  const found = diagnoses([machine(1), machine(2, 'stopped')], logs)
  expect(found.map(({ log, fault }) => [log, fault])).toEqual([
    ['write x: no space left on device\n', undefined],
    ['', 'the machine is stopped'],
  ])
  const table = diagnosisTable('c', found)
  expect(table).toMatch(/\| c-server-1 \| i-1 \| eu-west-1a \| running \| \*\*the disk is full\*\*: /)
  expect(table).toContain('| c-server-2 | i-2 | eu-west-1a | stopped | the machine is stopped |')
})

test('a log without a known error', () => {
  const found = diagnoses([machine(1)], [logOf(1, 'all is well')])
  expect(diagnosisTable('c', found)).toContain('| no known error in its log |')
})

test('a fault can’t break the table', () => {
  const found = diagnoses([machine(1)], [{ ...logOf(1, ''), fault: 'a | b\nc' }])
  expect(diagnosisTable('c', found)).toContain('| a \\| b c |')
})

test('a cluster without machines', () => {
  expect(diagnosisTable('c', diagnoses([], []))).toContain('The cluster has no machines.')
})

const FULL = 'write x: no space left on device'

test('the first lines: each cause once, with its machines and what to do', () => {
  const machines = [1, 2, 3].map((index) => machine(index))
  const dead = machine(4, 'stopped')
  const consoles = new Map([['i-4', '[12.3] Kernel panic - not syncing: VFS']])
  const logs = [logOf(1, FULL), logOf(2, FULL), logOf(3, 'ActiveState=active')]
  expect(diagnosisLines('c', diagnoses([...machines, dead], logs, consoles))).toEqual([
    'c: 3 of 4 machines responded.',
    expect.stringMatching(/^c-server-1, c-server-2: the disk is full. To fix: increase volume-size/),
    expect.stringMatching(/^c-server-4: the kernel of the machine has crashed. To fix: /),
    'c-server-4: the machine is stopped',
  ])
})

test('without a known cause they say where to look first', () => {
  const lineOf = (log: string) => diagnosisLines('c', diagnoses([machine(1)], [logOf(1, log)]))[1]
  expect(lineOf('ActiveState=failed\n')).toMatch(/RKE2 is not running on c-server-1\. Start with the journal/)
  const pods = '== pods that are not ready\n'
  expect(lineOf(`${pods}coredns-x on no node: no room\n`)).toMatch(/this pod: coredns-x on no node: no room$/)
  expect(lineOf(`${pods}\n== warnings\n`)).toMatch(/the system pods are ready/)
  expect(lineOf('ActiveState=active\n')).toMatch(/No server has listed the system pods/)
})

test('there are at most ten lines', () => {
  const many = Array.from({ length: 40 }, (_, at) => machine(at))
  const logs = many.map((node, at) => ({ ...logOf(at, ''), node, fault: `fault ${at}` }))
  const lines = diagnosisLines('c', diagnoses(many, logs))
  expect(lines).toHaveLength(10)
  expect(lines.at(-1)).toBe('And 32 more: see the table.')
})

test('whole logs come from servers first, then from machines with troubles, and the lines count the others', () => {
  const machines = Array.from({ length: 20 }, (_, at) => ({
    ...machine(at),
    role: at === 5 ? ('server' as const) : ('agent' as const),
  }))
  const logs = machines.map((node, at) => ({
    ...logOf(at, at === 9 ? FULL : at === 18 ? 'ActiveState=failed' : ''),
    node,
    fault: at === 0 ? 'no answer' : undefined,
  }))
  const found = diagnoses(machines, logs)
  const chosen = chooseForWholeLogs(found).map(({ instanceId }) => instanceId)
  expect(chosen).toHaveLength(12)
  expect(chosen.slice(0, 4)).toEqual(['i-5', 'i-9', 'i-18', 'i-1'])
  const faults = Array.from({ length: 40 }, (_, at) => ({
    ...logOf(at, ''),
    node: machine(at),
    fault: `fault ${at}`,
  }))
  const many = diagnoses(
    faults.map(({ node }) => node),
    faults,
  ).map((one) => ({ ...one, missing: 'left out' }))
  const lines = diagnosisLines('c', many)
  expect(lines).toHaveLength(10)
  expect(lines.at(-1)).toBe('c-server-0, c-server-1, c-server-2, c-server-3 and 36 more: left out')
})

test('a machine whose Node was deleted is named', () => {
  const nodes = '== nodes\nNAME         STATUS   ROLES\nc-server-1   Ready    control-plane\n\n== pods'
  const found = diagnoses([machine(1), machine(2)], [logOf(1, nodes), logOf(2, 'ActiveState=active')])
  expect(diagnosisLines('c', found)).toEqual([
    'c: 2 of 2 machines responded.',
    'c-server-2: no Node in the cluster. To fix: run the root action again to register it',
  ])
})

// What each server but the first may log while it waits for its turn to join.
const WAITING = 'Waiting for other members to finish joining etcd cluster: etcdserver: unhealthy cluster'
const journalOf = (unit: string, ...lines: string[]) =>
  `== rke2-server\nActiveState=${unit}\n\n== journal\n${lines.map((line) => `msg="${line}"\n`).join('')}`
const linesFor = (log: string) => diagnosisLines('c', diagnoses([machine(1)], [logOf(1, log)])).slice(1)

test.each([
  [
    'runs',
    journalOf('active', WAITING, 'rke2 is up and running'),
    /^No known errors were found in their logs/,
  ],
  [
    'was stopped',
    journalOf('inactive', WAITING, 'rke2 is up and running'),
    /RKE2 is not running on c-server-1/,
  ],
  ['fails again', journalOf('activating', 'rke2 is up and running', WAITING), /etcd accepts no new member/],
  ['runs, after another error', `${FULL}\nmsg="rke2 is up and running"`, /the disk is full/],
  [
    'has another fault',
    `== warnings\n${FULL}\n\n${journalOf('active', WAITING, 'rke2 agent is up and running')}`,
    /the disk is full/,
  ],
])('errors before a start that succeeded are no cause: RKE2 %s', (_, log, line) => {
  expect(linesFor(log)).toEqual([expect.stringMatching(line)])
})

test('a cause that refers to the message in the log shows it', () => {
  const failed = 'Failed to process config: failed to process /var/lib/manifests/greeting.yaml: no such kind'
  expect(linesFor(journalOf('active', 'rke2 is up and running', failed))).toEqual([
    expect.stringMatching(/^c-server-1: RKE2 can’t apply a manifest.*greeting\.yaml: no such kind/),
  ])
})
