import { expect, test } from '@jest/globals'
import { agentConfig, configText, serverConfig } from '../../../src/decisions/node-config/rke2-config.ts'

const settings = {
  clusterCidr: '10.42.0.0/16',
  serviceCidr: '10.43.0.0/16',
  tlsSan: ['api.example.com'],
  serverTaints: ['CriticalAddonsOnly=true:NoExecute'],
  serverLabels: [],
  rke2Config: {},
  rke2ServerConfig: {},
  manifests: {},
  network: 'lan',
  rke2Version: 'v1.36.6+rke2r1',
}
const none = { rke2Config: {}, rke2AgentConfig: {} }

test('servers', () => {
  expect(configText(serverConfig(settings, 'lb.example'))).toBe(`tls-san:
  - lb.example
  - api.example.com
cni: cilium
disable-kube-proxy: true
cluster-cidr: 10.42.0.0/16
service-cidr: 10.43.0.0/16
node-taint:
  - CriticalAddonsOnly=true:NoExecute
`)
})

test('agents have no server keys', () => {
  expect(configText(agentConfig({ labels: ['team=a'], taints: [] }, none))).toBe('node-label:\n  - team=a\n')
})

test('an agent without labels and taints has an empty configuration', () => {
  expect(configText(agentConfig({ labels: [], taints: [] }, none))).toBe('')
})

test('texts that YAML 1.1 reads as something else are in quotes', () => {
  const rke2ServerConfig = { 'write-kubeconfig-mode': '0644', 'etcd-snapshot-name': 'on' }
  expect(configText(serverConfig({ ...settings, rke2ServerConfig }))).toContain(
    'write-kubeconfig-mode: "0644"\netcd-snapshot-name: "on"\n',
  )
})

test('RKE2 v1.37 does not report the cluster, unless the user wants that', () => {
  const RESPONDER = 'rke2-security-responder'
  const disabledBy = (changes = {}) =>
    serverConfig({ ...settings, rke2Version: 'v1.37.2+rke2r1', ...changes }).disable
  expect(disabledBy()).toEqual([RESPONDER])
  expect(disabledBy({ rke2Config: { disable: ['rke2-metrics-server'] } })).toEqual([
    'rke2-metrics-server',
    RESPONDER,
  ])
  expect(disabledBy({ rke2Config: { disable: [] } })).toEqual([])
  const manifests = {
    'mine.yaml': `kind: HelmChartConfig\napiVersion: helm.cattle.io/v1\nmetadata: { name: ${RESPONDER} }`,
  }
  expect(disabledBy({ manifests })).toBeUndefined()
  expect(disabledBy({ rke2Version: 'v1.36.6+rke2r1' })).toBeUndefined()
})
