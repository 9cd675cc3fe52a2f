import { expect, test } from '@jest/globals'
import * as fc from 'fast-check'
import { evaluateConnectivity } from '../../../../src/actions/verify-ha/checks/connections/evaluate-connectivity.ts'
import { observeConnectivity } from '../../../../src/actions/verify-ha/checks/connections/observe-connectivity.ts'
import { gatherFacts } from '../../../../src/actions/verify-ha/checks/probes/facts.ts'
import { verifyWith } from '../../../../src/actions/verify-ha/verify-cluster.ts'
import { failedBefore } from '../../../../src/features/scale/former-failures.ts'
import { answersOf } from '../../../simulator/nodes/running-nodes.ts'
import { aCluster } from './a-cluster.ts'
import { aContext } from './a-context.ts'
import { knowing, optionsOf } from './verify-changed.ts'

const nameOf = (at) => (at < 3 ? `pr-42-server-${at + 1}` : `pr-42-agent-${at - 2}`)
const podOf = (at) => `10.42.${at}.10`

/** A fault appends to lists in the answers of one node. `drop` is what a policy that causes it would drop. */
function request(from, path, to, address, port, more = {}) {
  const failure = { path, to, address, port, protocol: 'TCP', why: 'no answer', isTotal: true, ...more }
  const script = path === 'kubelet' ? 'check-api-paths' : 'check-paths'
  return {
    change: { [`${script} ${nameOf(from)}`]: ({ failed }) => ({ failed: [...failed, failure] }) },
    pattern: `${nameOf(from)} → ${to || address} (${path})`,
    drop: path !== 'kubelet' &&
      !more.why && { sources: [podOf(from)], address, port, protocol: 'TCP', isByDenyRule: true },
  }
}

/** None of these causes another. A Service fails in all its connections, which one bad endpoint can't explain. */
const FAULTS = {
  link: (from, to) => request(from, 'pod', nameOf(to), podOf(to), 61_080),
  service: (from) => request(from, 'service', '', '10.43.7.7', 61_080, { protocol: 'UDP', why: 'no answer' }),
  nameServer: (from) => request(from, 'dns', '', '169.254.20.10', 53),
  dnsPod: (from) => request(from, 'dns-pod', nameOf(1), '10.42.1.53', 53, { why: 'SERVFAIL' }),
  apiServer: (from) => request(from, 'api', nameOf(0), '172.31.0.11', 6443),
  apiService: (from) => request(from, 'api-service', '', '10.43.0.1', 443, { why: 'connection refused' }),
  outside: (from) => request(from, 'outside', '', '172.31.0.4', 6443),
  kubelet: (from, to) => request(from % 3, 'kubelet', nameOf(to), '172.31.0.12', 10_250),
  webhook: (from) => ({
    pattern: `${nameOf(from % 3)} → hook (extension)`,
    change: {
      [`check-api-paths ${nameOf(from % 3)}`]: () => ({
        extensions: [
          {
            kind: 'admission',
            name: 'hook',
            service: '',
            error: 'x509',
            finding: '',
            to: nameOf(0),
            address: '',
            port: 0,
            pods: 'other',
          },
        ],
      }),
    },
  }),
}

const withoutPod = (at) => ({
  change: {
    [`check-pods-start ${nameOf(0)}`]: ({ addresses }) => ({
      addresses: addresses.with(at, ''),
      missing: [{ state: 'failed', why: 'no plugin', nodes: [[nameOf(at)]] }],
    }),
  },
})

const policyFor = ({ drop }) => ({
  change: {
    [`check-targets ${nameOf(0)}`]: () => ({
      policies: [{ name: 'deny', allows: false, denies: true, isForSystem: false }],
    }),
    [`check-drops ${nameOf(0)}`]: () => ({ drops: [drop] }),
  },
})

function clusterOf(size) {
  const machines = aCluster(3, size - 3)
  const [reply, healthy] = [answersOf(machines), new Map()]
  return (faults) =>
    aContext(
      (script, node) => {
        if (!healthy.has(script.name)) healthy.set(script.name, reply(script, node))
        const answer = { ...healthy.get(script.name) }
        for (const { change } of faults)
          Object.assign(answer, change[`${script.name} ${node.name}`]?.(answer))
        return answer
      },
      { nodes: async () => machines, startsPods: true },
    )
}

const statusOf = async (context, inputs = {}) =>
  (await verifyWith(context, optionsOf({ checks: 'connectivity', ...inputs }))).findings[0].status

async function afterChange(before, after) {
  const has = failedBefore((await observeConnectivity(gatherFacts(before))).observations)
  return evaluateConnectivity(await observeConnectivity(gatherFacts(after)), () => ({ has, title: '' }))
    .status
}

const EXCUSES = {
  'known-failures': (cluster, old, more) => statusOf(cluster([old, ...more]), knowing(old.pattern)),
  'a policy': (cluster, old, more) => statusOf(cluster([old, policyFor(old), ...more])),
  'the state before scale': (cluster, old, more) => afterChange(cluster([old]), cluster([old, ...more])),
}

test.each([3, 12, 200].flatMap((size) => Object.keys(EXCUSES).map((excuse) => [size, excuse])))(
  'with %i nodes, a fault that %s excuses hides no other',
  async (size, excuse) => {
    const cluster = clusterOf(size)
    // Few nodes, so that the two faults often share one.
    const node = fc.constantFrom(0, 1, size - 1)
    const fault = fc
      .tuple(fc.constantFrom(...Object.values(FAULTS)), fc.uniqueArray(node, { minLength: 2, maxLength: 2 }))
      .map(([create, ends]) => create(...ends))
    const excusable = fault.filter(({ drop }) => excuse !== 'a policy' || drop)
    const other = fc.oneof({ arbitrary: fault, weight: 8 }, node.map(withoutPod))
    const property = fc.property(excusable, other, async (old, added) => {
      fc.pre(old.pattern !== added.pattern)
      expect(await EXCUSES[excuse](cluster, old, [])).toBe('warn')
      expect(await EXCUSES[excuse](cluster, old, [added])).toBe('fail')
    })
    await fc.assert(property, {
      seed: size,
      numRuns: size > 12 ? 10 : 40,
      examples: [[FAULTS.link(size - 1, 1), FAULTS.nameServer(size - 1)]],
    })
  },
)

test('a new node may fail to reach a node that no other has reached', async () => {
  const cut = (...sources) => sources.map((from) => FAULTS.link(from, 2))
  expect(await afterChange(clusterOf(3)(cut(0, 1)), clusterOf(4)(cut(0, 1, 3)))).toBe('warn')
  expect(await afterChange(clusterOf(3)(cut(0)), clusterOf(4)(cut(0, 3)))).toBe('fail')
})
