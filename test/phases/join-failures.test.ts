import { describe, expect, test } from '@jest/globals'
import { bootstrapFirstServer } from '../../src/actions/bootstrap-first-server/bootstrap-first-server.ts'
import { joinAgents } from '../../src/actions/join-agents/join-agents.ts'
import { joinServers } from '../../src/actions/join-servers/join-servers.ts'
import { provisionNodes } from '../../src/actions/provision-nodes/provision-nodes.ts'
import { runPhases } from '../../src/context/phase.ts'
import { failuresOf } from '../../src/runtime/errors.ts'
import { fakeCluster } from '../simulator/fake-cluster.ts'
import { scriptFailure } from '../simulator/nodes/script.ts'

// All times are those of the virtual clock.

const logged = (line: string, more = {}) => ({
  program: 'rke2',
  line,
  times: 3,
  age: 2,
  isFatal: false,
  ...more,
})
const NO_CA = logged(
  'Failed to validate connection to cluster: failed to get CA certs: context deadline exceeded',
)

const NO_CONFIG = 'Waiting to retrieve agent configuration; server is not ready: '

/** The first server runs. The others of `role` join when `joinsAfter` seconds have passed, and until then `inspect` says what they see. */
async function join(
  inspect,
  { role = 'agent', joinsAfter = Infinity, status = () => ({}), ...settings } = {},
) {
  const size = role === 'agent' ? { servers: 1, agents: 2 } : { servers: 3, agents: 0 }
  const cluster = await fakeCluster({ ...size, timeout: 600, ...settings })
  const { context, amend } = cluster
  await runPhases([provisionNodes, bootstrapFirstServer], context)
  const [first] = (await context.nodes()).servers
  const started = Date.now()
  const seconds = () => (Date.now() - started) / 1000
  const starting = { unit: 'activating', voter: false, joined: false, data: false, tail: 'the journal' }
  amend(
    `await-${role}`,
    ({ machine }) =>
      machine.rke2 &&
      machine.instanceId !== first.instanceId &&
      seconds() < joinsAfter && { ...starting, ...status(seconds()) },
  )
  const to = (port: number, outcome = 'answers', more = {}) => ({
    host: first.privateIp,
    port,
    outcome,
    ...more,
  })
  amend('inspect-join', ({ machine }) => inspect({ to, seconds: seconds(), name: machine.disk.config }))
  const error = await runPhases([role === 'agent' ? joinAgents : joinServers], context).catch(
    (thrown) => thrown,
  )
  return { ...cluster, error, seconds: seconds(), log: cluster.lines.join('\n') }
}

