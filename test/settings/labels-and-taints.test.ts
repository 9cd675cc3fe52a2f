import { expect, test } from '@jest/globals'
import { clusterSpec } from '../../src/settings/table/spec.ts'
import { expectedNodes, requestedLabelsAndTaints } from '../../src/settings/values/labels-and-taints.ts'
import { aCluster, aNode } from '../actions/verify-ha/checks/a-cluster.ts'

const marksOf = (settings: object) => {
  const read = clusterSpec({ 'cluster-name': 'pr-42', ...settings })
  if ('faults' in read) throw new Error(JSON.stringify(read.faults))
  return requestedLabelsAndTaints(read.spec)
}
const TAINT = 'CriticalAddonsOnly=true:NoExecute'

test('servers and agents each have their own', () => {
  const wanted = marksOf({
    'server-labels': ['a=1'],
    'agent-labels': ['b=2'],
    'agent-taints': ['c:NoSchedule'],
  })
  expect(expectedNodes(wanted, aCluster(1, 2))).toEqual([
    { names: ['pr-42-server-1'], labels: ['a=1'], taints: [TAINT] },
    { names: ['pr-42-agent-1', 'pr-42-agent-2'], labels: ['b=2'], taints: ['c:NoSchedule'] },
  ])
})

test('without agents servers have no taints', () => {
  expect(expectedNodes(marksOf({}), aCluster(1, 0))).toEqual([
    { names: ['pr-42-server-1'], labels: [], taints: [] },
  ])
})

test('a group has its own labels and taints in addition to those for all agents', () => {
  const wanted = marksOf({
    'agent-labels': ['b=2', 'of=all'],
    'node-groups': [{ name: 'db', count: 1, labels: ['of=db'], taints: ['db=a:NoExecute'] }],
  })
  const agents = [aNode('agent', 1, { group: 'db' }), aNode('agent', 2, { group: 'web' })]
  expect(expectedNodes(wanted, { servers: [], agents })).toEqual([
    { names: ['pr-42-agent-1'], labels: ['b=2', 'of=db'], taints: ['db=a:NoExecute'] },
    { names: ['pr-42-agent-2'], labels: ['b=2', 'of=all'], taints: [] },
  ])
})

test('a server from a time without agents has no taints, and needs none later', () => {
  const wanted = {
    servers: { labels: [], taints: [TAINT] },
    agents: { labels: [], taints: [] },
    groups: [],
  }
  const { servers, agents } = aCluster(3, 1)
  const grown = servers.map((node) =>
    node.index === 1 ? { ...node, wanted: { servers: 1, agents: 0 } } : node,
  )
  expect(expectedNodes(wanted, { servers: grown, agents }).slice(0, 2)).toEqual([
    { names: ['pr-42-server-1'], labels: [], taints: [] },
    { names: ['pr-42-server-2', 'pr-42-server-3'], labels: [], taints: [TAINT] },
  ])
})
