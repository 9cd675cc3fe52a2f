import { expect, test } from '@jest/globals'
import { evaluateBalancer } from '../../../../src/actions/verify-ha/checks/balancer.ts'
import type { BalancerProbe } from '../../../../src/actions/verify-ha/checks/probes/balancer-script.ts'
import { aCluster } from './a-cluster.ts'
import { cases } from './verdict-cases.ts'

const { servers } = aCluster(3, 3)
const targets = (change: object = {}) =>
  [6443, 9345].flatMap((port) =>
    servers.map(({ instanceId }, at) => ({
      instanceId,
      port,
      state: 'healthy',
      reason: '',
      description: '',
      ...(at === 2 ? change : {}),
    })),
  )
const deleted = (state: string) => [
  { instanceId: 'i-0gone', port: 6443, state, reason: 'Target.InvalidState', description: '' },
]
const through = (change: Partial<BalancerProbe> = {}): BalancerProbe => ({
  from: 'ip-172-31-0-101',
  addresses: ['172.31.0.5', '172.31.16.5'].map((ip) => ({ ip, api: 200, supervisor: 200, error: '' })),
  connections: 5,
  refused: 0,
  certificates: 3,
  end: true,
  ...change,
})
const address = (change: object) =>
  through({ addresses: [{ ip: '172.31.0.5', api: 200, supervisor: 200, error: '', ...change }] })
const evaluateNlb = (list, probe, expected) => evaluateBalancer({ targets: list }, probe, expected)
cases('balancer', [
  [
    'healthy',
    () => evaluateNlb(targets(), through(), servers),
    'pass',
    /^6 targets healthy, 2 addresses respond, 3 of 3/,
  ],
  [
    'healthy with one of each',
    () =>
      evaluateNlb(
        targets()
          .filter(({ instanceId }) => instanceId === servers[0]?.instanceId)
          .slice(0, 1),
        { ...address({}), certificates: 1, connections: 1 },
        servers.slice(0, 1),
      ),
    'pass',
    /^1 target healthy, 1 address responds, 1 of 1 server reached$/,
  ],
  [
    'an unhealthy target',
    () =>
      evaluateNlb(targets({ state: 'unhealthy', reason: 'Target.FailedHealthChecks' }), through(), servers),
    'fail: target-unhealthy',
    /pr-42-server-3:6443 unhealthy \(Target.FailedHealthChecks\)/,
  ],
  [
    'a zone without subnet',
    () => evaluateNlb(targets({ state: 'unused', reason: 'Target.NotInUse' }), through(), servers),
    'fail: target-unhealthy',
    /unused/,
  ],
  [
    'a machine that was terminated, and replaced',
    () => evaluateNlb([...deleted('unused'), ...targets()], through(), servers),
    'pass',
    /^6 targets healthy/,
  ],
  [
    'a machine that is no server, and gets connections',
    () => evaluateNlb([...deleted('unhealthy'), ...targets()], through(), servers),
    'fail: target-unhealthy',
    /i-0gone:6443 unhealthy/,
  ],
  [
    'a server that is stopped',
    () => evaluateNlb(targets({ state: 'unused', reason: 'Target.InvalidState' }), through(), servers),
    'fail: target-unhealthy',
    /pr-42-server-3:6443 unused/,
  ],
  [
    'a server that is no target',
    () => evaluateNlb(targets().slice(1), through(), servers),
    'fail: target-missing',
    /: pr-42-server-1:6443/,
  ],
  ['no targets', () => evaluateNlb([], through(), servers), 'fail: no-targets'],
  ['no address', () => evaluateNlb(targets(), through({ addresses: [] }), servers), 'fail: name-unresolved'],
  [
    'a dead address',
    () => evaluateNlb(targets(), address({ api: 0, error: 'timed out' }), servers),
    'fail: bad-response',
    /172.31.0.5/,
  ],
  [
    'a wrong certificate',
    () =>
      evaluateNlb(
        targets(),
        address({ api: 0, error: 'SSL: no alternative certificate subject name' }),
        servers,
      ),
    'fail: bad-response',
    /172.31.0.5/,
  ],
  [
    'a broken supervisor',
    () => evaluateNlb(targets(), address({ supervisor: 503 }), servers),
    'fail: bad-response',
    /172.31.0.5/,
  ],
  [
    'an unhealthy API server',
    () => evaluateNlb(targets(), address({ api: 500 }), servers),
    'fail: bad-response',
    /172.31.0.5/,
  ],
  [
    'an API server that does not know the node',
    () => evaluateNlb(targets(), address({ api: 401 }), servers),
    'fail: bad-response',
    / 172.31.0.5$/,
  ],
  [
    'only one server reached',
    () => evaluateNlb(targets(), through({ certificates: 1, connections: 30 }), servers),
    'fail: servers-unreached',
    /1 of 3 .* 30/,
  ],
])