describe('a join that can’t work is red within a minute, in one error for all nodes', () => {
  test.each([
    [
      'a dropped port',
      ({ to }) => ({ paths: [to(9345), to(6443, 'silent')], errors: [NO_CA] }),
      'port 6443 of pr-42-server-1 gives no answer, while port 9345 answers',
    ],
    [
      'lost large packets',
      ({ to }) => ({ paths: [to(9345, 'only-small'), to(6443, 'only-small')], errors: [NO_CA] }),
      'the MTU',
    ],
    [
      'a proxy',
      ({ to }) => ({ paths: [to(9345, 'proxy', { proxy: 'squid:3128' })], errors: [NO_CA] }),
      'the proxy squid:3128, which fails, because NO_PROXY lacks 172.',
    ],
    [
      'a taken port',
      () => ({
        holders: [{ port: 10250, program: 'k3s-agent', pid: 7 }],
        errors: [logged('listen tcp 0.0.0.0:10250: bind: address already in use', { program: 'kubelet' })],
      }),
      'port 10250 is in use by k3s-agent',
    ],
    [
      'a wrong clock',
      ({ to }) => ({
        paths: [to(9345, 'answers', { ahead: -7200 })],
        errors: [logged('CA cert validation failed: x509: certificate has expired or is not yet valid')],
      }),
      'clock is behind',
    ],
    [
      'a rejected name',
      () => ({ errors: [logged('Node password rejected, duplicate hostname')] }),
      'this node name',
    ],
    [
      'a broken registries.yaml',
      () => ({ errors: [logged(`${NO_CONFIG}yaml: line 3: bad`)] }),
      'registries.yaml',
    ],
    [
      'another fault in its own configuration',
      ({ seconds }) => ({ errors: [logged(`${NO_CONFIG}invalid node-ip`, { times: seconds })] }),
      'this node’s configuration',
    ],
    [
      'a kubelet that exits',
      ({ seconds }) => ({
        errors: [logged('invalid maxPods', { program: 'kubelet', isFatal: true, times: 3 + seconds })],
      }),
      'the kubelet keeps exiting',
    ],
  ])('%s', async (_, inspect, cause) => {
    const { error, seconds, log } = await join(inspect)
    const [title, ...evidence] = error.message.split('\n')
    expect(title).toMatch(/^pr-42-agent-1, pr-42-agent-2 can’t join: /)
    expect(title).toContain(cause)
    expect(evidence.length).toBeLessThanOrEqual(2)
    expect(seconds).toBeLessThan(60)
    expect(log).toContain('The end of RKE2’s log on pr-42-agent-1\nthe journal')
  })

  test('an address of the load balancer that a node can’t reach, for which either may be at fault', async () => {
    const { error, seconds } = await join(({ to }) => ({
      joinAddress: '192.168.10.5',
      paths: [to(9345), to(9345, 'silent', { host: '192.168.10.5' })],
      errors: [NO_CA],
    }))
    expect(error).toFailWith('node-failed', 'reaches the servers, but not', 'ip neigh show 192.168.10.5')
    expect(seconds).toBeLessThan(100)
  })

  test('etcd’s port between servers', async () => {
    const { error } = await join(
      ({ to }) => ({ paths: [to(9345), to(2379), to(2380, 'refused')], errors: [NO_CA] }),
      {
        role: 'server',
      },
    )
    expect(error).toFailWith(
      'node-failed',
      /^pr-42-server-2, pr-42-server-3 can’t join: port 2380 of pr-42-server-1/,
    )
  })
})

test('two causes are two errors', async () => {
  const { error } = await join(({ to, name }) => ({
    paths: [to(9345, name.includes('agent-1') ? 'silent' : 'only-small')],
    errors: [NO_CA],
  }))
  expect(failuresOf(error).map(({ brief }) => brief)).toEqual([
    expect.stringMatching(/^pr-42-agent-1: port 9345/),
    expect.stringMatching(/^pr-42-agent-2: large packets/),
  ])
})

