import { expect, test } from '@jest/globals'
import { failurePolicy } from '../../../../src/decisions/rke2/failure-policy.ts'
import { RELEASES } from '../../../src/host/releases/known-releases.ts'
import {
  effectivePolicy,
  helmAction,
  kubeVersionFault,
  policiesOf,
  stampedContent,
} from '../../../src/simulated-rke2/helm/job-rules.ts'

test('a HelmChartConfig without a policy brings the default back', () => {
  const chart = { failurePolicy: 'retry' }
  expect(effectivePolicy(chart, undefined)).toBe('retry')
  expect(effectivePolicy(chart, {})).toBe('reinstall')
  expect(effectivePolicy(chart, { failurePolicy: 'abort' })).toBe('abort')
  expect(effectivePolicy({}, undefined)).toBe('reinstall')
})

test.each([
  [undefined, 'abort', 'install'],
  ['deployed', 'reinstall', 'upgrade'],
  ['pending-upgrade', 'abort', 'upgrade'],
  ['pending-install', 'abort', 'abort'],
  ['pending-install', 'reinstall', 'reinstall'],
  ['failed', 'reinstall', 'reinstall'],
  ['failed', 'abort', 'abort'],
  ['failed', 'retry', 'upgrade'],
])('after %s, the policy %s means %s', (status, policy, action) => {
  expect(helmAction(status, policy)).toBe(action)
})

test('a chart is refused by an API server of an earlier patch, and by no later one', () => {
  const content = stampedContent('v1.35.10+rke2r2')
  expect(kubeVersionFault(content, 'v1.35.4+rke2r1')).toBe(
    'chart requires kubeVersion: >= v1.35.10 which is incompatible with Kubernetes v1.35.4+rke2r1',
  )
  expect(kubeVersionFault(content, 'v1.35.10+rke2r1')).toBeUndefined()
  expect(kubeVersionFault(content, 'v1.36.6+rke2r1')).toBeUndefined()
  expect(kubeVersionFault('', 'v1.35.4+rke2r1')).toBeUndefined()
})

test.each(RELEASES)('the CRDs of %s accept the policy that rke2-action writes', (release) => {
  expect(policiesOf(release)).toContain(failurePolicy([release]))
})
