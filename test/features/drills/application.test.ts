import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { etcd } from '../../../src/actions/verify-ha/checks/etcd.ts'
import { verifyHa } from '../../../src/actions/verify-ha/definition.ts'
import { caveatsOf, headlineOf } from '../../../src/actions/verify-ha/report/conclusion.ts'
import { verifyWith } from '../../../src/actions/verify-ha/verify-cluster.ts'
import { verifyOptions } from '../../../src/actions/verify-ha/verify-inputs.ts'
import { parseInputs } from '../../../src/runtime/inputs.ts'
import { aCluster } from '../../actions/verify-ha/checks/a-cluster.ts'
import { healthy } from '../../actions/verify-ha/checks/a-context.ts'
import { packedFile } from '../../simulator/nodes/script.ts'
import { podOf } from '../diagnosis/a-diagnosis-input.ts'
import { aShop, type Shop } from '../diagnosis/a-shop.ts'
import { poweredCluster } from './powered-cluster.ts'

const home = mkdtempSync(join(tmpdir(), 'application-'))
afterAll(() => rmSync(home, { recursive: true }))

const NOTICE_MS = 50_000
const { servers, agents } = aCluster(3, 3)
const NO_QUORUM = { 'drill-view': () => ({ kubectl: 'refused', containers: 9, end: true }) }

/** Whether a request fails, by the ms since the power was cut, and the nodes that are away. */
type Failing = (ms: number, away: string[]) => boolean

/** Runs a drill on a cluster whose Deployment shop/web has a pod on each of these nodes. Its Service uses lost pods for 50 s. */
async function drill(
  nodes: string[],
  inputs = {},
  answers = {},
  arrange?: (shop: Shop) => unknown,
  alsoFails?: Failing,
) {
  const shop = aShop(nodes.map((node) => `pr-42-${node}`))
  arrange?.(shop)
  const { input, links } = shop
  const { replicas } = shop.web.pod
  const database = podOf(input, 'db')?.replicas[0].node
  const seen = {
    leader: servers[0],
    lost: [] as string[],
    /** The nodes of the latest loss. */
    away: [] as string[],
    cutAt: Infinity,
    backAt: Infinity,
    scripts: [] as string[],
  }
  const failsAt = (time: number, request: number) => {
    const isAway = time >= seen.cutAt && time < seen.backAt
    if (time >= seen.cutAt && alsoFails?.(time - seen.cutAt, isAway ? seen.away : [])) return true
    if (isAway && seen.away.includes(database)) return true
    const usable = replicas.filter(({ node }) => time < seen.cutAt + NOTICE_MS || !seen.away.includes(node))
    return isAway && (!usable.length || seen.away.includes(usable[request % usable.length].node))
  }
  const probes = () =>
    Array.from({ length: (clock.now() - start) / 100 }, (_, at) => ({
      at: start + at * 100,
      fails: failsAt(start + at * 100, at),
    }))
  const own = {
    'read-workloads': () => packedFile(JSON.stringify(input)),
    'read-links': () => packedFile(JSON.stringify(links)),
    'await-parts': () => ({ missing: [] }),
    'service-address': () => ({ address: '10.43.0.20', end: true }),
    'probe-start': () => {
      start = Math.round(clock.now())
      return { end: true }
    },
    'probe-recent': () => ({
      quietMs: clock.now() - (probes().findLast(({ fails }) => fails)?.at ?? 0),
      end: true,
    }),
    'ready-nodes': () => ({ ready: Number(clock.now() < seen.cutAt + NOTICE_MS), end: true }),
    'hand-over-leadership': ({ TO }) => {
      seen.leader = servers.find(({ privateIp }) => privateIp === TO)
      return { led: true, leader: `${seen.leader.name}-0a1b2c3d` }
    },
    'request-log': ({ SOURCE }) => {
      const now = Math.round(clock.now())
      const lines =
        SOURCE === 'probe'
          ? probes().map(({ at, fails }) => `${at} probe ${fails ? 'no' : 'ok'} 1 x`)
          : [`${now} write ok 1 1`]
      return packedFile([...lines, `${now} end\n`].join('\n'))
    },
    ...answers,
  }
  const { context, power } = poweredCluster((script, node) => {
    seen.scripts.push(script.name)
    const answer = own[script.name]?.(script.settings) || healthy(script, node)
    if (script.name !== 'drill-writes') return answer
    const hasQuorum = seen.away.filter((name) => name.includes('server')).length < 2 || seen.backAt < Infinity
    return {
      ...answer,
      now: Math.round(clock.now()),
      ...(!hasQuorum && { sinceLastMs: clock.now() - seen.cutAt }),
    }
  })
  const { clock, cutPower, restorePower } = context
  let start = Math.round(clock.now())
  const powered = {
    ...context,
    cutPower: (id: string) => {
      const { name } = [...servers, ...agents].find(({ instanceId }) => instanceId === id)
      seen.lost.push(name)
      seen.away = seen.backAt < Infinity ? [name] : [...seen.away, name]
      seen.backAt = Infinity
      seen.cutAt = clock.now()
      return cutPower(id)
    },
    restorePower: (id: string) => {
      seen.backAt = clock.now()
      return restorePower(id)
    },
  }
  const given = { 'cluster-name': 'pr-42', drills: 'lose-one-server', probe: 'http://web.shop/', ...inputs }
  const report = await verifyWith(
    powered,
    verifyOptions(parseInputs(verifyHa.inputs, given), { tempDirectory: home }),
    [etcd],
  )
  const finding = report.findings.find(({ kind }) => kind === 'drill')
  return {
    ...seen,
    finding,
    drills: report.findings.filter(({ kind }) => kind === 'drill'),
    headline: headlineOf(report),
    caveats: caveatsOf(report),
    verdict: report.verdict,
    power,
    awaySeconds: (seen.backAt - seen.cutAt) / 1000,
  }
}

