import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, test } from '@jest/globals'
import { chooseVictim, findApplication, weakPointsOf } from '../../../src/features/diagnosis/application.ts'
import { dependenciesOf } from '../../../src/features/diagnosis/dependencies.ts'
import { aDiagnosisInput } from './a-diagnosis-input.ts'
import { aShop, type Shop } from './a-shop.ts'

const NODES = ['a', 'b', 'c']

/** What is found behind shop/web after a test has arranged its neighbors. */
function find(arrange: (shop: Shop) => unknown, webNodes = NODES) {
  const shop = aShop(webNodes)
  arrange(shop)
  const address = { url: new URL('http://web.shop/'), port: 80, isBalancer: false }
  const application = findApplication(shop.input, address, shop.links)
  return {
    used: application.parts.slice(1).map(({ owner, foundBy }) => `${owner.split(' ')[1]} by ${foundBy}`),
    others: application.others.map(({ owner }) => owner),
    weak: weakPointsOf(application).map(({ what }) => what),
    victim: chooseVictim(application, NODES, (node) => [node]),
  }
}

test('connections are followed across namespaces, also in a circle', () => {
  const { used, victim } = find(({ web, add, connect }) => {
    const api = add('back/api', NODES)
    connect(web, api)
    connect(api, web)
    connect(api, add('data/db', ['c']))
  })
  expect([used, victim]).toEqual([['back/api by connection', 'data/db by connection'], 'c'])
})

test('a caller is no part, and is listed if it runs on one node of the same namespace', () => {
  const { used, others } = find(({ web, add, connect }) => {
    for (const caller of [add('shop/worker', ['b']), add('shop/spread', NODES), add('far/scraper', ['b'])])
      connect(caller, web)
  })
  expect([used, others]).toEqual([[], ['Deployment shop/worker']])
})

test('kube-system is no part', () => {
  expect(find(({ web, add, connect }) => connect(web, add('kube-system/dns', ['b']))).used).toEqual([])
})

test('a pod whose metrics are scraped is no part', () => {
  const { used } = find(({ web, add, connect }) => {
    const target = add('far/exporter', ['b'])
    target.pod.containers[0].ports.push({ name: 'http-metrics', containerPort: 9100, protocol: 'TCP' })
    connect(web, target, { port: 9100 })
  })
  expect(used).toEqual([])
})

test('a spread part of which one pod was reached is no weak point, and that pod is hit', () => {
  expect(find(({ web, add, connect }) => connect(web, add('shop/db', ['b', 'c'])))).toMatchObject({
    weak: [],
    victim: 'b',
  })
})

test('with kube-proxy, the address of the Service is followed', () => {
  const { used } = find(({ web, add, connect }) => {
    const db = add('shop/db', ['c'])
    connect(web, db, { ip: db.service.clusterIp, port: 80 })
  })
  expect(used).toEqual(['shop/db by connection'])
})

test.each([
  ['an undeclared port of a pod', 5432, '10.43.1.1', false, 0],
  ['an undeclared port behind a headless Service', 5432, 'None', false, 1],
  ['the port of a client behind a headless Service', 45_000, 'None', false, 0],
  ['the API on the node of a pod in the host’s network', 6443, 'None', true, 0],
  ['the port of a pod in the host’s network', 8080, 'None', true, 1],
])('a connection to %s', (_, port, clusterIp, hostNetwork, parts) => {
  const { used } = find(({ web, add, connect }) => {
    const db = add('shop/db', ['c'])
    db.service.clusterIp = clusterIp
    db.pod.hostNetwork = hostNetwork
    connect(web, db, { port })
  })
  expect(used).toHaveLength(parts)
})

test.each([
  ['stand in for each other if the configuration names their shared Service', true, 0],
  ['don’t stand in for each other otherwise', false, 1],
])('two owners %s', (_, isNamed, count) => {
  const { weak } = find(({ web, add, connect, mention }) => {
    const [primary, replica] = [add('shop/primary', ['b']), add('shop/replica', ['c'])]
    for (const { pod } of [primary, replica]) pod.labels['tier'] = 'db'
    replica.service.selector = { tier: 'db' }
    connect(web, primary)
    if (isNamed) mention(web, replica)
  })
  expect(weak).toHaveLength(count)
})

test('a Service that is named but not used is no part, but is listed and decides between equal nodes', () => {
  expect(find(({ web, add, mention }) => mention(web, add('far/mail', ['c'])))).toEqual({
    used: [],
    weak: [],
    others: ['Deployment far/mail'],
    victim: 'c',
  })
})

test('a pod in the host’s network is followed by its configuration', () => {
  const { used } = find(({ web, add, mention }) => {
    mention(web, add('shop/db', ['c']))
    web.pod.hostNetwork = true
  })
  expect(used).toEqual(['shop/db by configuration'])
})

test('a single database is hit also on a node without a web pod', () => {
  expect(find(({ web, add, connect }) => connect(web, add('shop/db', ['c'])), ['a', 'b']).victim).toBe('c')
})

test('of two single parts, the one with a volume on its node is hit', () => {
  const { victim, weak } = find(({ input, web, add, connect }) => {
    const { claims, pinnedVolumes } = aDiagnosisInput('job-succeeds-on-retry')
    Object.assign(input, { claims, pinnedVolumes })
    const db = add('shop/db', ['c'])
    db.pod.claims = ['data']
    connect(web, db)
    connect(web, add('shop/cache', ['a']))
  })
  expect(victim).toBe('c')
  expect(weak[0]).toMatch(
    /^Deployment shop\/db, which the application uses, has one replica, .* volume data is bound/,
  )
})

test('a named Service without pods is a dependency', () => {
  const { input, links, web, add, mention } = aShop(NODES)
  const db = add('shop/db', ['c'])
  db.pod.labels = {}
  mention(web, db)
  expect(dependenciesOf(input, links, web.pod)).toEqual([{ service: db.service, pods: [], isSeen: false }])
})

// Recorded on one real server with bench/failures/applications.ts, before the pool had carried a request.
test.each([
  ['connection', {}],
  ['configuration', { connections: [], nodes: [] }],
])('on a real cluster, the database behind an idle pool is found by %s', (foundBy, without) => {
  const recorded = gunzipSync(readFileSync('test/fixtures/workloads/idle-pool.json.gz'))
  const { snapshot, links } = JSON.parse(recorded.toString())
  const address = { url: new URL('http://web.pool/'), port: 80, isBalancer: false }
  expect(findApplication(snapshot, address, { ...links, ...without }).parts).toMatchObject([
    { owner: 'Deployment pool/web' },
    { owner: 'Deployment pool-data/db', foundBy, pinnedClaim: 'data' },
  ])
})
