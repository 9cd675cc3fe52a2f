import { expect, test } from '@jest/globals'
import { pods } from '../../../../src/actions/verify-ha/checks/pods.ts'
import { gatherFacts } from '../../../../src/actions/verify-ha/checks/probes/facts.ts'
import { caveatsOf } from '../../../../src/actions/verify-ha/report/conclusion.ts'
import { logReport } from '../../../../src/actions/verify-ha/report/log-report.ts'
import { reportMarkdown } from '../../../../src/actions/verify-ha/report/markdown.ts'
import { createLog } from '../../../../src/runtime/log.ts'
import { aTrouble, FAILED_CHART } from '../../../decisions/failures/a-trouble.ts'
import { aContext, healthy } from './a-context.ts'
import { verify } from './verify-changed.ts'

const RETRYING = { 'settle-time': '60s' }
const missing = (...troubles) => ({ 'check-components': { troubles } })
const rounds = (scripts, name) => scripts.filter((one) => one === name).length

const setting = (name, touches, line) => ({
  ...{ key: `kubelet-arg ${name}`, names: [name], values: [], touches },
  place: { file: 'cluster.yaml', line },
})
const SETTINGS = {
  userSettings: () => [setting('max-pods', ['kubelet'], 3), setting('cluster-domain', ['dns'], 4)],
}

test('a configured chart that is not installed fails at once, in Helm’s words', async () => {
  const { failure, scripts } = await verify(missing(FAILED_CHART), RETRYING)
  expect(failure).toBe('components: the chart rke2-traefik is not installed: Error: redirectTo is gone')
  expect(rounds(scripts, 'check-components')).toBe(1)
})

test('any other component of RKE2 is a caveat', async () => {
  const { report, scripts } = await verify(missing({ ...FAILED_CHART, isConfigured: false }), RETRYING)
  expect([report.verdict, caveatsOf(report)]).toEqual(['pass', ['missing: rke2-traefik']])
  expect(rounds(scripts, 'check-components')).toBe(1)
})

const OBJECT = aTrouble({ name: 'Issuer own', release: '', state: 'unapplied', why: 'no matches for kind' })
const OWN_CHART = { ...FAILED_CHART, name: 'helm-install-shop', release: 'shop', isConfigured: false }

test.each([
  ['object', OBJECT, 'RKE2 can’t apply Issuer own: no matches for kind'],
  ['chart', OWN_CHART, 'the chart shop is not installed: Error: redirectTo is gone'],
])('the user’s %s that can’t be installed fails, however old the cluster is', async (_, trouble, cause) => {
  const { failure, report } = await verify({ 'check-components': { age: 86_400, troubles: [trouble] } })
  expect(failure).toBe(`components: ${cause}`)
  expect(reportMarkdown(report)).toContain(cause)
})

test.each([
  ['an object whose kind a chart is about to install', OBJECT],
  ['a chart that Helm is still installing', { ...OWN_CHART, state: 'starting', runs: 0 }],
])('%s is waited for', async (_, trouble) => {
  let round = 0
  const troubles = () => ({ troubles: ++round < 30 ? [trouble] : [] })
  const { of } = await verify({ 'check-components': troubles }, { 'settle-time': '1s' })
  expect(of('components').detail).toBe('nothing is missing')
})

test('a chart that waits for a Secret, which manifests can’t hold, is a caveat', async () => {
  const waiting = { ...OWN_CHART, state: 'blocked', why: 'secret "values" not found', seconds: 60 }
  const { report } = await verify(missing(waiting))
  expect([report.verdict, caveatsOf(report)]).toEqual(['pass', ['missing: shop']])
})

test('what is merely starting, or no part of RKE2, is no caveat', async () => {
  const own = aTrouble({ name: 'of-the-user', release: '', state: 'crashing' })
  const { report, of } = await verify(missing(aTrouble(), own))
  expect([of('components').status, caveatsOf(report)]).toEqual(['pass', []])
})

test('a configured component that nobody has waited for is waited for', async () => {
  let round = 0
  const troubles = () => ({ troubles: ++round < 30 ? [aTrouble({ isConfigured: true })] : [] })
  const { of } = await verify({ 'check-components': troubles }, { 'settle-time': '1s' })
  expect([of('components').detail, round]).toEqual(['nothing is missing', 30])
})

const TOO_MANY = { state: 'unschedulable', why: '0/6 nodes are available: 6 Too many pods. preemption: none' }

test('a new cluster without room for an ordinary pod fails at once, with the setting', async () => {
  const { failure, of, scripts } = await verify({ 'check-deployment': TOO_MANY }, RETRYING, SETTINGS)
  expect(failure).toBe(
    'pods: suspect kubelet-arg max-pods: no ordinary pod can run: 0/6 nodes are available: 6 Too many pods.',
  )
  expect(of('pods').remedy).toMatch(/^Suspect in your settings: kubelet-arg max-pods \(cluster.yaml:3\)/)
  expect(rounds(scripts, 'check-deployment')).toBe(1)
})