const linesOf = ({ detail, summary = detail, facts = [] }) => [summary, ...facts].join('\n')

test('one replica fails, wherever it runs: its server becomes the leader first, and the application is blamed', async () => {
  const { finding, headline, lost, leader } = await drill(['server-3'])
  expect([lost, leader.name]).toEqual([['pr-42-server-3'], 'pr-42-server-3'])
  expect(finding).toMatchObject({ status: 'fail', application: 'failed' })
  expect(linesOf(finding)).toMatch(
    /^Deployment shop\/web has one replica, on pr-42-server-3\n(.*\n)?Lost: 1 of 1 pod .*\nRequests failed .* kept failing/,
  )
  expect(headline).toBe('pr-42 passed its checks, but your application failed: lose-one-server')
})

test('three replicas on one node fail', async () => {
  const { finding } = await drill(['server-2', 'server-2', 'server-2'])
  expect(linesOf(finding)).toMatch(/^Deployment shop\/web has all 3 replicas on pr-42-server-2/)
  expect(finding.remedy).toContain('topologySpreadConstraints')
})

test('spread replicas pass, after the server was away until they served without it', async () => {
  const { finding, headline, awaySeconds, scripts } = await drill(['server-1', 'server-2', 'server-3'])
  expect(finding).toMatchObject({ status: 'pass', application: 'survived' })
  expect(linesOf(finding)).toMatch(
    /^your application survived the loss of pr-42-server-1\nLost: 1 of 3 pods .*\nSome requests failed for 50 s, and all succeeded again while pr-42-server-1 was still away\n/,
  )
  expect(headline).toMatch(/, and your application survived lose-one-server$/)
  expect(awaySeconds).toBeGreaterThanOrEqual(60)
  expect(scripts).not.toContain('hand-over-leadership')
})

const SPREAD = ['server-1', 'server-2', 'server-3']

test('a single database that only connections lead to is hit, and named', async () => {
  const { finding, scripts } = await drill(SPREAD, {}, {}, ({ web, add, connect }) =>
    connect(web, add('data/db', ['pr-42-server-3'])),
  )
  expect(finding).toMatchObject({ status: 'fail', application: 'failed' })
  expect(linesOf(finding)).toMatch(/^Deployment data\/db, which the application uses, has one replica/)
  expect(finding.parts[1]).toEqual({
    name: 'Deployment data/db',
    foundBy: 'connection',
    singleNode: true,
    pods: [{ name: 'db-0', node: 'pr-42-server-3', lost: true }],
  })
  expect(scripts.indexOf('probe-start')).toBeLessThan(scripts.indexOf('read-links'))
})

