import { expect, test } from '@jest/globals'
import { remedyForGap } from '../../../src/features/drills/evaluate-loss.ts'
import { loseLeader } from '../../../src/features/drills/lose-leader.ts'
import { loseFollower } from '../../../src/features/drills/lose-one-server.ts'
import { UserError } from '../../../src/runtime/errors.ts'
import { aNode } from '../../actions/verify-ha/checks/a-cluster.ts'
import { aContext, healthy } from '../../actions/verify-ha/checks/a-context.ts'
import type { Reply } from '../../simulator/nodes/running-nodes.ts'
import { figureOf, poweredCluster } from './powered-cluster.ts'

test('the leader’s server is powered off, the gap measured, and the server started again', async () => {
  const { context, power } = poweredCluster()
  const verdict = await loseLeader.run(context, 20)
  expect(verdict).toMatchObject({
    status: 'pass',
    detail: expect.stringMatching(/^pr-42-server-1 was powered off: writes failed for 6.0 s \(limit 20 s\)/),
    evidence: [
      'etcd leader before: pr-42-server-1, after: pr-42-server-2',
      '2 of 3 voters healthy during the outage, quorum 2',
      '40 writes accepted, 2 refused or timed out',
      '50 reads answered, 2 refused or timed out',
      '5.0 % of 200 requests through the load balancer failed',
      'kube-scheduler: taken over after 16.2 s',
    ],
  })
  expect(verdict.figures).toContainEqual({
    name: 'longest write gap',
    value: 6_000,
    unit: 'ms',
    expected: '6 to 7 s',
    source: expect.anything(),
    guides: '15 s',
  })
  expect(figureOf(verdict, 'new etcd leader after')).toBe(5_800)
  expect(figureOf(verdict, 'leases taken over after')).toBe(16_200)
  expect(power).toEqual({ cut: 1, restored: 1 })
  expect(context.scripts.at(-1)).toBe('drill-writer-stop')
})

test('another server than the leader can be lost', async () => {
  const { context, power } = poweredCluster()
  expect(await loseFollower.run(context, 20)).toMatchObject({
    status: 'pass',
    detail: expect.stringMatching(/^pr-42-server-3 was powered off/),
  })
  expect(power).toEqual({ cut: 1, restored: 1 })
})

test('the time until the load balancer removes the target is measured', async () => {
  const { balancer } = aContext(healthy)
  let polls = 0
  const { context } = poweredCluster(healthy, {
    balancer: async () => {
      const state = await balancer()
      const isRemoved = ++polls === 3
      const targets = state?.targets?.map((target) => ({
        ...target,
        state: isRemoved ? 'unhealthy' : 'healthy',
      }))
      return state && { ...state, targets: targets ?? [] }
    },
  })
  const verdict = await loseLeader.run(context, 20)
  expect(figureOf(verdict, 'target removed after')).toBeGreaterThan(0)
})

test.each([
  [
    'another drill is running',
    'drill-writer',
    { state: 'busy', end: true },
    /another drill is running on this cluster/,
  ],
  ['no snapshot can be saved', 'save-snapshot', new Error('no space left'), /no space left/],
])('not started: %s', async (_, name, answer, why) => {
  const { context, power } = poweredCluster((script, node) =>
    script.name === name ? answer : healthy(script, node),
  )
  expect(await loseLeader.run(context, 20)).toMatchObject({
    status: 'fail',
    code: 'not-started',
    detail: expect.stringMatching(why),
  })
  expect(power.cut).toBe(0)
})

test('a gap over the limit fails', async () => {
  expect(await loseLeader.run(poweredCluster().context, 5)).toMatchObject({
    status: 'fail',
    code: 'write-gap',
    detail: expect.stringContaining('6.0 s (limit 5 s)'),
  })
})

test.each([
  [
    'a usual election',
    { electionMs: 7_400, longestGapMs: 9_000 },
    /^The election took 7.4 s, which is normal/,
  ],
  [
    'a slow election',
    { electionMs: 31_000, longestGapMs: 33_000 },
    /usual 5 to 10 s\. Check the servers’ disks/,
  ],
  [
    'slow API servers',
    { electionMs: 7_400, longestGapMs: 372_900 },
    /^etcd had a new leader after 7.4 s, so the API servers/,
  ],
  ['no election', { electionMs: null, longestGapMs: 30_000 }, /^etcd kept its leader/],
])('the remedy for a long gap fits the measurements: %s', (_, measured, remedy) => {
  expect(remedyForGap(measured)).toMatch(remedy)
})

test('writes that never resume fail, and the server is started again', async () => {
  const silent: Reply = (script, node) =>
    script.name === 'drill-writes' && script.settings['SINCE'] !== '0'
      ? { ...(healthy(script, node) as object), sinceLastMs: 600_000 }
      : healthy(script, node)
  const { context, power } = poweredCluster((script, node) => {
    const answer = silent(script, node)
    // SINCE is read from the clock of the writer's node.
    return script.name === 'drill-writes' && script.settings['SINCE'] === '0'
      ? { ...(answer as object), now: 1 }
      : answer
  })
  const verdict = await loseLeader.run(context, 20)
  expect(verdict).toMatchObject({
    status: 'fail',
    code: 'not-recovered',
    detail: expect.stringMatching(/120 s .* writes to resume/),
  })
  expect(power.restored).toBe(1)
})

test('the start is retried while EC2 is still stopping the instance', async () => {
  let refusals = 3
  const { context, power } = poweredCluster(healthy)
  const restore = context.restorePower
  context.restorePower = async (id) => {
    if (refusals-- > 0) throw new Error('IncorrectInstanceState')
    await restore(id)
  }
  expect(await loseLeader.run(context, 20)).toMatchObject({ status: 'pass' })
  expect(power.restored).toBe(1)
})

test('a cancelled drill repairs what it broke', async () => {
  const controller = new AbortController()
  const { context, power } = poweredCluster(
    (script, node) => {
      if (script.name === 'drill-writes' && script.settings['SINCE'] === '1')
        controller.abort(new UserError('The run was cancelled (SIGINT).'))
      const answer = healthy(script, node)
      return script.name === 'drill-writes' ? { ...(answer as object), now: 1, sinceLastMs: 600_000 } : answer
    },
    { signal: controller.signal },
  )
  await expect(loseLeader.run(context, 20)).rejects.toThrow(/cancelled/)
  expect(power).toEqual({ cut: 1, restored: 1 })
})

test('a server that does not come back fails', async () => {
  const { context } = poweredCluster((script, node) => {
    const broken = context.scripts.filter((name) => name === 'drill-writes').length > 1
    return broken && script.name === 'check-cluster' ? new Error('refused') : healthy(script, node)
  })
  expect(await loseLeader.run(context, 20)).toMatchObject({
    status: 'fail',
    code: 'not-recovered',
    detail: expect.stringContaining('pr-42-server-1'),
  })
})

test.each([
  ['one server', [aNode('server', 1)], 'too-few-servers', /1 server/],
  [
    'one is off already',
    [aNode('server', 1), aNode('server', 2), aNode('server', 3, { state: 'stopped' })],
    'servers-stopped',
    /2 of 3/,
  ],
])('refused: %s', async (_name, servers, code, why) => {
  const { context, power } = poweredCluster(healthy, { nodes: async () => ({ servers, agents: [] }) })
  expect(await loseLeader.run(context, 20)).toMatchObject({
    status: 'fail',
    code,
    detail: expect.stringMatching(why),
  })
  expect(power.cut).toBe(0)
})
