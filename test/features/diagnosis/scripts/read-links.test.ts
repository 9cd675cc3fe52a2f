import { expect, test } from '@jest/globals'
import { readLinks } from '../../../../src/features/diagnosis/read-links.ts'
import { partsScript } from '../../../../src/features/drills/find-application.ts'
import type { NodeRunner } from '../../../../src/platform/nodes/node-runner.ts'
import { createServingMachine } from '../../../platform/nodes/scripts/serving-machine.ts'

const FAKES = {
  serve: `file=$FAKE/$(basename "\${1%%\\?*}"); if [ -e "$file" ]; then echo "200 $(<"$file")"; else echo '404 {}'; fi`,
  kubectl: 'while [ "$1" != -- ]; do shift; done; shift; "$@"',
  'cilium-dbg': 'cat "$FAKE/table"',
}

function pod(path: string, ip: string, container = {}, spec = {}) {
  const [namespace, name] = path.split('/')
  return {
    metadata: { namespace, name, ownerReferences: [{ kind: 'DaemonSet', name }] },
    spec: { nodeName: 'a', containers: [container], ...spec },
    status: { podIPs: [{ ip }], conditions: [{ type: 'Ready', status: 'True' }] },
  }
}

function service(path: string, spec = {}) {
  const [namespace, name] = path.split('/')
  return { metadata: { namespace, name }, spec: { clusterIP: '10.43.0.9', ports: [{ port: 5432 }], ...spec } }
}

const SERVICES = [
  ...['shop/db', 'shop/postgres', 'data/far'].map((path) => service(path)),
  service('shop/set', { clusterIP: 'None' }),
  service('shop/alias', { clusterIP: undefined, externalName: 'far.data.svc.cluster.local' }),
]

function aServer(pods: object[], objects = {}, table = '') {
  const machine = createServingMachine([6443], FAKES)
  const lists = {
    pods: { items: [pod('kube-system/cilium', '10.0.0.1'), ...pods] },
    services: { items: SERVICES },
  }
  for (const [name, object] of Object.entries({ ...lists, ...objects }))
    machine.writeState(name, JSON.stringify(object))
  machine.writeState('table', table)
  return machine
}

async function linksOf(machine: ReturnType<typeof aServer>, namespaces = ['shop']) {
  const run = async (script, [node]) => {
    const { code, answer, stdout, stderr } = machine.run(script)
    if (code) throw new Error(JSON.stringify(stdout + stderr))
    return [{ node, ok: true, answer }]
  }
  const servers = [{ name: 'a', instanceId: 'i-1' }]
  const query = { namespaces, withinSeconds: 60 }
  const links = await readLinks(
    { run } as unknown as NodeRunner,
    servers,
    query,
    new AbortController().signal,
  )
  expect(links.fault).toBe('')
  return links
}

const byPod = ({ mentions }) => mentions.map(({ owner, service }) => `${owner.split('/')[1]}: ${service}`)

test('only connections that a pod has opened within the cluster are returned', async () => {
  const table = [
    'TCP OUT 10.42.0.1:40000 -> 10.42.0.2:5432 expires=1',
    'TCP IN 10.42.0.2:40001 -> 10.42.0.1:8080 expires=1',
    'TCP OUT 10.42.0.1:40002 -> 192.0.2.1:443 expires=1',
    'TCP OUT 10.0.0.1:40003 -> 10.42.0.2:5432 expires=1',
  ].join('\n')
  const pods = [
    pod('shop/web', '10.42.0.1'),
    pod('data/db', '10.42.0.2'),
    pod('shop/host', '10.0.0.1', {}, { hostNetwork: true }),
  ]
  expect(await linksOf(aServer(pods, {}, table))).toMatchObject({
    connections: [{ owner: 'DaemonSet shop/web', ip: '10.42.0.2', port: 5432 }],
    nodes: [{ name: 'a', fault: '' }],
  })
})

test('a node whose Cilium prints no table does not count as observed', async () => {
  const { nodes } = await linksOf(aServer([pod('shop/web', '10.42.0.1')]))
  expect(nodes).toEqual([{ name: 'a', fault: 'Cilium listed no connections' }])
})

test('Services are found in the keys of Secrets and ConfigMaps that a pod takes', async () => {
  const objects = {
    login: { data: { url: btoa('postgres://postgres:hunter2@db/orders'), name: btoa('postgres') } },
    files: { data: { 'app.yaml': 'database:\n  host: far.data\n', other: 'db:5432' } },
  }
  const items = [{ key: 'app.yaml', path: 'app.yaml' }]
  const pods = [
    pod('shop/a', '', { envFrom: [{ secretRef: { name: 'login' } }, { configMapRef: { name: 'missing' } }] }),
    pod('shop/b', '', {
      env: [{ name: 'PGHOST', valueFrom: { secretKeyRef: { name: 'login', key: 'name' } } }],
    }),
    pod('shop/c', '', {}, { volumes: [{ name: 'v', secret: { secretName: 'login' } }] }),
    pod(
      'shop/d',
      '',
      {},
      { volumes: [{ name: 'v', projected: { sources: [{ configMap: { name: 'files', items } }] } }] },
    ),
  ]
  expect(byPod(await linksOf(aServer(pods, objects)))).toEqual([
    'a: shop/db',
    'b: shop/postgres',
    'c: shop/db',
    'd: data/far',
  ])
})

test('a name only counts where it is a host', async () => {
  const texts = {
    'db:5432': 'shop/db',
    '{"host": "db"}': 'shop/db',
    'Server=db;User=postgres': 'shop/db',
    'until nc -z -w 2 db 5432': 'shop/db',
    '$(DB_SERVICE_HOST)': 'shop/db',
    'far.data.svc.cluster.local.': 'data/far',
    'set-0.set': 'shop/set',
    'set-0.set.shop.svc': 'shop/set',
    'http://alias/': 'data/far',
    'rake db:migrate --user postgres --image postgres:16 /data/orders.db': undefined,
    'url=postgres://db.example.com/db http://far/': undefined,
  }
  const { mentions } = await linksOf(
    aServer(Object.keys(texts).map((text, at) => pod(`shop/${at}`, '', { args: [text] }))),
  )
  const found = Object.keys(texts).map((text, at) => [
    text,
    mentions.flatMap(({ owner, service }) => (owner.endsWith(`/${at}`) ? service : [])).join() || undefined,
  ])
  expect(Object.fromEntries(found)).toEqual(texts)
})

test('only the namespaces that links lead to are searched', async () => {
  const pods = [
    pod('shop/web', '', { args: ['far.data'] }),
    ...['data/far', 'other/x'].map((path) => pod(path, '', { args: ['db.shop'] })),
  ]
  expect(byPod(await linksOf(aServer(pods)))).toEqual(['far: shop/db', 'web: data/far'])
})

test('the wait for parts names those that lack ready pods', () => {
  const script = partsScript({ 'DaemonSet shop/web': 2, 'DaemonSet shop/db': 1 }, 3)
  expect(aServer([pod('shop/web', ''), pod('shop/db', '')]).run(script).answer).toEqual({
    missing: ['DaemonSet shop/web'],
  })
})
