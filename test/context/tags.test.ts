import { expect, test } from '@jest/globals'
import { ownership } from '../../src/context/ownership.ts'
import { runPhases } from '../../src/context/phase.ts'
import { clusterPhases } from '../../src/operations/run-start.ts'
import { fakeCluster } from '../simulator/fake-cluster.ts'

test('user tags are on every created resource, also by later steps', async () => {
  const { contextOf, world } = await fakeCluster({
    servers: 1,
    agents: 1,
    'metadata-hop-limit': 2,
    tags: ['team=web', 'cost centre=42'],
  })
  // Another group of the machines' VPC, which the user adds to them.
  const [own = ''] = world.securityGroups.keys()
  await runPhases(clusterPhases, contextOf({ 'security-group-ids': [own] }))
  const ours = [...world.tags].filter(([, tags]) => tags['rke2-action:cluster'])
  expect(ours.length).toBeGreaterThan(10)
  for (const [id, tags] of ours)
    expect([id, tags]).toEqual([id, expect.objectContaining({ team: 'web', 'cost centre': '42' })])
  expect([...world.instances.values()].map(({ hopLimit }) => hopLimit)).toEqual([2, 2])
  const nodes = [...world.securityGroups.values()].find(({ name }) => name === 'pr-42-nodes')
  expect(world.tags.get(nodes?.id ?? '')).toHaveProperty(['kubernetes.io/cluster/pr-42'], 'owned')
  expect([...world.interfaces.values()].map(({ groupIds }) => groupIds)).toContainEqual([nodes?.id, own])
  const { customTags } = await ownership(contextOf({ tags: ['team=shop'] }))
  expect(customTags).toEqual({ team: 'shop', 'cost centre': '42' })
})
