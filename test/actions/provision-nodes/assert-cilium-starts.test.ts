import { expect, test } from '@jest/globals'
import { assertCiliumStarts } from '../../../src/actions/provision-nodes/validate-for-version.ts'
import { describeError } from '../../../src/runtime/errors.ts'
import { createLog } from '../../../src/runtime/log.ts'
import { clusterSpec } from '../../../src/settings/table/spec.ts'
import { readAll } from '../../decisions/read-all.ts'

/** The error or the warning about these values, or undefined. */
function messageOf(ciliumValues: string, others = {}, version = 'v1.36.6+rke2r1') {
  const parsed = clusterSpec(readAll({ 'cilium-values': ciliumValues, ...others }))
  if ('faults' in parsed) throw new Error(JSON.stringify(parsed.faults))
  const lines: string[] = []
  const log = createLog({ write: ({ message }) => lines.push(message), mask: () => {} }, () => 0)
  try {
    assertCiliumStarts({ spec: parsed.spec, log }, version)
  } catch (error) {
    return describeError(error)
  }
  return lines[0]
}

test.each([
  ['v1.37.4+rke2r1', { 'rke2-server-config': 'ingress-controller: none' }, 'don’t install your own'],
  ['v1.37.4+rke2r1', { 'rke2-server-config': 'disable: rke2-gateway-api-crd' }, 'After installing them'],
  ['v1.36.8+rke2r1', {}, 'don’t install your own'],
  ['v1.35.12+rke2r1', {}, 'After installing them'],
])('the advice on the Gateway API’s CRDs fits %s with %j', (version, others, words) => {
  expect(messageOf('gatewayAPI: { enabled: true }', others, version)).toContain(words)
})

test.each([
  ['operator: { prometheus: { serviceMonitor: { enabled: true } } }', /CRDs of the Prometheus operator/],
  ['hubble: { tls: { auto: { method: certmanager, certManagerIssuerRef: { name: ca } } } }', /cert-manager/],
  [
    '{ cluster: { id: 1 }, clustermesh: { mcsapi: { enabled: true, installCRDs: false } } }',
    /clustermesh.mcsapi.enabled needs the CRDs of the Multi-Cluster Services API/,
  ],
  ['k8sClusterNetworkPolicy: { enabled: true }', /the Network Policy API/],
  ['gatewayAPI: { enabled: true, gatewayClass: { create: true } }', /gatewayClass.create .* the Gateway API/],
  [
    'gatewayAPI: { enabled: true }',
    /^cilium-values: gatewayAPI.enabled has no effect at first, because .*restart/,
  ],
])('a new cluster lacks CRDs for %s', (values, words) => {
  expect(messageOf(values)).toMatch(words)
})

const MASTER = 'operator: { nodeSelector: { node-role.kubernetes.io/master: "true" } }'

test('an operator that no node can take is refused', () => {
  expect(messageOf(MASTER)).toMatch(/no node gets the label node-role.kubernetes.io\/master=true.*remove it/)
  expect(messageOf(MASTER, {}, 'v1.33.13+rke2r3')).toBeUndefined()
  const servers = 'operator: { nodeSelector: { node-role.kubernetes.io/control-plane: "true" } }'
  expect(messageOf(servers)).toBeUndefined()
  const pool = 'operator: { nodeSelector: { pool: infra } }'
  expect(messageOf(pool)).toMatch(/no node gets the label pool=infra/)
  expect(messageOf(pool, { 'agent-labels': 'pool=infra' })).toBeUndefined()
  expect(messageOf('operator: { nodeSelector: { topology.kubernetes.io/zone: a } }')).toBeUndefined()
})

test('agents that leave nodes without a network are refused', () => {
  const values = 'nodeSelector: { pool: infra }'
  expect(messageOf(values, { 'agent-labels': 'pool=infra' })).toMatch(/without the label pool=infra/)
  expect(messageOf('nodeSelector: { kubernetes.io/os: linux }')).toBeUndefined()
})
