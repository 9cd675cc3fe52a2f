import { expect, test } from '@jest/globals'
import { bootstrapFirstServer } from '../../src/actions/bootstrap-first-server/bootstrap-first-server.ts'
import { installCilium } from '../../src/actions/install-cilium/install-cilium.ts'
import { provisionNodes } from '../../src/actions/provision-nodes/provision-nodes.ts'
import { runPhases } from '../../src/context/phase.ts'
import { awaitSystemPods } from '../../src/operations/await-system.ts'
import { aTrouble, withTroubles } from '../decisions/failures/a-trouble.ts'
import { fakeCluster } from '../simulator/fake-cluster.ts'

/** A container that has crashed once more at each look. */
function crashing(name: string, reason: string) {
  let runs = 0
  return () => [{ name, id: name, runs: ++runs, reason }]
}

test('an API server that can never start ends the wait at its third crash', async () => {
  const { context, amend, ran } = await fakeCluster({ servers: 1, agents: 0 })
  await runPhases([provisionNodes], context)
  const crashes = crashing('kube-apiserver', 'Error: unrecognized feature gate: Typo')
  amend(
    'await-server',
    ({ settings }) => settings['WITHIN'] !== '0' && { voter: false, readyz: false, crashes: crashes() },
  )
  await expect(runPhases([bootstrapFirstServer], context)).rejects.toFailWith(
    'component-crashes',
    'kube-apiserver has crashed 3 times',
    'Typo',
    'rke2-config',
  )
  expect(ran(/^await-server/).length).toBeLessThan(8)
})

test('a controller manager that keeps crashing ends the wait for Cilium', async () => {
  const { context, amend } = await fakeCluster({ servers: 1, agents: 0 })
  await runPhases([provisionNodes, bootstrapFirstServer], context)
  const crashes = crashing('kube-controller-manager', 'Error: invalid value')
  amend('cilium-rollout', () => ({ done: false, crashes: crashes() }))
  await expect(runPhases([installCilium], context)).rejects.toFailWith(
    'component-crashes',
    'kube-controller-manager-arg',
  )
})

async function withCrashingIngress(settings: object) {
  const cluster = await fakeCluster({ servers: 1, agents: 0, ...settings })
  await runPhases([provisionNodes, bootstrapFirstServer], cluster.context)
  const why = 'exec /traefik: no such file or directory'
  const next = crashing('rke2-traefik', why)
  cluster.amend('await-system', () => {
    const crashes = next()
    const trouble = aTrouble({ name: 'rke2-traefik', state: 'crashing', why, runs: crashes[0]?.runs })
    return { missing: ['rke2-traefik'], crashes, components: withTroubles(trouble) }
  })
  return cluster
}

test('a crashing ingress controller fails the step if port 80 is exposed', async () => {
  const { context } = await withCrashingIngress({ expose: [80], 'expose-cidrs': ['192.0.2.0/24'] })
  await expect(awaitSystemPods(context, 'dns')).rejects.toFailWith(
    'component-crashes',
    'rke2-traefik',
    'exec /traefik',
  )
})

test('otherwise it is a warning, and the step goes on', async () => {
  const { context, lines, ran } = await withCrashingIngress({})
  expect(await awaitSystemPods(context, 'all')).toEqual(['rke2-traefik'])
  expect(lines.join('\n')).toMatch(
    /waiting won’t help.*rke2-traefik has no ready pod and keeps crashing: exec/s,
  )
  expect(ran(/^await-system/)).toHaveLength(3)
})

test('the wait for a configured component is not called a wait for DNS alone', async () => {
  const { context, lines } = await withCrashingIngress({ 'rke2-config': { 'ingress-controller': 'traefik' } })
  await awaitSystemPods(context, 'dns').catch(() => undefined)
  expect(lines.join('\n')).toContain('the cluster’s DNS or a configured component: rke2-traefik')
})

async function withoutSandbox(seconds: number, { cause = 'range is full', probes = 3 } = {}) {
  const cluster = await fakeCluster({ servers: 1, agents: 0 })
  await runPhases([provisionNodes, bootstrapFirstServer], cluster.context)
  const why = `Failed to create pod sandbox: failed to setup network for sandbox: ${cause}`
  const trouble = aTrouble({ state: 'blocked', why, node: 'pr-42-server-1', seconds })
  cluster.amend('await-system', () => ({
    missing: cluster.ran(/^await-system/).length < probes ? [trouble.name] : [],
    components: withTroubles(trouble),
  }))
  return awaitSystemPods(cluster.context, 'all')
}

