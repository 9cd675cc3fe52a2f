import { expect, test } from '@jest/globals'
import { chartValues } from '../../../src/decisions/node-config/chart-values.ts'

test.each([
  [{}, 'v1.35.4+rke2r1', ['rke2-coredns', 'rke2-metrics-server', 'rke2-ingress-nginx']],
  [{ disable: ['rke2-coredns', 'rke2-metrics-server'] }, 'v1.36.6+rke2r1', ['rke2-traefik']],
  [{ disable: 'rke2-metrics-server', 'ingress-controller': 'none' }, 'v1.36.6+rke2r1', ['rke2-coredns']],
])('only charts that RKE2 installs get values: %j, %s', (settings, version, charts) => {
  expect(Object.keys(chartValues(settings, version))).toEqual(['rke2-cilium', ...charts])
})

test('only sandboxes do without Cilium’s protection from systemd-sysctl', () => {
  const ciliumWith = (inSandboxes: boolean) =>
    chartValues({}, 'v1.36.6+rke2r1', { inSandboxes })['rke2-cilium']
  expect(ciliumWith(true)).toMatchObject({ sysctlfix: { enabled: false } })
  expect(ciliumWith(false)).not.toHaveProperty('sysctlfix')
})

test('only in sandboxes does Traefik request CPU', () => {
  const traefikWith = (inSandboxes: boolean) =>
    chartValues({}, 'v1.36.6+rke2r1', { inSandboxes })['rke2-traefik']
  expect(traefikWith(true)).toHaveProperty('resources.requests.cpu')
  expect(traefikWith(false)).not.toHaveProperty('resources')
})
