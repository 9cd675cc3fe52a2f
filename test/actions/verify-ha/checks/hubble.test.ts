import { expect, test } from '@jest/globals'
import { evaluateHubble, hubble } from '../../../../src/actions/verify-ha/checks/hubble.ts'
import { gatherFacts } from '../../../../src/actions/verify-ha/checks/probes/facts.ts'
import { runCheck } from '../../../../src/actions/verify-ha/checks/verdict/run-checks.ts'
import { noHubble } from '../../../simulator/nodes/check-scripts.ts'
import { aContext, healthy } from './a-context.ts'

const WORKING = { ...noHubble, enabled: true, relay: true, answers: true, flows: 4095, connected: 6 }

test.each([
  ['working', WORKING, 'pass', /^the relay shows 4095 flows from 6 nodes$/],
  ['turned off', noHubble, 'skip', /turned off/],
  ['without a relay', { ...noHubble, enabled: true }, 'skip', /no relay/],
  [
    'a relay without a node',
    {
      ...WORKING,
      answers: false,
      unready: [{ kind: 'waiting', line: 'hubble-relay-x on no node: Unschedulable' }],
    },
    'warn: relay-down',
    /: hubble-relay-x on no node: Unschedulable$/,
  ],
  [
    'a refused connection',
    { ...WORKING, answers: false, error: 'refused' },
    'warn: relay-down',
    /: refused$/,
  ],
  ['a node behind a closed port', { ...WORKING, unavailable: ['n3'] }, 'warn: flows-missing', / n3$/],
  ['no flows', { ...WORKING, flows: 0 }, 'warn: no-flows', /no flows$/],
  ['a relay that has just started', { ...WORKING, connected: 0 }, 'warn: no-flows', /not connected/],
])('%s', (_name, found, outcome, detail) => {
  const [status, code] = outcome.split(': ')
  expect(evaluateHubble(found)).toMatchObject({
    status,
    ...(code && { code }),
    detail: expect.stringMatching(detail),
  })
})

test('without an answer from any server it has failed', async () => {
  const context = aContext((script, node) =>
    script.name === 'check-cluster' ? new Error('API down') : healthy(script, node),
  )
  expect((await runCheck(hubble, gatherFacts(context))).verdict).toMatchObject({
    status: 'fail',
    code: 'could-not-run',
    detail: expect.stringContaining('no API server'),
  })
})
