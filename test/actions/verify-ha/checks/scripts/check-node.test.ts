import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test } from '@jest/globals'
import { nodeScript } from '../../../../../src/actions/verify-ha/checks/probes/node-script.ts'
import { commandLine } from '../../../../../src/platform/nodes/script.ts'
import { createMachine } from '../../../../platform/nodes/scripts/machine.ts'
import { withPythonSetUp } from '../../../../platform/nodes/scripts/virtual-clock.ts'
import { aCluster } from '../a-cluster.ts'
import fakeNodes from './fake-nodes.py'

// A network in which .1.x and .2.x are hosts and health endpoints that answer as Cilium's responder does, .3.x answers with an error,
// .4.x to the second request only, .5.x has no route, and .6.x drops every packet, as a security group does.
const NETWORK = `
ip link add v0 type veth peer name v1
ip link set v0 up
ip link set v1 up
ip address add 10.9.0.1/16 dev v0
for net in 1 2 3 4; do ip route add local 10.9.$net.0/24 dev lo; done
ip route add unreachable 10.9.5.0/24
for host in 1 2; do ip neigh add 10.9.6.$host lladdr 02:00:00:00:00:0$host dev v0 nud permanent; done
"$@"`

type Address = string | undefined

// As \`cilium-dbg node list -o json\` of Cilium 1.17 to 1.20 prints a node (api/v1/models/node_element.go).
const node = (name: string, host: Address, pod: Address, source = 'custom-resource') => ({
  ...(pod ? { 'health-endpoint-address': { ipv4: { enabled: true, ip: pod }, ipv6: {} } } : {}),
  name,
  'primary-address': { ipv4: { 'alloc-range': '10.42.1.0/24', enabled: true, ip: host }, ipv6: {} },
  'secondary-addresses': [{ ip: '10.42.1.1' }],
  source,
})
const SELF = node('pr-42-server-1', '10.9.1.1', '10.9.2.1', 'local')
const agent = (index: number, host = `10.9.1.${index + 1}`, pod: Address = `10.9.2.${index + 1}`) =>
  node(`pr-42-agent-${index}`, host, pod)

/** A fake crictl with a cilium-agent. */
const crictl = (status = 'OK') => `case "$*" in
ps*) echo 5f3a;;
*'status --brief') echo ${JSON.stringify(status)};;
*'node list -o json') cat "$FAKE/nodes";;
*'encrypt status') printf '%s\\n' 'Encryption: Wireguard                 ' 'Interface: cilium_wg0' '	Public key: aGk=' '	Number of peers: 2';;
esac`

function ask(
  nodes: object[],
  { servers = 1, agents = 2, program = crictl(), files = {} as Readonly<Record<string, string>> } = {},
) {
  const machine = createMachine({ crictl: program })
  machine.writeState('nodes', JSON.stringify(nodes))
  for (const [path, text] of Object.entries(files)) {
    const file = machine.disk(`/var/lib/rancher/rke2/${path}`)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, text)
  }
  const machines = aCluster(servers, agents)
  const script = nodeScript([...machines.servers, ...machines.agents])
  const command = ['/bin/sh', '-c', commandLine(withPythonSetUp(script, fakeNodes))]
  const { stdout, stderr } = machine.enter(['bash', '-c', NETWORK, 'bash', ...command])
  const line = stdout.trimEnd().split('\n').at(-1) ?? ''
  return {
    answer: script.answer.parse(JSON.parse(line || JSON.stringify(stderr))),
    bytes: Buffer.byteLength(stdout),
  }
}

const certificate = (name: string) => readFileSync(`test/fixtures/checks/${name}.crt`, 'utf8')

test('a healthy node reports its peers, certificates and encryption', () => {
  const { answer } = ask([SELF, agent(1), agent(2)], {
    files: {
      'agent/client-kubelet.crt': certificate('client-kubelet'),
      'agent/serving-kubelet.crt': 'cut off by a full disk',
      'server/tls/client-ca.crt': certificate('client-ca'),
    },
  })
  expect(answer).toMatchObject({ clockMs: null, disk: { freePercent: expect.any(Number) } })
  const since = Date.parse('2026-11-21T11:43:05Z') / 1000
  expect(answer.certificates).toEqual({
    now: expect.any(Number),
    own: {
      count: 1,
      broken: ['serving-kubelet'],
      since,
      next: 'client-kubelet',
      until: Date.parse('2027-11-21T11:43:06Z') / 1000,
    },
    authorities: {
      count: 1,
      broken: [],
      since,
      next: 'client-ca',
      until: Date.parse('2055-11-18T11:43:05Z') / 1000,
    },
  })
  expect(answer).toMatchObject({ agent: 'OK', error: '', reached: 2, failed: [] })
  expect(answer.encryption).toEqual({ mode: 'Wireguard', peers: 2 })
  expect(answer.slowestMs).toBeGreaterThan(0)
  expect(answer.slowestTo).toMatch(/^pr-42-agent-/)
})

