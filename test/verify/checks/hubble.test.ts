import { expect, test } from '@jest/globals'
import { evaluateHubble, hubble } from '../../../src/verify/checks/hubble.ts'
import { gatherFacts } from '../../../src/verify/checks/probes/facts.ts'
import { runCheck } from '../../../src/verify/checks/verdict/run-checks.ts'
import { aContext, healthy, noHubble } from './a-context.ts'

const WORKING = { ...noHubble, enabled: true, relay: true, answers: true, flows: 4095, connected: 6 }

test.each([
  ['working', WORKING, 'pass', /^the relay shows 4095 flows from 6 nodes$/],
  ['turned off', noHubble, 'skip', /turned off/],
  ['without a relay', { ...noHubble, enabled: true }, 'skip', /no relay/],
  [
    'a relay without a node',
    { ...WORKING, answers: false, unready: ['hubble-relay-x on no node: Unschedulable'] },
    'warn',
    /^the relay does not respond: hubble-relay-x on no node: Unschedulable$/,
  ],
  ['a refused connection', { ...WORKING, answers: false, error: 'refused' }, 'warn', /not respond: refused$/],
  ['a node behind a closed port', { ...WORKING, unavailable: ['n3'] }, 'warn', /no flows from n3$/],
  ['no flows', { ...WORKING, flows: 0 }, 'warn', /shows no flows$/],
  ['a relay that has just started', { ...WORKING, connected: 0 }, 'warn', /not connected to any node$/],
])('%s', (_name, found, status, detail) => {
  expect(evaluateHubble(found)).toMatchObject({ status, detail: expect.stringMatching(detail) })
})

test('without an answer from any server it has failed', async () => {
  const context = aContext((script, node) =>
    script.name === 'check-cluster' ? new Error('API down') : healthy(script, node),
  )
  expect((await runCheck(hubble, gatherFacts(context))).verdict).toMatchObject({
    status: 'fail',
    detail: expect.stringMatching(/^could not run: no API server responded/),
  })
})