test('a pod of kube-system that keeps failing to get a network fails the step', async () => {
  await expect(withoutSandbox(30)).rejects.toFailWith(
    'pod-network-missing',
    'pr-42-server-1',
    'range is full',
  )
})

test('one that gets it a little later does not', async () => {
  expect(await withoutSandbox(12)).toEqual([])
})

const CILIUM_TIMEOUT = 'unable to create endpoint: Cilium API client timeout exceeded'

test('nor does one that has timed out for minutes before the wait, while Cilium was compiling', async () => {
  expect(await withoutSandbox(200, { cause: CILIUM_TIMEOUT })).toEqual([])
})

test('a pod that goes on timing out fails the step', async () => {
  await expect(withoutSandbox(200, { cause: CILIUM_TIMEOUT, probes: Infinity })).rejects.toFailWith(
    'pod-network-missing',
    CILIUM_TIMEOUT,
  )
})

async function withFailingRelease(reason: string) {
  const cluster = await fakeCluster({ servers: 1, agents: 0 })
  await runPhases([provisionNodes, bootstrapFirstServer], cluster.context)
  const crashes = crashing('helm-install-rke2-coredns', reason)
  cluster.amend('await-system', () => ({
    missing: ['helm-install-rke2-coredns'],
    crashes: crashes().map((crash) => ({ ...crash, release: 'rke2-coredns' })),
    components: withTroubles(
      aTrouble({
        name: 'helm-install-rke2-coredns',
        release: 'rke2-coredns',
        state: 'crashing',
        why: reason,
      }),
    ),
  }))
  return cluster
}

test('a release of CoreDNS that keeps failing fails the step', async () => {
  const { context } = await withFailingRelease('Error: Service is invalid')
  await expect(awaitSystemPods(context, 'dns')).rejects.toFailWith(
    'component-crashes',
    'Helm release rke2-coredns',
    'Service is invalid',
  )
})

test('if its reason may pass, the warning at the deadline has it', async () => {
  const { context, lines } = await withFailingRelease('Error: failed calling webhook')
  expect(await awaitSystemPods(context, 'dns')).toEqual(['helm-install-rke2-coredns'])
  expect(lines.join('\n')).toMatch(
    /after 180 s.*\n.*rke2-coredns is not installed: Error: failed calling webhook/,
  )
})

test.each([
  ['Error: dial tcp 127.0.0.1:8080: connection refused', 'component-missing'],
  [
    'failed calling webhook: Post https://a.b.svc/validate?timeout=5s: service not found',
    'component-missing',
  ],
  ['Error: context deadline exceeded', 'node-failed'],
])('Cilium’s chart keeps failing with "%s": only a slow host gets the whole timeout', async (why, code) => {
  const { context, amend } = await fakeCluster({ servers: 1, agents: 0, timeout: 300 })
  await runPhases([provisionNodes, bootstrapFirstServer], context)
  const job = {
    name: 'helm-install-rke2-cilium',
    release: 'rke2-cilium',
    state: 'crashing',
    why,
    seconds: 300,
  }
  amend('cilium-rollout', () => ({ done: false, available: 0 }))
  amend('check-components', () => withTroubles(aTrouble(job)))
  await expect(runPhases([installCilium], context)).rejects.toFailWith(code)
})

async function withAgent(trouble) {
  const { context, amend, lines } = await fakeCluster({ servers: 1, agents: 0, timeout: 300 })
  await runPhases([provisionNodes, bootstrapFirstServer], context)
  amend('cilium-rollout', () => ({ done: false, available: 0 }))
  amend('check-components', () =>
    withTroubles(aTrouble({ name: 'cilium', release: 'rke2-cilium', seconds: 300, age: 300, ...trouble })),
  )
  return { rollout: runPhases([installCilium], context), lines }
}

test('an agent that hangs has its last words in the progress', async () => {
  const { rollout, lines } = await withAgent({ state: 'unready', why: 'required IPv4 PodCIDR not available' })
  await expect(rollout).rejects.toFailWith('node-failed')
  expect(lines.filter((line) => line.includes('cilium has no ready pod: required IPv4'))).toHaveLength(1)
})

test('an agent that crashes concerns the controller manager too, which gives it its addresses', async () => {
  const { rollout } = await withAgent({ state: 'crashing', why: 'panic: failed to finish on time' })
  await expect(rollout).rejects.toMatchObject({
    code: 'component-missing',
    concerns: expect.arrayContaining(['kube-controller-manager']),
  })
})
