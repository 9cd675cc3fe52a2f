import { expect, test } from '@jest/globals'
import { drillsOf } from '../../../src/features/drills/all-drills.ts'
import { loseQuorum } from '../../../src/features/drills/lose-quorum.ts'
import { aContext, healthy } from '../../actions/verify-ha/checks/a-context.ts'
import type { Reply } from '../../simulator/nodes/running-nodes.ts'
import { poweredCluster } from './powered-cluster.ts'

/** Two of three servers are off, and writes fail. */
function anOutage(containers: number, more: Reply = () => undefined) {
  const cluster = poweredCluster((script, node) => {
    const isOut = cluster.off.size > 1
    if (script.name === 'drill-view')
      return {
        kubectl: isOut ? 'timed out' : 'pr-42-server-1',
        containers: isOut ? containers : 9,
        end: true,
      }
    const answer = more(script, node) ?? healthy(script, node)
    return script.name === 'drill-writes' && isOut ? { ...(answer as object), sinceLastMs: 21_000 } : answer
  })
  return cluster
}

test('the leader and another server are powered off, and the cluster recovers by itself', async () => {
  const { context, power } = anOutage(9)
  expect(await loseQuorum.run(context, 20)).toMatchObject({
    status: 'pass',
    detail: expect.stringMatching(/^without pr-42-server-1 and pr-42-server-2 the API served neither/),
    evidence: expect.arrayContaining([
      'kubectl get nodes: timed out',
      '9 of 9 containers kept running on the remaining server',
    ]),
  })
  expect(power).toEqual({ cut: 2, restored: 2 })
})

test('a cluster that does not recover fails, and its data is not given up', async () => {
  const { context, power } = anOutage(9, (script) =>
    script.name === 'check-cluster' ? new Error('refused') : undefined,
  )
  expect(await loseQuorum.run(context, 20)).toMatchObject({
    status: 'fail',
    code: 'not-recovered',
    detail: expect.stringContaining('pr-42-server-1 and'),
    remedy: expect.stringMatching(/^Start these servers.*etcd recovers once it has a quorum/),
  })
  expect(power.restored).toBe(2)
})

test('containers that end with the API fail', async () => {
  expect(await loseQuorum.run(anOutage(7).context, 20)).toMatchObject({
    status: 'fail',
    code: 'containers-exited',
    detail: expect.stringMatching(/^2 of 9 /),
  })
})

test('own machines are not powered off, and the drill must be selected by name', async () => {
  const context = aContext(healthy, { canCutPower: () => false })
  expect(await loseQuorum.run(context, 20)).toMatchObject({ status: 'skip' })
  expect(drillsOf({ profile: 'full', drills: [] }, 3)).not.toContain('lose-quorum')
})