test('a part on one node that was not hit is in the headline', async () => {
  const { finding, headline } = await drill(SPREAD, {}, {}, ({ web, add, connect }) =>
    connect(web, add('shop/db', ['pr-42-agent-1'])),
  )
  expect(finding).toMatchObject({
    status: 'warn',
    detail: expect.stringContaining('Not hit: Deployment shop/db'),
    facts: expect.arrayContaining(['Not hit: Deployment shop/db']),
  })
  expect(headline).toMatch(
    /survived lose-one-server, but Deployment shop\/db runs on one node and was not hit$/,
  )
})

test('the headline says if only a part behind the web pods was hit', async () => {
  const { headline } = await drill(['agent-1', 'agent-2'], {}, {}, ({ web, add, connect }) =>
    connect(web, add('shop/cache', ['pr-42-server-2'])),
  )
  expect(headline).toMatch(/, but Deployment shop\/web lost no pod$/)
})

test('another workload on one node is listed as not tested, without a warning', async () => {
  const { finding } = await drill(SPREAD, {}, {}, ({ add }) => add('shop/mail', ['pr-42-server-2']))
  expect(finding).toMatchObject({ status: 'pass', notTested: [{ name: 'Deployment shop/mail' }] })
  expect(linesOf(finding)).toMatch(/not tested: Deployment shop\/mail\n/)
})

test('a failure without a known cause names the other workloads of the lost node', async () => {
  const { finding } = await drill(SPREAD, {}, {}, ({ add }) => add('shop/db', ['pr-42-server-1']))
  expect(finding.remedy).toContain('such as Deployment shop/db')
})

test('a part that is only named does not fail a drill in which requests fail anyway', async () => {
  const { finding } = await drill(
    SPREAD,
    { drills: 'lose-quorum' },
    NO_QUORUM,
    ({ web, add, mention, links }) => {
      mention(web, add('shop/mail', ['pr-42-server-1']))
      links.nodes = []
    },
  )
  expect(finding).toMatchObject({ status: 'warn', parts: [{}, { pods: [{ lost: true }] }] })
})

test('if the links can’t be read, the drill runs and warns', async () => {
  const { finding } = await drill(SPREAD, {}, { 'read-links': () => new Error('the API failed: 503') })
  expect(finding).toMatchObject({ status: 'warn', detail: expect.stringContaining('may have more parts') })
})

test('a longer limit keeps the server off for that long, so that pods can move', async () => {
  const { awaySeconds, verdict } = await drill(['server-1'], { 'longest-probe-gap': '6m' })
  expect(awaySeconds).toBeGreaterThan(360)
  expect(verdict).toBe('fail')
})

test('an application on agents is not hit, which fails no job, and the right drill is named', async () => {
  const { finding, verdict, headline } = await drill(['agent-1', 'agent-2'])
  expect(finding).toMatchObject({
    status: 'warn',
    application: 'untested',
    remedy: expect.stringContaining('lose-agent'),
  })
  expect(linesOf(finding)).toMatch(/^no pod of your application was hit/)
  expect([verdict, headline]).toEqual([
    'pass',
    expect.stringContaining('no drill is known to have hit your application'),
  ])
})

test('pods behind an unknown URL are not said to have survived', async () => {
  const { finding } = await drill(['agent-1'], { probe: 'https://shop.example.com/' })
  expect(finding).toMatchObject({ status: 'warn', detail: expect.stringMatching(/^it is unknown whether/) })
})

test('lose-zone takes the zone of the application, and the follower of lose-one-server stays a follower', async () => {
  expect((await drill(['agent-3'], { drills: 'lose-zone' })).lost).toEqual([
    'pr-42-server-3',
    'pr-42-agent-3',
  ])
  const { lost, leader } = await drill(['server-1'], { drills: 'lose-one-server, lose-leader' })
  expect([lost, leader.name]).toEqual([['pr-42-server-1'], 'pr-42-server-3'])
})

test('without a quorum, one replica fails although Kubernetes notices nothing', async () => {
  const { finding } = await drill(['server-1'], { drills: 'lose-quorum' }, NO_QUORUM)
  expect(finding).toMatchObject({ status: 'fail', application: 'failed' })
  expect(linesOf(finding)).toMatch(/^Deployment shop\/web has one replica/)
})

