import { readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { parse } from 'yaml'
import { FAILURES, HEALTHY } from '../../../bench/failures/cases.ts'
import { aDiagnosisInput, reportOn } from './a-diagnosis-input.ts'

// Each case ran on a real RKE2 with Cilium. `npm run bench -- failures --record` renews what the cluster answered.

test.each(Object.entries(FAILURES))('%s: the first finding is the cause', (name, { cause }) => {
  const { first } = reportOn(aDiagnosisInput(name))
  for (const part of cause) expect(first).toContain(part)
})

test.each(['atomic-crash', 'atomic-tag', 'hook-deleted', 'secret-key', 'command-not-found'])(
  '%s: the first finding is the cause with Helm 4 too',
  (name) => {
    const { first } = reportOn(aDiagnosisInput(`${name} with Helm 4`))
    for (const part of FAILURES[name].cause) expect(first).toContain(part)
  },
)

const SYMPTOMS = { 'api-egress-cidr': [expect.stringContaining('Deployment shop/web crashes')] }

test.each(Object.entries(FAILURES))('%s: nothing else is called a cause', (name) => {
  const others = reportOn(aDiagnosisInput(name)).problems.slice(1)
  // Cases share their cluster, whose busy cores have also let some installations time out.
  const own = others.filter(
    ({ standing, title }) => standing === 'cause' && !title.endsWith('is still starting'),
  )
  expect(own.map(({ title }) => title)).toEqual(SYMPTOMS[name] ?? [])
})

const BLIND_HEALTHY = [1, 2]
  .flatMap((set) => Object.entries(parse(readFileSync(`bench/failures/blind-${set}.yaml`, 'utf8'))))
  .flatMap(([name, { cause }]) => (cause ? [] : name))

test.each([...Object.keys(HEALTHY), ...BLIND_HEALTHY])('%s: no cause, and what was looked at', (name) => {
  const { hasCause, first, lines } = reportOn(aDiagnosisInput(name))
  expect(hasCause).toBe(false)
  expect([first, ...lines].join()).toMatch(/Looked at: \d nodes?, \d+ pods, .*Hubble/)
})

test.each([
  ['message-bus', 'publishNotReadyAddresses'],
  ['build-planner', 'Recreate'],
  ['host-inventory', 'selects pods of several owners'],
  ['image-scanner', 'OOMKilled'],
  ['session-store', 'to the cluster’s DNS'],
  ['assistant-b', 'default-redirect-https'],
  ['attest-b', 'sql-proxy keeps running'],
  ['content-b', 'is forbidden'],
  ['directory-b', 'FailedPostStartHook'],
  ['payments-b', 'Issuer "payments-b-ca" was not found'],
  ['policy-hub-b', 'enableServiceLinks'],
  ['streams-b', 'expected an integer'],
])('the blind case %s names %s', (name, part) => {
  expect(reportOn(aDiagnosisInput(name)).first).toContain(part)
})
