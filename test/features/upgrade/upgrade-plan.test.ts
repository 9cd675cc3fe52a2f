import { expect, test } from '@jest/globals'
import type { ClusterNode, Role } from '../../../src/decisions/state/nodes.ts'
import { placementSchema } from '../../../src/features/drain/placement.ts'
import { type RunningNode, upgradePlan } from '../../../src/features/upgrade/upgrade-plan.ts'

const OLD = 'v1.35.10+rke2r1'
const NEW = 'v1.36.6+rke2r1'

const running = (
  role: Role,
  index: number,
  version: string,
  more: Partial<RunningNode> = {},
): RunningNode => ({
  node: { name: `a-${role}-${index}`, role, index } as ClusterNode,
  version,
  leads: false,
  restart: false,
  ...more,
})

const servers = (...versions: string[]) =>
  versions.map((version, at) => running('server', at + 1, version, { leads: at === 0 }))
const agents = (...versions: string[]) => versions.map((version, at) => running('agent', at + 1, version))

/** Each step as text: `server 2`, `leader 1`, `agents 1 2`. */
const stepsOf = (nodes: readonly RunningNode[], version = NEW) => {
  const plan = upgradePlan(nodes, version)
  if ('error' in plan) return plan
  return plan.steps.map((step) =>
    'server' in step
      ? `${step.leads ? 'leader' : 'server'} ${step.server.index}`
      : `agents ${step.agents.map(({ index }) => index).join(' ')}`,
  )
}

test('servers one at a time, the leader last, then one agent alone, then the others', () => {
  expect(stepsOf([...servers(OLD, OLD, OLD), ...agents(OLD, OLD, OLD)])).toEqual([
    'server 2',
    'server 3',
    'leader 1',
    'agents 1',
    'agents 2',
    'agents 3',
  ])
})

test('a tenth of the agents goes at once', () => {
  const steps = stepsOf([...servers(OLD), ...agents(...Array<string>(25).fill(OLD))]) as string[]
  expect(steps.slice(0, 4)).toEqual(['server 1', 'agents 1', 'agents 2 3', 'agents 4 5'])
  expect(steps).toHaveLength(14)
})

test('a second run continues, and has nothing to do in the end', () => {
  expect(stepsOf([...servers(OLD, NEW, NEW), ...agents(NEW, OLD)])).toEqual(['leader 1', 'agents 2'])
  expect(stepsOf([...servers(NEW, NEW, NEW), ...agents(NEW)])).toEqual([])
})

test('nodes that have to restart go the same way without another version', () => {
  const all = [...servers(NEW, NEW, NEW), ...agents(NEW)].map((one) => ({
    ...one,
    restart: one.node.index !== 2,
  }))
  expect(stepsOf(all)).toEqual(['server 3', 'leader 1', 'agents 1'])
})

test.each([
  ['a downgrade', ['v1.36.6+rke2r1'], 'v1.36.5+rke2r1', 'can’t be downgraded', 'does not support downgrades'],
  [
    'an older revision',
    ['v1.33.13+rke2r2'],
    'v1.33.13+rke2r1',
    'can’t be downgraded',
    'does not support downgrades',
  ],
  ['a skipped minor', ['v1.34.13+rke2r1'], NEW, 'skip a minor', 'rke2-version: v1.35 '],
  ['a skipped minor for one of the servers', [OLD, 'v1.34.13+rke2r1'], NEW, 'skip a minor', 'v1.35 '],
  ['etcd 3.5 without its last step', ['v1.33.5+rke2r1'], 'v1.34.13+rke2r1', '3.5.26', 'v1.33.10+rke2r3'],
  ['the same inside of a minor', ['v1.33.7+rke2r1'], 'v1.33.13+rke2r2', '3.5.26', 'v1.33.10+rke2r3'],
  ['the same with a skipped minor', ['v1.33.7+rke2r1'], 'v1.35.10+rke2r1', 'skip a minor', 'v1.33.10+rke2r3'],
  [
    'etcd 3.5 without its last step on one of the servers',
    ['v1.33.10+rke2r3', 'v1.33.5+rke2r1'],
    'v1.34.13+rke2r1',
    '3.5.26',
    'v1.33.10+rke2r3',
  ],
  ['etcd 3.6 without its last step', ['v1.36.1+rke2r2'], 'v1.37.2+rke2r1', '3.6.11', 'v1.36 '],
])('refuses %s', (_, versions, version, error, hint) => {
  expect(stepsOf(servers(...versions), version)).toEqual({
    error: expect.stringContaining(error),
    hint: expect.stringContaining(hint),
  })
})

test.each([
  ['v1.33.7+rke2r2', 'v1.34.11+rke2r1'],
  ['v1.33.10+rke2r3', 'v1.33.13+rke2r2'],
  ['v1.36.2+rke2r1', 'v1.37.2+rke2r1'],
  ['v1.36.6-rc2+rke2r1', 'v1.36.6+rke2r1'],
])('goes from %s to %s', (from, to) => {
  expect(stepsOf(servers(from), to)).toEqual(['server 1'])
})

test('refuses to leave agents behind that the new servers no longer support', () => {
  expect(stepsOf([...servers('v1.36.6+rke2r1'), ...agents('v1.33.10+rke2r3')], 'v1.37.2+rke2r1')).toEqual({
    error: expect.stringContaining('a-agent-1 runs v1.33.10+rke2r3'),
    hint: expect.stringContaining('rke2-version: v1.36 '),
  })
})

test('ten times the agents need no more predictions of where pods go', () => {
  const readsOfPods = (count: number) => {
    const nodes = [...servers(OLD), ...agents(...Array(count).fill(OLD))]
    const placement = placementSchema.parse({
      nodes: nodes.map(({ node }) => ({ name: node.name, ready: true })),
    })
    let reads = 0
    const pods = new Proxy([], { get: (list, key) => ++reads && list[key] })
    upgradePlan(nodes, NEW, { ...placement, pods })
    return reads
  }
  expect(readsOfPods(300)).toBe(readsOfPods(30))
})
