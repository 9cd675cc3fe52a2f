import { expect, test } from '@jest/globals'
import { evaluateIngress, ingress } from '../../../src/verify/checks/ingress.ts'
import { gatherFacts } from '../../../src/verify/checks/probes/facts.ts'
import { aCluster } from './a-cluster.ts'
import { aContext, healthy } from './a-context.ts'
import { cases } from './verdict-cases.ts'

/** The check, on a cluster whose exposed port 80 does not answer. */
const checkSilent = (hasController: boolean) => {
  const reply = (script, node) => {
    const answer = healthy(script, node)
    return script.name === 'check-cluster' ? { ...answer, ingress: hasController } : answer
  }
  const exposed = [{ instanceId: 'i-1', port: 80, state: 'unhealthy', reason: '', description: '' }]
  return ingress.run(gatherFacts(aContext(reply, { balancer: async () => ({ exposed }) })))
}

test('a silent port is only waited for if there is an ingress controller', async () => {
  expect(await checkSilent(true)).toMatchObject({ status: 'warn', temporary: true })
  const verdict = await checkSilent(false)
  expect(verdict).toMatchObject({
    status: 'warn',
    code: 'ingress-down',
    detail: expect.stringMatching(/ on 80$/),
  })
  expect(verdict).not.toHaveProperty('temporary')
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
    /^80: 1 of 2 nodes respond, 30080: no Service yet$/,
  ],
  [
    'only a NodePort is exposed',
    () => evaluateIngress(exposedTo(30_080, 'unhealthy'), servers),
    'skip',
    /^neither 80 nor 443 is exposed \(30080: no Service yet\)$/,
  ],
  [
    'no ingress controller',
    () => evaluateIngress([...exposedTo(80, 'unhealthy'), ...exposedTo(443, 'healthy')], servers),
    'warn: ingress-down',
    / on 80$/,
  ],
])
