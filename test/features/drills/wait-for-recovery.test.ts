import { expect, test } from '@jest/globals'
import { verifyWith } from '../../../src/actions/verify-ha/verify-cluster.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { waitForRecovery } from '../../../src/features/drills/wait-for-recovery.ts'
import { clusterPhases } from '../../../src/operations/run-start.ts'
import { aContext, healthy } from '../../actions/verify-ha/checks/a-context.ts'
import { optionsOf } from '../../actions/verify-ha/checks/verify-changed.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'
import { failing } from '../../simulator/nodes/script.ts'
import { poweredCluster } from './powered-cluster.ts'

test('while a server is no healthy target, no script runs on it, until the deadline asks for the cause', async () => {
  const { context, scripts, ran, lines, world } = await fakeCluster({
    servers: 1,
    agents: 0,
    balancer: 'none',
  })
  await runPhases(clusterPhases, context)
  const targets = [{ instanceId: [...world.instances.keys()][0], port: 6443, state: 'unhealthy' }]
  scripts['check-server'] = failing('no answer')
  await expect(waitForRecovery({ ...context, balancer: async () => ({ targets }) })).rejects.toFailWith(
    'timeout',
    /recovery .*etcd: /,
  )
  expect(lines.join('\n')).toContain('balancer: pr-42-server-1 is not a healthy target')
  expect(ran(/check-server/)).toHaveLength(1)
})

test('a server that is starting is waited for on that server, not by more rounds of checks', async () => {
  const awaited: string[] = []
  const context = aContext((script, node) => {
    const answer = healthy(script, node)
    if (script.name === 'await-server') awaited.push(node.name)
    const isStarting = script.name === 'check-server' && node.name === 'pr-42-server-2' && !awaited.length
    return isStarting ? { ...answer, api: { ...answer.api, ready: false } } : answer
  })
  await waitForRecovery(context)
  expect(awaited).toEqual(['pr-42-server-2'])
})

test('nodes that are not Ready are waited for on a server', async () => {
  const context = aContext((script, node) => {
    const answer = healthy(script, node)
    if (script.name !== 'check-cluster' || context.scripts.includes('ready-nodes')) return answer
    return { ...answer, nodes: answer.nodes.map((group) => ({ ...group, ready: 'Unknown' })) }
  })
  await waitForRecovery(context)
  expect(context.scripts.filter((name) => name === 'check-cluster')).toHaveLength(2)
})

test.each([
  ['until it is back', 3],
  ['for half of the time, if it never seems to be back', Infinity],
])('a restarted machine is awaited by one script %s, and then the checks decide', async (_, polls) => {
  let count = 0
  const context = aContext((script, node) =>
    script.name === 'await-return' ? { missing: ++count < polls ? 'a' : '' } : healthy(script, node),
  )
  const [lost, ...survivors] = (await context.nodes()).servers
  await waitForRecovery(context, { machines: [lost], survivors })
  expect(count).toBeGreaterThanOrEqual(3)
  expect(context.scripts.indexOf('check-server')).toBe(count)
})

/** After a power loss, server 2 answers from its old pods until it has been waited for so many times. */
function stillStarting(waits) {
  const state = { left: waits }
  const reply = (script, node) => {
    const answer = healthy(script, node)
    if (node.name !== 'pr-42-server-2' || !state.left) return answer
    if (script.name === 'await-server') state.left--
    return script.name === 'check-server' ? { ...answer, unit: 'activating' } : answer
  }
  return { state, reply }
}

test('a server whose etcd and API answer has not recovered while RKE2 is still starting', async () => {
  const { state, reply } = stillStarting(3)
  await waitForRecovery(aContext(reply))
  expect(state.left).toBe(0)
})

test('a drill breaks nothing until RKE2 has started on every server', async () => {
  const { context } = poweredCluster(stillStarting(3).reply)
  const report = await verifyWith(context, optionsOf({ checks: 'etcd', drills: 'lose-one-server' }))
  expect(report.findings.at(-1)).toMatchObject({ name: 'lose-one-server', status: 'pass' })
  const before = context.scripts.slice(0, context.scripts.indexOf('save-snapshot'))
  expect(before.filter((name) => name === 'await-server')).toHaveLength(3)
})

test('if RKE2 never finishes starting, the drill names the server and cuts no power', async () => {
  const { context, power } = poweredCluster(stillStarting(Infinity).reply)
  const report = await verifyWith(context, optionsOf({ checks: 'etcd', drills: 'lose-one-server' }))
  expect(report.findings.at(-1)).toMatchObject({
    status: 'fail',
    detail: expect.stringContaining('RKE2 is still starting on pr-42-server-2'),
  })
  expect(power.cut).toBe(0)
})
