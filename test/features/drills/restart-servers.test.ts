import { expect, test } from '@jest/globals'
import { restartServers } from '../../../src/features/drills/restart-servers.ts'
import { aCluster } from '../../actions/verify-ha/checks/a-cluster.ts'
import { aContext, healthy } from '../../actions/verify-ha/checks/a-context.ts'

/** `change` overrides the answers of servers, by name. By default they are ready after 23 s. */
function aRollingRestart(change: Record<string, Error> = {}) {
  const order: string[] = []
  const context = aContext((script, node) => {
    if (script.name !== 'restart-server') return healthy(script, node)
    order.push(node.name)
    return change[node.name] ?? { seconds: 23, end: true }
  })
  return { context, order }
}

test('one server after another is restarted, the one that writes last', async () => {
  const { context, order } = aRollingRestart()
  expect(await restartServers.run(context, 20)).toMatchObject({
    status: 'pass',
    detail: 'RKE2 was restarted on all 3 servers: writes failed for 6.0 s at most (limit 20 s)',
    events: [{}, {}, {}],
  })
  expect(order).toEqual(['pr-42-server-2', 'pr-42-server-3', 'pr-42-server-1'])
  expect(context.scripts.at(-1)).toBe('drill-writer-stop')
})

test('writes that fail for too long fail', async () => {
  expect(await restartServers.run(aRollingRestart().context, 5)).toMatchObject({
    status: 'fail',
    code: 'write-gap',
    detail: expect.stringContaining('6.0 s (limit 5 s)'),
  })
})

test('after a server that does not come back, no other is restarted', async () => {
  const { context, order } = aRollingRestart({
    'pr-42-server-3': new Error('rke2-server did not start again'),
  })
  expect(await restartServers.run(context, 20)).toMatchObject({
    status: 'fail',
    code: 'not-recovered',
    detail: expect.stringMatching(/^pr-42-server-3 .*did not start again/),
  })
  expect(order).toEqual(['pr-42-server-2', 'pr-42-server-3'])
})

test('a cluster with one server is not changed', async () => {
  const context = aContext(healthy, { nodes: async () => aCluster(1, 1) })
  expect(await restartServers.run(context, 20)).toMatchObject({
    status: 'fail',
    code: 'too-few-servers',
    detail: expect.stringContaining('1 server'),
  })
  expect(context.scripts).toEqual([])
})