test('without a quorum, spread replicas pass, but are not said to have survived', async () => {
  const all = ['server-1', 'server-2', 'server-3']
  const { finding, headline } = await drill(all, { drills: 'lose-quorum' }, NO_QUORUM)
  expect(finding.status).toBe('pass')
  expect(linesOf(finding)).toMatch(/^it is unknown .*Services went on using the lost pods.*kept failing/s)
  expect(headline).not.toMatch(/survived|no drill is known/)
})

test('nothing is powered off if some requests already fail', async () => {
  const answers = {
    'probe-start': ({ FIRST }) => new Error(`20 of ${FIRST} requests failed: no answer in 3 s`),
  }
  const { finding, power, headline } = await drill(['server-1'], {}, answers)
  expect(finding).toMatchObject({
    status: 'fail',
    detail: expect.stringMatching(/already fails .*20 of 30/),
  })
  expect(headline).toBe('pr-42 passed its checks, but a drill could not run: lose-one-server')
  expect(power.cut).toBe(0)
})

test('a pod of kube-system that is slow to come back is named, without a warning', async () => {
  const answers = { 'await-system': () => ({ missing: ['rke2-metrics-server'], causes: [] }) }
  const { finding } = await drill(['server-1', 'server-2'], {}, answers)
  expect(finding).toMatchObject({
    status: 'pass',
    facts: expect.arrayContaining([expect.stringMatching(/rke2-metrics-server is not ready yet$/)]),
  })
})

test('without a probe, the server comes back at once', async () => {
  const { awaySeconds, scripts, finding } = await drill(['server-3'], { probe: '' })
  expect(awaySeconds).toBeLessThan(5)
  expect(scripts.filter((name) => /^(read-workloads|ready-nodes|hand-over)/.test(name))).toEqual([])
  expect(finding.application).toBeUndefined()
})

const named = (nodes: string[]) => nodes.map((node) => `pr-42-${node}`)

/** Adds the StatefulSet data/redis, which the web pods use. */
const withRedis =
  (nodes = SPREAD) =>
  ({ web, add, connect }: Shop) => {
    const redis = add('data/redis', named(nodes))
    redis.pod.owner.kind = 'StatefulSet'
    connect(web, redis)
  }
const withoutFailover =
  (primary: string): Failing =>
  (_, away) =>
    away.includes(`pr-42-${primary}`)

test.each([1, 2, 3])(
  'a database that can’t fail over fails with its primary on server %i, and no more is lost',
  async (number) => {
    const { finding, lost } = await drill(SPREAD, {}, {}, withRedis(), withoutFailover(`server-${number}`))
    expect(finding).toMatchObject({ status: 'fail', application: 'failed' })
    expect(lost).toEqual(named(SPREAD.slice(0, number)))
    expect(finding.remedy).toContain(`the pod redis-${number - 1} of StatefulSet data/redis`)
    expect(finding.losses.map(({ passed }) => passed)).toEqual([...Array(number - 1).fill(true), false])
  },
)

test('a database that fails over survives each loss, and the longest outage is shown', async () => {
  const slow: Failing = (ms, away) => away.includes('pr-42-server-2') && ms > 49_000 && ms < 60_000
  const { finding, headline, power } = await drill(SPREAD, {}, {}, withRedis(), slow)
  expect(finding.summary).toBe(
    'your application survived the loss of pr-42-server-1, pr-42-server-2, pr-42-server-3, one after the other',
  )
  expect(finding.facts[0]).toMatch(/^Losses tried: .*The figures are those of pr-42-server-2$/)
  expect(headline).toMatch(/survived lose-one-server$/)
  expect(power).toEqual({ cut: 3, restored: 3 })
})

test('pods with volumes are stateful, even if no connection to them was seen', async () => {
  const { lost } = await drill(SPREAD, {}, {}, ({ add }) => {
    add('data/postgres', named(['server-3'])).pod.claims = ['data']
  })
  expect(lost).toEqual(named(['server-1', 'server-3']))
})

test('stateful pods are lost even if the pods behind the URL are unknown', async () => {
  const probe = 'https://shop.example.com/'
  const { verdict } = await drill(SPREAD, { probe }, {}, withRedis(), withoutFailover('server-3'))
  expect(verdict).toBe('fail')
})

