import { expect, test } from '@jest/globals'
import { loseAgent } from '../../../src/features/drills/lose-agent.ts'
import { aCluster, aNode } from '../../actions/verify-ha/checks/a-cluster.ts'
import { aContext, healthy } from '../../actions/verify-ha/checks/a-context.ts'

/** The pod runs on agent 2. When that is lost, it moves to `to`. */
function agentsWith(to: string) {
  const power = { off: false, cut: 0, restored: 0 }
  let polls = 0
  const context = aContext(
    (script, node) => {
      if (script.name !== 'drill-pod') return healthy(script, node)
      if (!power.off) return { node: 'pr-42-agent-2', victimReady: '', end: true }
      polls++
      return { node: polls > 9 ? to : '', victimReady: polls > 5 ? 'Unknown' : 'True', end: true }
    },
    {
      nodes: async () => aCluster(3, 3),
      cutPower: async (id) => {
        expect(id).toBe(aNode('agent', 2).instanceId)
        power.off = true
        power.cut++
      },
      restorePower: async () => {
        power.off = false
        power.restored++
      },
    },
  )
  return { context, power }
}

test('the pod of a lost agent moves, and the agent comes back', async () => {
  const { context, power } = agentsWith('pr-42-agent-3')
  const verdict = await loseAgent.run(context, 20)
  expect(verdict).toMatchObject({
    status: 'pass',
    detail: expect.stringMatching(/^pr-42-agent-2 was powered off: its pod ran on pr-42-agent-3 after \d+ s/),
  })
  const names = verdict.figures?.map(({ name }) => name)
  expect(names).toEqual(
    expect.arrayContaining(['agent counts as lost after', 'pod runs elsewhere after', 'longest write gap']),
  )
  expect(power).toEqual({ off: false, cut: 1, restored: 1 })
})

test('a pod that finds no other agent fails, and the agent is started again', async () => {
  const { context, power } = agentsWith('')
  expect(await loseAgent.run(context, 20)).toMatchObject({
    status: 'fail',
    code: 'pod-not-moved',
    detail: expect.stringMatching(/pr-42-agent-2 .*: timed out/),
  })
  expect(power.restored).toBe(1)
})

test('an API outage because of an agent fails', async () => {
  expect(await loseAgent.run(agentsWith('pr-42-agent-1').context, 5)).toMatchObject({
    status: 'fail',
    code: 'write-gap',
    detail: expect.stringContaining('6.0 s'),
  })
})

test.each([
  ['one agent', aCluster(3, 1), true, /fewer than 2 agents/],
  ['own machines', aCluster(3, 3), false, /can’t power off your own machines/],
])('skipped: %s', async (_, nodes, canCutPower, why) => {
  const context = aContext(healthy, { nodes: async () => nodes, canCutPower: () => canCutPower })
  expect(await loseAgent.run(context, 20)).toMatchObject({
    status: 'skip',
    detail: expect.stringMatching(why),
  })
  expect(context.scripts).toEqual([])
})
