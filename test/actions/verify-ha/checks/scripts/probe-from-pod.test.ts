import { expect, test } from '@jest/globals'
import {
  answerScript,
  fromPodScript,
} from '../../../../../src/actions/verify-ha/checks/connections/path-scripts.ts'
import { PATH_NAMES, sourceOfPath } from '../../../../../src/actions/verify-ha/report/paths.ts'
import { commandLine } from '../../../../../src/platform/nodes/script.ts'
import { answerIn } from '../../../../platform/nodes/scripts/machine.ts'
import { createServingMachine } from '../../../../platform/nodes/scripts/serving-machine.ts'

const endpoint = (address, port, node) => ({ address, port, node, pod: '' })

const PLAN = {
  pods: [1, 2].map((at) => ({ node: `n${at}`, host: `10.9.0.${at}`, address: `10.42.${at}.2`, mtu: 1450 })),
  service: { address: '10.43.7.7', nodePort: 31_000 },
  api: {
    address: '10.43.0.1',
    endpoints: [endpoint('10.9.0.1', 6443, 'n1'), endpoint('10.9.0.2', 6443, 'n2')],
  },
  dns: [endpoint('10.42.9.53', 53, 'n1')],
  balancer: { name: 'balancer.example', addresses: [] },
  outsideName: 'balancer.example',
}

const drop = (...matches) => matches.map((match) => `nft add rule ip test faults '${match} drop'`).join('\n')

/** Probes from the first of two pods. Paths are independent, so one run has several faults, which each take seconds. */
function probe(sabotage, plan = {}) {
  const machine = createServingMachine([], {})
  const script = fromPodScript('a', { ...PLAN, ...plan })
  const [first, second] = [answerScript('a', ['10.42.1.2']), answerScript('b', ['10.42.2.2'])].map(
    commandLine,
  )
  const { stdout, stderr } = machine.enter([
    ...['unshare', '--pid', '--fork', '--mount-proc', 'python3', '-IS'],
    machine.copy('test/actions/verify-ha/checks/scripts/fake-cluster-network.py'),
    // Run Command may deliver a script twice.
    ...[first, first, second, sabotage, commandLine(script)],
  ])
  expect(stdout + stderr).toContain('{"mtu":1450,"hasContainer":true')
  const answer = script.answer.parse(answerIn(stdout) ?? stdout + stderr)
  return {
    ...answer,
    lines: answer.failed.map(({ path, address, protocol }) => `${path} ${address} ${protocol}`),
  }
}

test('a healthy pod tries every path, and a lost packet is no fault', () => {
  const { tried, failed } = probe(drop('udp dport 61080 numgen inc mod 5 == 0'))
  expect(failed).toEqual([])
  expect(new Set(tried)).toEqual(new Set(PATH_NAMES.filter((path) => sourceOfPath(path) !== 'API server')))
})

test('large packets, single endpoints and the way out fail by themselves', () => {
  const { lines, failed } = probe(
    drop(
      'meta length > 1300 th dport 61080',
      'tcp dport 31000',
      'ip saddr 10.42.1.2 ip daddr { 10.9.0.2, 10.8.0.9 }',
    ),
    { dns: [53, 54, 55].map((host) => endpoint(`10.42.9.${host}`, 53, 'n1')) },
  )
  expect(lines).toEqual([
    'api 10.9.0.2 TCP',
    'dns-pod 10.42.9.55 TCP',
    'dns-pod 10.42.9.55 UDP',
    'full-size 10.42.2.2 TCP',
    'full-size 10.42.2.2 UDP',
    'node 10.9.0.2 TCP',
    'node-port 10.9.0.1 TCP',
    'node-port 10.9.0.2 TCP',
    'outside 10.8.0.9 TCP',
    'outside-name 10.42.9.54 UDP',
  ])
  expect(failed[0]).toMatchObject({ to: 'n2', worksFromNode: true, isOpen: false })
  expect(failed[4]).toMatchObject({ bytes: 1450, passingBytes: 1280 })
  expect(failed[9].why).toBe('SERVFAIL for balancer.example')
})

test('one protocol, the pod’s own name server and its token fail, but an air gap does not', () => {
  const { lines, failed, tried } = probe(`${drop('udp dport 61080', 'ip daddr 10.8.0.0/24')}
    sed -i s/10.43.0.10/169.254.20.10/ "$FAKE/a/etc/resolv.conf"; echo other >"$FAKE/a/account/token"`)
  expect(lines).toEqual([
    'api 10.9.0.1 TCP',
    'api 10.9.0.2 TCP',
    'api-service 10.43.0.1 TCP',
    'dns 169.254.20.10 TCP',
    'dns 169.254.20.10 UDP',
    'pod 10.42.2.2 UDP',
    'service 10.43.7.7 UDP',
  ])
  expect(failed[0]).toMatchObject({ why: expect.stringContaining('rejects the token'), isOpen: true })
  expect(failed.at(-1).isTotal).toBe(true)
  expect(tried).not.toContain('outside')
})

test('one bad backend of the API’s Service fails, although each API server answers', () => {
  const rule = 'ip daddr 10.43.0.1 tcp dport 443 numgen inc mod 3 == 2 dnat to 10.9.0.1:9'
  expect(probe(`nft insert rule ip test services '${rule}'`).failed).toMatchObject([
    { path: 'api-service', isTotal: false },
  ])
})
