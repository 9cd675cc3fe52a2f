import { evaluateLeases } from '../../../../src/actions/verify-ha/checks/leases.ts'
import type { ProbedNodeGroup } from '../../../../src/actions/verify-ha/checks/probes/cluster-script.ts'
import { aCluster } from './a-cluster.ts'
import { cluster, group, LEASES, lease } from './a-probe.ts'
import { cases } from './verdict-cases.ts'

const { servers } = aCluster(3, 3)
const names = servers.map(({ name }) => name)
const leases = (list: ReturnType<typeof lease>[], groups?: ProbedNodeGroup[]) =>
  evaluateLeases(cluster(groups, list), names)
const others = LEASES.slice(1).map((name) => lease(name))
cases('leases', [
  ['healthy', () => evaluateLeases(cluster(), names), 'pass', /^kube-scheduler on pr-42-server-1, /],
  [
    'machines have other names than their nodes',
    () =>
      evaluateLeases(
        cluster(undefined, [
          lease('kube-scheduler', { holder: 'ip-172-31-0-5_x' }, { holder: 'ip-172-31-0-5_x' }),
          ...others,
        ]),
        names,
        { names: new Map([['ip-172-31-0-5', 'pr-42-server-1']]), isComplete: true },
      ),
    'pass',
    /^kube-scheduler on pr-42-server-1, /,
  ],
  [
    'renewed by a server that did not tell its host name, or was not selected',
    () =>
      evaluateLeases(
        cluster(undefined, [
          lease('kube-scheduler', { holder: 'ip-172-31-0-5_x' }, { holder: 'ip-172-31-0-5_x' }),
          ...others,
        ]),
        names,
        { names: new Map(), isComplete: false },
      ),
    'pass',
    /^kube-scheduler on ip-172-31-0-5, /,
  ],
  ['one is missing', () => leases(others), 'fail: lease-invalid', /^kube-scheduler has no holder$/],
  [
    'released',
    () => leases([lease('kube-scheduler', { holder: '' }), ...others]),
    'fail: lease-invalid',
    /has no holder/,
  ],
  [
    'not renewed',
    () => leases([lease('kube-scheduler', {}, { renewed: 99_000 }), ...others]),
    'fail: lease-invalid',
    /was not renewed for 4.0 s/,
  ],
  [
    'long expired',
    () => leases([lease('kube-scheduler', { renewed: 40_000 }), ...others]),
    'fail: lease-invalid',
    /60.0 s ago.* 15 s/,
  ],
  [
    'changed hands',
    () => leases([lease('kube-scheduler', {}, { holder: 'pr-42-server-2_x' }), ...others]),
    'fail: lease-invalid',
    /changed hands/,
  ],
  [
    'lost and taken again',
    () => leases([lease('kube-scheduler', {}, { transitions: 2 }), ...others]),
    'fail: lease-invalid',
    /changed hands/,
  ],
  [
    'disappeared',
    () => leases([lease('kube-scheduler', {}, null), ...others]),
    'fail: lease-invalid',
    /disappeared/,
  ],
  [
    'held by an unknown server',
    () => leases([lease('kube-scheduler', { holder: 'old-server_x' }), ...others]),
    'fail: lease-invalid',
    /old-server, .* not a server/,
  ],
  [
    'held by an agent',
    () => leases([lease('kube-scheduler', { holder: 'pr-42-agent-1_x' }), ...others]),
    'fail: lease-invalid',
    /not a server/,
  ],
  [
    'renewed by a server whose Node is not Ready, as before Cilium runs',
    () =>
      leases(
        LEASES.map((name) => lease(name)),
        [group('server', 3, { ready: 'False' })],
      ),
    'pass',
    /^kube-scheduler on pr-42-server-1/,
  ],
  [
    'an API server without identity',
    () => evaluateLeases(cluster(undefined, undefined, names.slice(1)), names),
    'warn: api-server-missing',
    /^2 API/,
  ],
  [
    'the only API server that has an identity',
    () => evaluateLeases(cluster(undefined, undefined, names.slice(2)), names),
    'warn: api-server-missing',
    /^1 API server has registered for 3 servers$/,
  ],
  [
    'an API server of a machine that was replaced',
    () => evaluateLeases(cluster(undefined, undefined, [...names, 'ip-172-31-0-9']), names),
    'warn: api-server-extra',
    /^4 API/,
  ],
])
