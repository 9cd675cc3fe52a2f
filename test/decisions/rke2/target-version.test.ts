import { expect, test } from '@jest/globals'
import { removedArguments } from '../../../src/decisions/rke2/removed-arguments.ts'
import type { ClusterNode } from '../../../src/decisions/state/nodes.ts'
import { upgradePlan } from '../../../src/features/upgrade/upgrade-plan.ts'
import { validateCombinations } from '../../../src/settings/validate/setting-combinations.ts'

const exact = (version: string) => (version.includes('+') ? version : `${version}+rke2r1`)

function plan(from: string[], to: string) {
  const node = { name: 'a-server-1', role: 'server' } as ClusterNode
  const nodes = from.map((version) => ({ node, version: exact(version), leads: false, restart: false }))
  return upgradePlan(nodes, exact(to))
}

test.each([
  ['v1.35.0', 'v1.36.6', 'from 1.18 to 1.20', 'v1.35.8+rke2r1'],
  ['v1.34.3', 'v1.34.13', 'from 1.18 to 1.20', 'v1.34.11+rke2r1'],
  ['v1.33.3', 'v1.33.10', 'from 1.17 to 1.19', 'v1.33.7+rke2r3'],
  ['v1.33.3', 'v1.33.13', 'etcd 3.6', 'v1.33.7+rke2r3'],
  ['v1.34.3', 'v1.36.6', 'skip a minor version', 'v1.34.11+rke2r1'],
])('%s goes to %s through a release with the next Cilium', (from, to, error, via) => {
  expect(plan([from], to)).toEqual({
    error: expect.stringContaining(error),
    hint: expect.stringContaining(via),
  })
  expect(plan([from], via)).toHaveProperty('steps')
})

test('Cilium does not go back', () => {
  expect(plan(['v1.35.10'], 'v1.36.3')).toEqual({
    error: expect.stringContaining('downgraded from 1.20 to 1.19'),
    hint: expect.stringContaining('v1.36'),
  })
})

test.each([
  [['v1.35.0'], 'v1.35.1'],
  [['v1.35.4'], 'v1.36.6'],
  // Which Cilium these have is not known.
  [['v1.33.40'], 'v1.34.5'],
  [['v1.37.2'], 'v1.38.0'],
  // The first server has applied the new chart already.
  [['v1.35.0', 'v1.36.6'], 'v1.36.6'],
])('%s may go to %s', (from, to) => {
  expect(plan(from, to)).toHaveProperty('steps')
})

test.each([
  ['kubelet-arg', '--pod_infra_container_image=p', 35, 'use pause-image'],
  ['kubelet-arg+', 'containerd=/run/c.sock', 37, 'removed in v1.37'],
  ['kubelet-arg', 'cloud-config=/etc/c', 34, 'removed in v1.34'],
  ['kubelet-arg', 'feature-gates=Other=true, SidecarContainers=true', 37, 'feature gate SidecarContainers'],
  ['kube-scheduler-arg', 'feature-gates+=kube:MemoryManager=true', 36, 'feature gate MemoryManager'],
  ['kube-apiserver-arg', 'feature-gates=ImageVolume=false', 36, 'always true from v1.36'],
])('%s: %s is refused from v1.%d, and not before', (key, argument, minor, fault) => {
  const faults = (version: string) => removedArguments({ [key]: [argument] }, version)
  expect(faults(`v1.${minor}.0+rke2r1`)).toEqual([expect.stringContaining(fault)])
  expect([faults(`v1.${minor - 1}.9+rke2r1`), faults('stable')]).toEqual([[], []])
})

test.each([
  [
    'kubelet-arg',
    ['housekeeping-interval=5s', 'a-later-flag=1', 'feature-gates=Unheard=true,ImageVolume=true'],
  ],
  ['kube-controller-manager-arg', ['cloud-config=/etc/c']],
  ['kube-apiserver-arg', ['emulated-version=1.35', 'feature-gates=ImageVolume=false']],
  ['etcd-arg', ['feature-gates=SidecarContainers=true']],
])('%s: %j is not refused on a guess', (key, values) => {
  expect(removedArguments({ [key]: values }, 'v1.37.2+rke2r1')).toEqual([])
})

test.each([
  [{ k8sServiceHost: 'localhost', k8sServicePort: '7445' }, 1],
  [{ k8sServiceHost: '127.0.0.1', k8sServicePort: 6444 }, 1],
  [{ k8sServicePort: 7445 }, 1],
  [{ k8sServiceHost: '127.0.0.1', k8sServicePort: 6443 }, 0],
  [{ k8sServiceHost: 'api.example.com', k8sServicePort: 443 }, 0],
])('Cilium values %j have %d faults', (values, count) => {
  const fault = { input: 'cilium-values', message: expect.stringContaining('"k8sServicePort"') }
  expect(validateCombinations({ 'cilium-values': values })).toEqual(Array(count).fill(fault))
})

test.each(['rke2-config', 'rke2-server-config'])('a fault in %s is reported under that name', (input) => {
  const faults = validateCombinations({
    image: 'ubuntu-24.04',
    'rke2-version': 'v1.37',
    'cloud-provider': 'aws',
    [input]: {
      'etcd-s3-bucket': 'acme',
      'etcd-s3-endpoint': 'minio.example.com',
      'system-default-registry': '123456789012.dkr.ecr.eu-west-1.amazonaws.com',
      'cluster-dns': ['192.0.2.10'],
      'enable-servicelb': true,
      'ingress-controller': ['ingress-nginx'],
    },
  })
  expect(faults.map((fault) => fault.input)).toEqual(Array(5).fill(input))
})
