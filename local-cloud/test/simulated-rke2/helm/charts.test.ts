import { expect, test } from '@jest/globals'
import { toNodeConfig } from '../../../src/simulated-rke2/config/node-config.ts'
import { bundledCharts, disabledManifests } from '../../../src/simulated-rke2/helm/charts.ts'

const chartsOf = (release: string, settings: Record<string, string[]> = {}) => {
  const values = new Map(Object.entries({ cni: ['cilium'], 'node-ip': ['10.0.0.1'], ...settings }))
  const config = toNodeConfig('server', values)
  const charts = bundledCharts(config, release)
  // What it installs, it doesn't delete again.
  const disabled = disabledManifests(config, release)
  expect(charts.filter((name) => disabled.has(name))).toEqual([])
  return charts
}

const CORE = ['rke2-coredns', 'rke2-metrics-server']

test.each([
  ['v1.35.10+rke2r1', {}, ['rke2-cilium', 'rke2-ingress-nginx', ...CORE]],
  ['v1.36.6+rke2r1', {}, ['rke2-cilium', 'rke2-traefik', ...CORE]],
  ['v1.36.6+rke2r1', { 'ingress-controller': ['none'] }, ['rke2-cilium', ...CORE]],
  ['v1.36.6+rke2r1', { disable: ['rke2-traefik,rke2-metrics-server'] }, ['rke2-cilium', 'rke2-coredns']],
  [
    'v1.37.2+rke2r1',
    { 'ingress-controller': ['traefik', 'ingress-nginx'], cni: ['multus', 'cilium'] },
    ['rke2-cilium', 'rke2-multus', 'rke2-ingress-nginx', 'rke2-traefik', ...CORE],
  ],
])('RKE2 %s with %j installs its own charts', (release, settings, charts) => {
  expect(chartsOf(release, settings)).toEqual(charts)
})
