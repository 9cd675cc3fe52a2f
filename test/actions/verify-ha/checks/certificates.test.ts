import { expect, test } from '@jest/globals'
import { certificates, evaluateCertificates } from '../../../../src/actions/verify-ha/checks/certificates.ts'
import { gatherFacts } from '../../../../src/actions/verify-ha/checks/probes/facts.ts'
import type {
  CertificateFiles,
  NodeProbe,
} from '../../../../src/actions/verify-ha/checks/probes/node-script.ts'
import { newCertificates } from '../../../simulator/nodes/check-scripts.ts'
import { aNode } from './a-cluster.ts'
import { aContext, healthy } from './a-context.ts'

const { now } = newCertificates(true)
const inDays = (days: number) => now + days * 86_400

function node(
  role: 'server' | 'agent',
  index: number,
  own: Partial<CertificateFiles> = {},
  authorities = {},
) {
  const found = newCertificates(role === 'server')
  const answer = {
    certificates: {
      now,
      own: { ...found.own, ...own },
      authorities: { ...found.authorities, ...authorities },
    },
  } as NodeProbe
  return { node: aNode(role, index), answer }
}
const silent = { node: aNode('agent', 2), reason: 'the machine is stopped' }

test('a new cluster passes, with the days that are left and what comes next', async () => {
  expect(await certificates.run(gatherFacts(aContext(healthy)))).toMatchObject({
    status: 'pass',
    detail: '78 certificates valid for at least 365 days',
    evidence: expect.arrayContaining([
      'pr-42-agent-1 to pr-42-agent-3: 4 certificates, next: client-kubelet.crt expires in 365 days, on 2027-11-21',
    ]),
    figures: [{ value: 365 }],
  })
})

test.each([
  [
    '119 days left',
    node('agent', 1, { until: inDays(119) }),
    'warn: certificate-expiring',
    /^pr-42-agent-1: .* in 119 days/,
    /^Rest/,
  ],
  ['120 days left', node('agent', 1, { until: inDays(120) }), 'pass', /at least 120 days/, undefined],
  [
    'an authority with 364 days',
    node('server', 1, {}, { until: inDays(364) }),
    'warn: certificate-expiring',
    /364/,
    /rotate-ca/,
  ],
  [
    'an expired one',
    node('agent', 1, { until: now }),
    'fail: certificate-invalid',
    /client-kubelet.crt has expired/,
    /^Restart/,
  ],
  [
    'an expired authority',
    node('server', 1, {}, { until: now }),
    'fail: certificate-invalid',
    /client-ca.crt has/,
    /rotate-ca/,
  ],
  [
    'a clock in the past',
    node('agent', 1, { since: now + 9 }),
    'fail: certificate-invalid',
    /not valid yet/,
    /clock/,
  ],
  [
    'an empty file',
    node('agent', 1, { broken: ['client-kubelet'] }),
    'fail: certificate-invalid',
    /in client-kubelet.crt/,
    /^Move/,
  ],
  [
    'only unreadable authorities',
    node('server', 1, {}, { count: 0, broken: ['client-ca'] }),
    'fail: certificate-invalid',
    /in client-ca.crt/,
    /./,
  ],
  [
    'no file at all',
    node('agent', 1, { count: 0 }),
    'fail: certificate-invalid',
    /: no certificates$/,
    /never started/,
  ],
  ['a node without an answer', silent, 'fail: no-answer', / pr-42-agent-2$/, /Bring back/],
] as const)('%s', (_, one, outcome, detail, remedy) => {
  const [status, code] = outcome.split(': ')
  expect(evaluateCertificates([node('server', 2), one])).toMatchObject({
    status,
    ...(code && { code }),
    detail: expect.stringMatching(detail),
    ...(remedy ? { remedy: expect.stringMatching(remedy) } : {}),
  })
})
