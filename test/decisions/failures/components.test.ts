import { expect, test } from '@jest/globals'
import {
  concernsOf,
  configuredBy,
  findLasting,
  isRequired,
  remedyOf,
} from '../../../src/decisions/failures/components.ts'
import { aTrouble, FAILED_CHART, withTroubles } from './a-trouble.ts'

const lasts = (one, ...others) => findLasting(withTroubles(one, ...others)).includes(one)

test.each([
  ['unscheduled', '0/1 nodes are available: 1 Too many pods.', 15],
  ['unpulled', 'traefik:typo: not found', 15],
  ['unpulled', 'traefik: 503 Service Unavailable', 120],
  ['blocked', 'configmap "typo" not found', 30],
  ['blocked', 'Failed to create pod sandbox: context deadline exceeded', 120],
  ['crashing', 'Error: leader election lost', 180],
  ['crashing', 'bind: address already in use', 60],
  ['unready', 'Readiness probe failed', 120],
  ['denied', 'NetworkPolicy kube-system/closed drops its connections', 15],
])('a pod that is %s (%s) is waited for %i s', (state, why, seconds) => {
  const after = (time) => aTrouble({ state, why, runs: 5, seconds: time })
  expect([lasts(after(seconds - 1)), lasts(after(seconds))]).toEqual([false, true])
})

test('a slow host: nothing lasts while something else is still starting, and starting never does', () => {
  const starting = aTrouble({ name: 'helm-install-rke2-traefik-crd', age: 170, seconds: 170 })
  const lacksCrds = aTrouble({ state: 'crashing', why: 'Error: CRDs are missing', runs: 6, seconds: 170 })
  expect(findLasting(withTroubles(lacksCrds, starting))).toEqual([])
  expect(lasts(aTrouble({ age: 900, seconds: 900 }))).toBe(false)
})

test('Helm’s third refusal of a value needs no more waiting', () => {
  expect([lasts({ ...FAILED_CHART, runs: 2 }), lasts(FAILED_CHART, aTrouble())]).toEqual([false, true])
})

const TAINTS =
  '0/4 nodes are available: 1 node(s) were unschedulable, 3 node(s) had untolerated taint(s). preemption: 0/4'
const SELECTOR =
  "0/6 nodes are available: 3 node(s) didn't match Pod's node affinity/selector, 3 node(s) had untolerated taint(s)."

test.each([
  ['a configured chart', {}, true],
  ['one that nobody has configured', { isConfigured: false }, false],
  ['one with some ready replicas', { isDown: false }, false],
  ['one that lacks a Secret', { state: 'blocked', why: 'secret "tls" not found' }, false],
  ['one that lacks a ConfigMap', { state: 'blocked', why: 'configmap "tls" not found' }, true],
  ['one that only taints keep away', { state: 'unscheduled', why: TAINTS }, false],
  ['one that selects no node', { state: 'unscheduled', why: SELECTOR }, true],
])('%s fails a new cluster: %j, %s', (_, more, expected) => {
  const one = { ...FAILED_CHART, ...more }
  expect(isRequired(one, withTroubles(one))).toBe(expected)
  expect(isRequired(one, { ...withTroubles(one), age: 86_400 })).toBe(false)
})

test('settings ask for a named ingress controller, and for the parts of Cilium that they touch', () => {
  const of = (rke2Config, rke2ServerConfig = {}, ciliumValues = {}) =>
    configuredBy({ rke2Config, rke2ServerConfig, ciliumValues })
  expect(of({})).toEqual([])
  expect(of({ 'ingress-controller': ['traefik'] }, { 'ingress-controller': ['none'] })).toEqual([])
  expect(of({ 'ingress-controller': ['traefik'] }, {}, { hubble: { relay: { replicas: 2 } } })).toEqual([
    'rke2-traefik',
    'hubble-relay',
  ])
})

test.each(['unready', 'denied'])('a pod that is %s concerns the pod network too', (state) => {
  expect(concernsOf(aTrouble({ state }))).toEqual(expect.arrayContaining(['policies', 'rke2-cilium']))
})

test.each([FAILED_CHART, aTrouble()])('$name, whose pod can’t be created, has events but no log', (one) => {
  const blocked = { ...one, state: 'blocked', why: 'Error creating: failed calling webhook' }
  expect(remedyOf(blocked)).toMatch(/^For its events, run kubectl -n kube-system events --types=Warning/)
})

test('if its pods work on other nodes, only a chart’s own values are suspects for one that isn’t ready', () => {
  expect(concernsOf(aTrouble({ state: 'unready', isDown: false }))).toEqual(['rke2-traefik'])
  // Room for one more pod does depend on the kubelet's settings.
  expect(concernsOf(aTrouble({ state: 'unscheduled', isDown: false }))).toContain('kubelet')
})
