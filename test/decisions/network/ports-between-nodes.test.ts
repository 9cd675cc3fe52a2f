import { expect, test } from '@jest/globals'
import { portsBetweenNodes, rulesBetweenNodes } from '../../../src/decisions/network/ports-between-nodes.ts'
import { closedPorts } from '../../../src/decisions/node-config/closed-ports.ts'
import { clusterSpec } from '../../../src/settings/table/spec.ts'

test('ports, ranges and protocols', () => {
  const ports = portsBetweenNodes.parse('9100, 7946/udp\n8000-8010')
  expect(rulesBetweenNodes(ports).map(({ protocol, ports: range }) => [protocol, ...range])).toEqual([
    ['tcp', 9100, 9100],
    ['udp', 7946, 7946],
    ['tcp', 8000, 8010],
  ])
  for (const wrong of ['0', '70000', '9-8', '80/icmp', 'http'])
    expect(portsBetweenNodes.safeParse(wrong).error?.issues[0]?.message).toContain(`"${wrong}" is not a port`)
})

const manifest = (text: string) => ({ manifests: { 'one.yaml': text } })
const EXPORTER =
  'kind: HelmChart\napiVersion: helm.cattle.io/v1\nmetadata: { name: monitoring }\nspec: { chart: prometheus-community/kube-prometheus-stack }'
const DAEMON = `kind: DaemonSet
apiVersion: apps/v1
metadata: { name: agent }
spec: { template: { spec: { hostNetwork: true, containers: [{ name: a, ports: [{ containerPort: 8125, protocol: UDP }, { containerPort: 8126 }] }] } } }`

test.each([
  [{}, []],
  [{ 'rke2-server-config': { 'etcd-expose-metrics': true } }, [2381]],
  [{ 'rke2-server-config': { 'etcd-expose-metrics': true }, 'ports-between-nodes': ['2381'] }, []],
  [{ 'rke2-config': { 'kube-scheduler-arg': ['bind-address=0.0.0.0'] } }, [10_259]],
  [manifest(EXPORTER), [9100]],
  [{ ...manifest(EXPORTER), 'ports-between-nodes': ['9000-9200'] }, []],
  [manifest(DAEMON), [8126]],
])('settings that need a closed port are named: %j', (settings, ports) => {
  const given = clusterSpec({ 'cluster-name': 'x', ...settings })
  if (!('spec' in given)) throw new Error(JSON.stringify(given.faults))
  expect(closedPorts(given.spec)).toEqual(
    ports.map((port) =>
      expect.stringMatching(`port ${port} of the nodes.*: add ${port} to ports-between-nodes`),
    ),
  )
})