test.each<[string, object, RegExp]>([
  ['no quorum', { api: 500 }, /See the etcd and api checks/],
  ['an unexpected node', { api: 401 }, /rke2 certificate check/],
  [
    'no certificate of its own',
    { api: 0, error: 'curl: (58) could not load PEM client certificate' },
    /kubelet/,
  ],
  ['another name', { api: 0, error: 'SSL: no alternative certificate subject name' }, /tls-san/],
  ['silence', { api: 0, error: 'timed out' }, /security group/],
  [
    'a supervisor that is stopped',
    { supervisor: 0, error: 'timed out' },
    /^The API responds, but .*systemctl start rke2-server/,
  ],
])('balancer: what to do about %s', (_name, change, remedy) => {
  expect(evaluateNlb(targets(), address(change), servers)).toMatchObject({
    remedy: expect.stringMatching(remedy),
  })
})

// a load balancer of two machines
const addresses = servers.map(({ privateIp }) => privateIp)
const sideOf = (name: string, change: object = {}) => ({
  name,
  answer: { nginx: true, keepalived: true, active: name === 'lb-1', servers: addresses, ...change },
})
const ofPair = (...sides) => evaluateBalancer({ sides }, through(), servers)
cases('balancer pair', [
  [
    'healthy',
    () => ofPair(sideOf('lb-1'), sideOf('lb-2')),
    'pass',
    /^2 addresses respond, 3 of 3 servers reached$/,
  ],
  ['a machine that is off', () => ofPair(sideOf('lb-1'), { name: 'lb-2' }), 'fail: no-answer', / lb-2$/],
  [
    'a stopped program on the passive side',
    () => ofPair(sideOf('lb-1'), sideOf('lb-2', { nginx: false })),
    'fail: balancer-stopped',
    /on lb-2/,
  ],
  [
    'two active sides',
    () => ofPair(sideOf('lb-1'), sideOf('lb-2', { active: true })),
    'fail: both-active',
    /lb-1 and lb-2/,
  ],
  ['no active side', () => ofPair(sideOf('lb-1', { active: false }), sideOf('lb-2')), 'fail: none-active'],
  [
    'a server that an upgrade has left out',
    () => ofPair(sideOf('lb-1'), sideOf('lb-2', { servers: addresses.slice(1) })),
    'fail: upstream-missing',
    /: \S+-server-1 on lb-2$/,
  ],
  ['a single machine', () => ofPair(sideOf('lb-1')), 'fail: no-standby', /^lb-1 /],
])

test('a server that is still draining is named as missing', () => {
  expect(evaluateNlb(targets({ state: 'draining' }), through(), servers)).toMatchObject({
    code: 'target-missing',
    detail: expect.stringMatching(/: \S+-server-3:6443/),
    remedy: expect.stringMatching(/interrupted upgrade/),
  })
})

test('a target with slow health checks has the time that it needs to become healthy', () => {
  const late = (healthySeconds?: number) =>
    evaluateNlb(targets({ state: 'unhealthy', healthySeconds }), through(), servers)
  expect(late(90)).toMatchObject({ status: 'fail', settlesWithin: 150 })
  expect(late()).not.toHaveProperty('settlesWithin')
})