test('a node that answers the second time is reached', () => {
  expect(ask([SELF, agent(1, '10.9.4.2'), agent(2)]).answer).toMatchObject({ reached: 2, failed: [] })
})

test('failures are grouped by reason, also in a Cilium cluster that is not called default', () => {
  const nodes = [
    SELF,
    agent(1),
    // UDP 8472 is closed, then TCP 4240 too.
    agent(2, '10.9.1.3', '10.9.6.1'),
    agent(3, '10.9.6.1', '10.9.6.2'),
    // A node that is starting, another program on the port, no health endpoint.
    agent(4, '10.9.1.5', '10.9.5.1'),
    agent(5, '10.9.3.1'),
    agent(6, '10.9.1.7', ''),
    node('pr-42-server-2', '10.9.1.20', '10.9.2.20'),
    node('pr-42-server-3', '10.9.6.2', '10.9.2.30'),
  ].map((one) => ({ ...one, name: `mesh/${one.name}` }))
  const { answer } = ask(nodes, { servers: 3, agents: 7 })
  const failure = (path: string, why: string, ...agents: number[]) => ({
    path,
    why,
    count: agents.length,
    to: agents.map((index) => `pr-42-agent-${index}`),
  })
  expect(answer).toMatchObject({ agent: 'OK', error: '', reached: 2 })
  expect(answer.failed).toEqual([
    { ...failure('host', 'no answer', 3, 0), to: ['pr-42-agent-3', 'pr-42-server-3'] },
    failure('pod', 'no answer', 2, 3),
    failure('pod', 'no route to host', 4),
    failure('host', 'answers HTTP/1.1 503 Service Unavailable', 5),
    failure('pod', 'Cilium reports no address', 6),
    failure('unknown', 'Cilium does not know it', 7),
  ])
  // Those that servers offer, and those on which this node listens too.
  expect(answer.listening).toEqual([2380, 10250])
  expect(answer.blocked).toEqual([
    { ports: [6443, 9345], why: 'connection refused', to: ['pr-42-server-2'] },
    { ports: [6443, 9345, 2380, 10250], why: 'no answer', to: ['pr-42-server-3'] },
    { ports: [10250], why: 'no answer', to: ['pr-42-agent-3'] },
  ])
})

test('an unhealthy agent is reported with its status', () => {
  const ill = ask([SELF], { program: crictl('cilium: daemon unreachable') })
  expect(ill.answer.agent).toBe('cilium: daemon unreachable')
})

test('without a running agent only the servers are probed', () => {
  const none = ask([], { program: 'true' })
  expect(none.answer).toMatchObject({
    agent: '',
    encryption: { mode: '', peers: 0 },
    isStopped: true,
    error: 'no cilium-agent container is running here',
    reached: 0,
    failed: [],
    // Only the addresses of servers are known, and they are unreachable here.
    blocked: [{ why: 'network is unreachable', to: ['pr-42-server-1'] }],
  })
})

test('the error of crictl is reported, as before the first start', () => {
  const early = ask([], { program: 'echo "failed to connect: no such file" >&2; exit 1' })
  expect(early.answer.error).toMatch(/no such file/)
})

test('of a thousand nodes a hundred are tried, and the answer stays short', () => {
  const thousand = Array.from({ length: 1000 }, (_, at) =>
    agent(at + 1, `10.9.1.${at % 250}`, at % 3 ? `10.9.2.${at % 250}` : '10.9.6.1'),
  )
  const { answer, bytes } = ask([SELF, ...thousand], { agents: 1000 })
  expect(answer).toMatchObject({ reached: 66, failed: [{ path: 'pod', why: 'no answer', count: 34 }] })
  expect(answer.failed[0]?.to.slice(0, 2)).toEqual(['pr-42-agent-1', 'pr-42-agent-4'])
  expect(bytes).toBeLessThan(2_400)
})
