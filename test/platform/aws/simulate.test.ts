import { type EvaluationResult, IAMClient } from '@aws-sdk/client-iam'
import { expect, test } from '@jest/globals'
import { evaluateResults, simulatePrincipal } from '../../../src/platform/aws/simulate.ts'
import { answering } from './model/answering.ts'

const result = (
  EvalDecision: EvaluationResult['EvalDecision'],
  MissingContextValues: string[] = [],
): EvaluationResult => ({ EvalActionName: 'ssm:GetParameter', EvalDecision, MissingContextValues })

const DENIED = { action: 'ssm:GetParameter', resource: '*', byBoundary: false }
const UNCLEAR = { action: 'ssm:GetParameter', keys: ['ec2:SourceInstanceARN'] }

test.each([
  [result('allowed'), { denied: [], unclear: [] }],
  [result('allowed', ['ec2:SourceInstanceARN']), { denied: [], unclear: [] }],
  [result('implicitDeny'), { denied: [DENIED], unclear: [] }],
  [result('implicitDeny', ['ec2:SourceInstanceARN']), { denied: [], unclear: [UNCLEAR] }],
  [result('explicitDeny', ['ec2:SourceInstanceARN']), { denied: [DENIED], unclear: [] }],
  [
    result('explicitDeny', ['aws:SourceIp']),
    { denied: [], unclear: [{ action: 'ssm:GetParameter', keys: ['aws:SourceIp'] }] },
  ],
])('a denial that depends on missing condition values is unclear: %j', (one, verdict) => {
  expect(evaluateResults([one])).toEqual(verdict)
})

test('with several resources, each is evaluated by its own missing keys', () => {
  const one = {
    ...result('implicitDeny'),
    ResourceSpecificResults: [
      { EvalResourceName: 'a', EvalResourceDecision: 'allowed' },
      { EvalResourceName: 'b', EvalResourceDecision: 'implicitDeny' },
      {
        EvalResourceName: 'c',
        EvalResourceDecision: 'implicitDeny',
        MissingContextValues: ['ec2:SourceInstanceARN'],
      },
    ],
  } satisfies EvaluationResult
  expect(evaluateResults([one])).toEqual({ denied: [{ ...DENIED, resource: 'b' }], unclear: [UNCLEAR] })
})

test.each([
  ['ec2:RunInstances', 'eu-central-1'],
  ['iam:CreateRole', 'us-east-1'],
])('%s is simulated with the values of a real request', async (action, region) => {
  const entries: Record<string, string[]> = {}
  const iam = answering(new IAMClient({ region: 'eu-central-1' }), (_, { ContextEntries = [] }) => {
    for (const { ContextKeyName, ContextKeyValues } of ContextEntries)
      entries[ContextKeyName] = ContextKeyValues
    return { EvaluationResults: [], IsTruncated: false }
  })
  const role = 'arn:aws:iam::111122223333:role/ci'
  await simulatePrincipal(iam, role, {
    actions: [action],
    resources: ['*'],
    context: { 'ec2:Region': ['x'] },
  })
  expect(entries).toMatchObject({
    'aws:RequestedRegion': [region],
    'aws:SecureTransport': ['true'],
    'aws:PrincipalArn': [role],
    'aws:PrincipalAccount': ['111122223333'],
    'ec2:Region': ['x'],
  })
})

test('all pages of a result are read', async () => {
  const pages = [
    { EvaluationResults: [result('allowed')], IsTruncated: true, Marker: 'next' },
    { EvaluationResults: [result('implicitDeny')], IsTruncated: false },
  ]
  const markers: unknown[] = []
  const iam = answering(new IAMClient({ region: 'eu-west-1' }), (_, { Marker }: { Marker?: string }) => {
    markers.push(Marker)
    return pages.shift()
  })
  const { denied } = await simulatePrincipal(iam, 'arn:aws:iam::1:role/r', {
    actions: ['ssm:GetParameter'],
    resources: ['*'],
    context: {},
  })
  expect(denied).toEqual([DENIED])
  expect(markers).toEqual([undefined, 'next'])
})
