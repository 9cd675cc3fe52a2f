import { expect, test } from '@jest/globals'
import { FAILURES, HEALTHY } from '../../../bench/failures/cases.ts'
import { aScene, reportOn } from './a-scene.ts'

// Each case ran on a real RKE2 with Cilium. `npm run bench -- failures --record` renews what the cluster answered.

test.each(Object.entries(FAILURES))('%s: the first finding is the cause', (name, { cause }) => {
  const { first } = reportOn(aScene(name))
  for (const part of cause) expect(first).toContain(part)
})

const SYMPTOMS = { 'api-egress-cidr': [expect.stringContaining('Deployment shop/web crashes')] }

test.each(Object.entries(FAILURES))('%s: nothing else is blamed', (name) => {
  const others = reportOn(aScene(name)).problems.slice(1)
  // Cases share their cluster: its exposed port, and Hubble's memory of the namespace default.
  const own = others.filter(({ title }) => !/exposed port 3000|the deleted pod default\//.test(title))
  expect(own.map(({ title }) => title)).toEqual(SYMPTOMS[name] ?? [])
})

test.each(Object.keys(HEALTHY))('%s: no false lead, and what was looked at', (name) => {
  expect(reportOn(aScene(name)).first).toMatch(
    /^No cause was found in the cluster\. Looked at: \d nodes?, \d+ pods, .*Hubble/,
  )
})
