import { evaluateApi } from '../../../../src/actions/verify-ha/checks/api.ts'
import type { NodeAnswer } from '../../../../src/actions/verify-ha/checks/probes/query-nodes.ts'
import type { ServerProbe } from '../../../../src/actions/verify-ha/checks/probes/server-script.ts'
import { encrypted, newLatency, noSnapshots } from '../../../simulator/nodes/check-scripts.ts'
import { aNode } from './a-cluster.ts'
import { cases } from './verdict-cases.ts'

const api = (
  index: number,
  change: Partial<ServerProbe['api']> = {},
  unit = 'active',
): NodeAnswer<ServerProbe> => ({
  node: aNode('server', index),
  answer: {
    hostname: `ip-172-31-0-${index}`,
    unit,
    etcd: {
      healthy: true,
      reason: '',
      isLeader: false,
      quota: 0,
      status: null,
      members: null,
      alarms: [],
      errors: {},
    },
    api: { ready: true, parts: 37, failed: [], error: '', ...change },
    snapshots: noSnapshots,
    encryption: encrypted,
    latency: newLatency,
    clocks: [],
    end: true,
  },
})
cases('api', [
  ['all ready', () => evaluateApi([api(1), api(2), api(3)]), 'pass', /3 of 3/],
  [
    'etcd is down',
    () => evaluateApi([api(1), api(2, { ready: false, failed: ['etcd', 'etcd-readiness'] })]),
    'fail: api-not-ready',
    /^not ready: pr-42-server-2$/,
  ],
  [
    'refused',
    () => evaluateApi([api(1, { ready: false, error: 'connection refused' })]),
    'fail: api-not-ready',
    /server-1/,
  ],
  [
    'a server that is off',
    () => evaluateApi([api(1), { node: aNode('server', 2), reason: 'the machine is stopped' }]),
    'fail: api-not-ready',
    /server-2/,
  ],
  [
    'RKE2 stopped while its etcd and API keep running',
    () => evaluateApi([api(1), api(2, {}, 'inactive'), api(3, { ready: false })]),
    'fail: api-not-ready',
    /^RKE2 is stopped on pr-42-server-2; not ready: pr-42-server-3$/,
  ],
  ['a server that starts', () => evaluateApi([api(1), api(2, {}, 'activating')]), 'pass', /2 of 2/],
  ['the only one ready', () => evaluateApi([api(1)]), 'pass', /ok on 1 of 1 server$/],
  ['no servers', () => evaluateApi([]), 'fail: no-servers'],
])