describe('a join that will work stays green', () => {
  const blockedFor =
    (outage: number) =>
    ({ to, seconds }) => ({
      paths: [to(9345, seconds < outage ? 'silent' : 'answers')],
      errors: [NO_CA],
    })
  test.each([
    ['a short outage', blockedFor(30), {}],
    ['a minute offline on an edge', blockedFor(90), { network: 'edge' }],
    ['a closed port about which RKE2 doesn’t complain', ({ to }) => ({ paths: [to(6443, 'silent')] }), {}],
    ['a port that RKE2 can do without', () => ({ holders: [{ port: 10010, program: 'other', pid: 7 }] }), {}],
    [
      'a clock that is wrong',
      ({ to }) => ({ paths: [to(9345, 'answers', { ahead: 7200 })], errors: [NO_CA] }),
      {},
    ],
    [
      'a refusal from before the correction',
      () => ({ errors: [logged('Node password rejected', { age: 60 })] }),
      {},
    ],
    [
      'a pair of load balancers that fails over',
      ({ to, seconds }) => ({
        joinAddress: 'lb',
        paths: [to(9345), to(9345, seconds < 45 ? 'silent' : 'answers', { host: 'lb' })],
        errors: [NO_CA],
      }),
      {},
    ],
    [
      'a server that has exited while its link was down',
      () => ({ errors: [logged('dial tcp: no route to host', { isFatal: true })] }),
      { role: 'server', status: () => ({ restarts: 4 }) },
    ],
    [
      'a server that is busy',
      ({ seconds }) => ({ errors: [logged(`${NO_CONFIG}500 Internal Server Error`, { times: seconds })] }),
      {},
    ],
    [
      'a server that is up after earlier exits',
      () => ({}),
      { role: 'server', status: () => ({ unit: 'active', restarts: 4 }) },
    ],
    ['a node that can’t be inspected', () => ({ paths: 'unreadable' }), {}],
  ])('%s', async (_, inspect, options) => {
    const { error, seconds } = await join(inspect, { joinsAfter: 200, ...options })
    expect([error, seconds >= 200]).toEqual([undefined, true])
  })

  test('a server that waits for its turn, which the progress says', async () => {
    const errors = [logged('etcdserver: too many learner members in cluster')]
    const { error, log } = await join(() => ({ errors }), { role: 'server', joinsAfter: 200 })
    expect(error).toBeUndefined()
    expect(log).toMatch(/… pr-42-server-2, pr-42-server-3: it [^:]*: another server is joining/)
  })

  test('a quick one is not inspected, and a normal warm-up is not quoted', async () => {
    expect((await join(() => ({}), { joinsAfter: 5 })).ran(/^inspect-join/)).toEqual([])
    const { log } = await join(() => ({ errors: [logged('server is not ready: 503')] }), { joinsAfter: 60 })
    expect(log).not.toContain('503')
  })
})

test('without a known cause, the timeout has RKE2’s error and what was ruled out', async () => {
  const { error, log } = await join(({ to }) => ({
    paths: [to(9345, 'answers', { ahead: 1 }), to(6443)],
    errors: [logged('failed to frob http://ops:hunter2@squid:3128')],
  }))
  expect(error.message.split('\n')).toEqual([
    'pr-42-agent-1, pr-42-agent-2 did not register within 600 s',
    '    RKE2: failed to frob http://***@squid:3128',
    '    Ruled out: the servers answer on TCP 9345, 6443; its clock agrees with theirs; no other program has RKE2’s ports',
  ])
  expect(log).toContain('failed to frob')
  expect(log).not.toContain('hunter2')
})

test.each([
  ['agents beside a server concern only their own settings', 'agent', ['agents']],
  ['servers beside one that runs concern no setting', 'server', []],
])('%s', async (_, role, concerns) => {
  const errors = [logged('something new', { isFatal: true })]
  const { error } = await join(() => ({ errors }), { role, status: () => ({ restarts: 3 }) })
  expect(error).toMatchObject({ message: expect.stringContaining('RKE2 keeps exiting'), concerns })
})

test('of many agents, one command’s worth is inspected at a time', async () => {
  const { error, ran } = await join(({ to }) => ({ paths: [to(9345, 'silent')], errors: [NO_CA] }), {
    agents: 120,
  })
  expect(new Set(ran(/^inspect-join/)).size).toBe(50)
  expect(error).toFailWith('node-failed', /^pr-42-agent-1 to pr-42-agent-50 can’t join/)
  expect(error).toFailWith('more-failures', 'pr-42-agent-51 to pr-42-agent-120')
})

test('nodes whose script fails alike share one error', async () => {
  const { context, scripts } = await fakeCluster({ servers: 1, agents: 3 })
  await runPhases([provisionNodes, bootstrapFirstServer], context)
  scripts['join-agent'] = () => {
    throw scriptFailure('config.yaml.d/90.yaml sets node-name')
  }
  await expect(runPhases([joinAgents], context)).rejects.toThrow(/^pr-42-agent-1 to pr-42-agent-3 failed/)
})