test('the headline and the caveats say if stateful pods on agents were not lost', async () => {
  const { finding, headline, caveats } = await drill(SPREAD, {}, {}, withRedis(['server-1', 'agent-1']))
  expect(headline).toMatch(/, but not every pod of StatefulSet data\/redis was lost$/)
  expect(caveats).toContain('not every pod of StatefulSet data/redis was lost')
  expect(finding.facts).toContain('Stateful pods that this drill did not lose: redis-1 on pr-42-agent-1')
})

test('lose-agent loses each agent with a stateful pod, also one that the test pod avoids', async () => {
  const all = ['agent-1', 'agent-2', 'agent-3']
  const answers = {
    'drill-pod': ({ VICTIM }) => ({
      node: `pr-42-agent-${VICTIM ? 2 : 1}`,
      victimReady: 'Unknown',
      end: true,
    }),
  }
  const { finding, lost } = await drill(
    all,
    { drills: 'lose-agent' },
    answers,
    withRedis(all),
    withoutFailover('agent-3'),
  )
  expect(lost).toEqual(named(all))
  expect(finding.application).toBe('failed')
})

test('a later drill does not repeat the losses that the application has survived', async () => {
  const { drills } = await drill(SPREAD, { drills: 'lose-one-server, lose-zone' }, {}, withRedis())
  expect(drills.map(({ losses }) => losses.length)).toEqual([3, 1])
})

test('no second server is lost while a replica is still missing', async () => {
  const answers = { 'await-parts': () => ({ missing: ['StatefulSet data/redis'] }) }
  const { finding, lost } = await drill(SPREAD, {}, answers, withRedis())
  expect(lost).toEqual(['pr-42-server-1'])
  expect(finding).toMatchObject({
    status: 'fail',
    detail: expect.stringMatching(
      /has not recovered.*data\/redis are still not ready.*Losses tried: pr-42-server-1/,
    ),
  })
})

test('an application that stays down after a node has returned has failed', async () => {
  let starts = 0
  const answers = { 'probe-start': () => (++starts > 3 ? new Error('status 503') : { end: true }) }
  const { finding, lost, headline } = await drill(SPREAD, {}, answers, withRedis())
  expect(lost).toEqual(['pr-42-server-1'])
  expect(finding.summary).toMatch(/^your application has not recovered from the loss of pr-42-server-1.*503/)
  expect(finding.losses).toMatchObject([{ passed: false }])
  expect(headline).toMatch(/your application failed/)
})

test('a stateful pod is lost even if a later listing misses it', async () => {
  let redis: ReturnType<Shop['add']>
  const answers = {
    'await-parts': () => {
      redis.pod.ready = false
      return { missing: [] }
    },
  }
  const { lost } = await drill(SPREAD, {}, answers, ({ add }) => {
    redis = add('data/redis', named(SPREAD))
    redis.pod.owner.kind = 'StatefulSet'
  })
  expect(lost).toEqual(named(SPREAD))
})

test.each(['pr-42-server-3', 'server-3', 'data/redis-2', 'redis-2', 'pod/redis-2'])(
  'victim: %s is the only loss',
  async (victim) => {
    const { lost } = await drill(SPREAD, { victim }, {}, withRedis())
    expect(lost).toEqual(['pr-42-server-3'])
  },
)

test('victim needs no probe, and picks the zone of lose-zone', async () => {
  const { lost } = await drill(SPREAD, { victim: 'agent-2', probe: '', drills: 'lose-zone' })
  expect(lost).toEqual(named(['server-2', 'agent-2']))
})

test.each([
  ['server-4', /no node or running pod is called server-4/],
  ['agent-1', /none of the selected drills can power off the agent pr-42-agent-1/],
  ['web-0', /several pods are called web-0/],
])('victim: %s is refused before anything is broken', async (victim, detail) => {
  const { finding, lost } = await drill(SPREAD, { victim }, {}, ({ add }) =>
    add('other/web', named(['server-2'])),
  )
  expect(finding).toMatchObject({ status: 'fail', detail: expect.stringMatching(detail) })
  expect(lost).toEqual([])
})

test('victim is refused without a drill that powers a node off', async () => {
  await expect(drill(SPREAD, { victim: 'server-1', drills: 'restart-servers' })).rejects.toThrow(
    /victim: needs one of/,
  )
})
