import { expect, test } from '@jest/globals'
import { askEarly } from '../../../src/phases/nodes/ask-early.ts'
import { cacheProbes } from '../../../src/platform/nodes/cache-probes.ts'
import { awaitServer } from '../../../src/platform/nodes/scripts.ts'
import { aCluster, aNode } from '../../actions/verify-ha/checks/a-cluster.ts'

/** Records which script ran on which nodes. */
function recorded() {
  const ran = []
  const runner = cacheProbes({
    run: async ({ name }, nodes) => {
      ran.push(`${name} ${nodes.length}`)
      return nodes.map((node) => ({ node, ok: true, answer: {} }))
    },
  })
  return { ran, runner }
}

test('later phases find the answers of the machines that run', async () => {
  const { ran, runner } = recorded()
  const { servers, agents } = aCluster(3, 2)
  const stopped = aNode('server', 4, { state: 'stopped' })
  await askEarly({ runner, nodes: async () => ({ servers: [...servers, stopped], agents }) })
  expect(ran).toEqual(['await-server 3', 'await-agent 2', 'ready 5'])
  await runner.run(awaitServer({ withinSeconds: 0 }), servers)
  expect(ran).toHaveLength(3)
})

test('asking early never fails, because the phases report the error', async () => {
  const { ran, runner } = recorded()
  await askEarly({ runner, nodes: () => Promise.reject(new Error('AccessDenied')) })
  await askEarly({ runner, nodes: async () => ({ servers: [], agents: [] }) })
  expect(ran).toEqual([])
})
