import { expect, test } from '@jest/globals'
import { ISOLATION_POLICY } from '../../../../src/actions/verify-ha/checks/probes/policies-script.ts'
import { policyTable } from '../../../src/simulated-rke2/cilium/follow-policies.ts'

const pod = (name: string, podIP: string, labels: object, namespace = 'shop') => ({
  metadata: { name, namespace, labels },
  spec: {},
  status: { podIP },
})
const PODS = [
  pod('a', '10.42.0.3', { env: 'production' }),
  pod('b', '10.42.1.3', { env: 'production' }),
  pod('c', '10.42.0.4', {}),
  pod('d', '10.42.0.5', { env: 'production' }, 'other'),
]
const policy = { ...ISOLATION_POLICY, metadata: { ...ISOLATION_POLICY.metadata, namespace: 'shop' } }

test('selected pods are closed for all but those that the policy names, in its namespace only', () => {
  expect(policyTable([policy], PODS)).toContain(`
  ip daddr 10.42.0.3 ip saddr != { 10.42.0.3, 10.42.1.3 } drop
  ip saddr 10.42.0.3 ip daddr != { 10.42.0.3, 10.42.1.3 } drop
  ip daddr 10.42.1.3 ip saddr != { 10.42.0.3, 10.42.1.3 } drop
  ip saddr 10.42.1.3 ip daddr != { 10.42.0.3, 10.42.1.3 } drop
 }`)
  expect(policyTable([], PODS)).not.toContain('drop')
})

test('a rule that is not supported is an error, never ignored', () => {
  const entities = { ...policy, spec: { ...policy.spec, egress: [{ toEntities: ['world'] }] } }
  expect(() => policyTable([entities], PODS)).toThrow(/toEntities/)
})
