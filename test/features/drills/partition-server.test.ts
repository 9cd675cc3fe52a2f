import { expect, test } from '@jest/globals'
import { partitionServer } from '../../../src/features/drills/partition-server.ts'
import { aCluster } from '../../actions/verify-ha/checks/a-cluster.ts'
import { aContext, healthy } from '../../actions/verify-ha/checks/a-context.ts'

/** `answer` is the answer of the server that was cut off. */
function aPartition(answer: object | Error) {
  const requests: string[] = []
  const context = aContext((script, node) => {
    if (script.name !== 'partition-server') return healthy(script, node)
    requests.push(`${node.name}: ${script.settings['PEERS']}`)
    return answer
  })
  return { context, requests }
}

test('the leader is cut off from the other servers only', async () => {
  const { context, requests } = aPartition({ accepted: false, end: true })
  expect(await partitionServer.run(context, 20)).toMatchObject({
    status: 'pass',
    detail:
      'pr-42-server-1 was cut off from the other servers for 30 s: writes failed for 6.0 s (limit 20 s), and the isolated server accepted none',
  })
  expect(requests).toEqual(['pr-42-server-1: 172.31.0.12 172.31.0.13'])
  expect(context.scripts.at(-1)).toBe('drill-writer-stop')
})

test.each<[string, object | Error, number, string, RegExp]>([
  ['a write that only one server has', { accepted: true, end: true }, 20, 'split-brain', /^pr-42-server-1 /],
  ['a long outage', { accepted: false, end: true }, 5, 'write-gap', /6.0 s \(limit 5 s\)/],
  ['a server without nft', new Error('there is no nft on this server'), 20, 'not-measured', /no nft/],
])('fails: %s', async (_, answer, limit, code, why) => {
  expect(await partitionServer.run(aPartition(answer).context, limit)).toMatchObject({
    status: 'fail',
    code,
    detail: expect.stringMatching(why),
  })
})

test('a cluster with one server has no peers', async () => {
  const context = aContext(healthy, { nodes: async () => aCluster(1, 1) })
  expect(await partitionServer.run(context, 20)).toMatchObject({
    status: 'fail',
    code: 'too-few-servers',
    detail: expect.stringContaining('1 server'),
  })
})
