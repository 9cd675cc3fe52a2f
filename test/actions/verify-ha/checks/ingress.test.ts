import { expect, test } from '@jest/globals'
import { evaluateIngress, ingress } from '../../../../src/actions/verify-ha/checks/ingress.ts'
import { gatherFacts } from '../../../../src/actions/verify-ha/checks/probes/facts.ts'
import { aCluster } from './a-cluster.ts'
import { aContext, healthy } from './a-context.ts'
import { cases } from './verdict-cases.ts'

/** The check, on a cluster with an exposed port that does not answer. */
const checkSilent = (port: number, { hasController = true, served = [], state = 'unhealthy' } = {}) => {
  const changes = { 'check-cluster': { ingress: hasController }, 'check-served-ports': { served } }
  const reply = (script, node) => ({ ...healthy(script, node), ...changes[script.name] })
  const exposed = [{ instanceId: 'i-1', port, state, reason: '', description: '' }]
  return ingress.run(gatherFacts(aContext(reply, { balancer: async () => ({ exposed }) })))
}

test('a silent ingress controller fails, after the time that it and its targets may need', async () => {
  expect(await checkSilent(80)).toMatchObject({ status: 'fail', code: 'ingress-down', settlesWithin: 180 })
  expect(await checkSilent(80, { state: 'initial' })).toMatchObject({ settlesWithin: 300 })
})

test('without a controller, port 80 only warns, and is not waited for', async () => {
  const verdict = await checkSilent(80, { hasController: false })
  expect(verdict).toMatchObject({ status: 'warn', code: 'no-controller' })
  expect(verdict).not.toHaveProperty('temporary')
})

test('a silent NodePort fails only if its Service has a ready pod', async () => {
  expect(await checkSilent(30_080, { served: [{ port: 30_080, service: 'shop/web' }] })).toMatchObject({
    status: 'fail',
    detail: expect.stringMatching(/30080.*shop\/web/),
  })
  expect(await checkSilent(30_080)).toMatchObject({
    status: 'skip',
    untested: ['30080: no ready Service yet'],
  })
})

const { servers } = aCluster(3, 3)
const exposedTo = (port: number, ...states: string[]) =>
  states.map((state, at) => ({
    instanceId: servers[at]?.instanceId ?? '',
    port,
    state,
    reason: '',
    description: '',
  }))
test('a node that has yet to pass the health checks is waited for', () => {
  expect(evaluateIngress(exposedTo(80, 'healthy', 'unhealthy'), servers)).toMatchObject({ temporary: true })
})

cases('ingress', [
  [
    'one node does not answer',
    () => evaluateIngress(exposedTo(80, 'healthy', 'unhealthy'), servers),
    'warn: ingress-degraded',
    /port 80 of pr-42-server-2$/,
  ],
  [
    'a node is still being registered, and a NodePort has no Service yet',
    () =>
      evaluateIngress(
        [...exposedTo(80, 'healthy', 'initial'), ...exposedTo(30_080, 'unhealthy', 'unhealthy')],
        servers,
      ),
    'pass',
    /^80: 1 of 2 nodes respond, 30080: no ready Service yet$/,
  ],
  [
    'a NodePort answers only on the node of its pod',
    () => evaluateIngress(exposedTo(30_080, 'unhealthy', 'healthy'), servers),
    'pass',
    /^30080: 1 of 2 nodes respond$/,
  ],
  [
    'no ingress controller',
    () => evaluateIngress([...exposedTo(80, 'unhealthy'), ...exposedTo(443, 'healthy')], servers),
    'warn: no-controller',
    / on 80, because/,
  ],
])