test.each([
  ['an older cluster is full', { 'check-deployment': TOO_MANY, 'check-components': { age: 86_400 } }],
  ['applications have filled a new one', { 'check-deployment': { ...TOO_MANY, state: 'full' } }],
  ['admission refuses it', { 'check-deployment': { state: 'refused', why: 'needs an owner' } }],
])('the Deployment is not tested if %s', async (_, changes) => {
  const { report, of } = await verify(changes)
  expect([report.verdict, of('pods').detail]).toEqual([
    'pass',
    expect.stringMatching(/^not tested: a Deployment/),
  ])
  expect(caveatsOf(report)).toEqual(['not checked: part of pods'])
})

test('if every node is tainted, the Deployment tolerates that', async () => {
  const context = aContext((script, node) => {
    const answer = healthy(script, node)
    if (script.name === 'check-cluster') return { ...answer, taints: [['gpu']] }
    if (script.name !== 'check-deployment') return answer
    const { tolerations } = JSON.parse(script.settings.OBJECTS).deployment.spec.template.spec
    return tolerations.some(({ key }) => key === 'gpu') ? answer : { ...answer, ...TOO_MANY }
  })
  expect(await pods.run(gatherFacts(context))).toMatchObject({ status: 'pass' })
})

test.each([
  ['uncreated', 'kube-controller-manager'],
  ['unscheduled', 'kube-scheduler'],
])('a pod that stays %s fails, and names %s', async (state, component) => {
  const { of } = await verify({ 'check-deployment': { state, why: 'nothing after 30 s' } })
  expect(of('pods')).toMatchObject({ status: 'fail', remedy: expect.stringContaining(component) })
})

const failed = (path, why, to = 'pr-42-server-2') => ({
  path,
  to,
  address: '10.42.1.53',
  port: 53,
  protocol: 'UDP',
  why,
})
const WRONG = {
  'check-paths agent-1': { failed: [failed('dns-pod', 'kubernetes.default was not found')] },
  'check-api-paths': { failed: [failed('kubelet', 'Debug endpoints are disabled.')] },
}

test('each fault is an annotation of its own, with its own suspect and next step', async () => {
  const { report } = await verify(WRONG, {}, SETTINGS)
  const entries = []
  logReport(report, createLog({ write: (entry) => entries.push(entry), mask() {} }, Date.now))
  expect(entries.filter(({ level }) => level === 'error')).toMatchObject([
    {
      message: expect.stringMatching(/resolve.*\n→ .*cluster-domain.*That pod answers/),
      event: { places: [{ line: 4 }] },
    },
    {
      message: expect.stringMatching(/logs or exec.*\n→ .*no packet is lost/),
      event: { places: [{ line: 3 }] },
    },
  ])
})

test('a wrong answer is retried briefly, and silence for all of settle-time', async () => {
  const silent = { ...WRONG, 'check-api-paths': { failed: [failed('kubelet', 'no answer')] } }
  const [wrong, slow] = [await verify(WRONG, RETRYING), await verify(silent, RETRYING)]
  expect(wrong.report.seconds).toBeLessThan(15)
  expect(slow.report.seconds).toBeGreaterThanOrEqual(60)
})

test('DNS that an earlier step has waited for is not waited for again, and its error has the policy', async () => {
  const why =
    'CiliumClusterwideNetworkPolicy allow-partner drops its connections to the API server on port 6443'
  const dns = aTrouble({
    name: 'rke2-coredns-rke2-coredns',
    release: 'rke2-coredns',
    state: 'denied',
    why,
    seconds: 20,
  })
  const { failure, scripts } = await verify(
    {
      ...missing(dns),
      'check-targets': { dns: { address: '10.43.0.10', endpoints: [] } },
      'check-paths': { failed: [failed('dns', 'refused', '')] },
      'check-cluster': ({ cilium }) => ({
        cilium: { ...cilium, hubble: { ...cilium.hubble, enabled: true, relay: true, answers: false } },
      }),
    },
    RETRYING,
  )
  expect(failure).toMatch(/^connectivity: pods can’t resolve names, because .* allow-partner drops/)
  expect(rounds(scripts, 'check-targets')).toBe(1)
})

test('a node on which RKE2’s pods have long failed to start is not waited for again', async () => {
  const why = 'Failed to create pod sandbox: no plugin cilium-cni'
  const started = ({ addresses }) => ({
    addresses: addresses.with(4, ''),
    missing: [{ state: 'failed', why, nodes: [['pr-42-agent-2']] }],
  })
  const roundsWith = async (node) => {
    const blocked = missing(aTrouble({ state: 'blocked', why, node, seconds: 60 }))
    return rounds(
      (await verify({ ...blocked, 'check-pods-start': started }, RETRYING)).scripts,
      'check-pods-start',
    )
  }
  expect(await roundsWith('pr-42-agent-2')).toBe(1)
  expect(await roundsWith('pr-42-agent-1')).toBeGreaterThan(1)
})

test('DNS that lacks a new Service gets all of settle-time, unless a policy has long cut its neighbours off', async () => {
  const stale = { 'check-paths': { failed: [failed('dns-pod', 'it knows old Services but not a new one')] } }
  const denied = aTrouble({ state: 'denied', why: 'NetworkPolicy closed drops its connections', seconds: 20 })
  const [slow, cut] = [
    await verify(stale, RETRYING),
    await verify({ ...stale, ...missing(denied) }, RETRYING),
  ]
  expect(slow.report.seconds).toBeGreaterThanOrEqual(60)
  expect([cut.failure, rounds(cut.scripts, 'check-targets')]).toEqual([
    expect.stringContaining('closed drops'),
    1,
  ])
})
