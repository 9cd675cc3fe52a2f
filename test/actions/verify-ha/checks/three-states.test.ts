import { readFileSync, writeFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { loadChecks } from '../../../../src/actions/verify-ha/checks/all-checks.ts'
import { followCauses } from '../../../../src/actions/verify-ha/checks/verdict/follow-causes.ts'
import { runChecks } from '../../../../src/actions/verify-ha/checks/verdict/run-checks.ts'
import { toTsv } from '../../../tsv.ts'
import { contextOf, HEALTHY, STATES } from './three-states.ts'

const CHECKS = await loadChecks()

/** The verdict of each check. */
async function verdictsOn(scene, explain = (results) => results) {
  const results = explain(await runChecks(contextOf(scene), CHECKS, 0))
  return new Map(results.map(({ check, verdict }) => [check.name, verdict]))
}
const notPassed = (verdicts) =>
  [...verdicts]
    .filter(([, { status, detail }]) => status !== 'pass' && !detail.startsWith('follows from'))
    .map(([name]) => name)

const healthy = await verdictsOn(HEALTHY)
const states = new Map()
for (const { name } of CHECKS) {
  const { broken, unknown } = STATES[name]
  states.set(name, {
    found: await verdictsOn(broken, followCauses),
    unsure: (await verdictsOn(unknown)).get(name),
  })
}
const NAMES = [...states.keys()]

test('every check passes on a healthy cluster', () => {
  expect(notPassed(healthy)).toEqual([])
})

test.each(NAMES)('%s, and no other check, notices that its subject is broken', (name) => {
  expect(notPassed(states.get(name).found)).toEqual([name])
})

test.each(NAMES)('%s fails if it gets no answer', (name) => {
  expect(states.get(name).unsure).toMatchObject({ status: 'fail', remedy: expect.stringMatching(/./) })
})

test.each(['api', 'clock', 'disk', 'encryption', 'etcd'])('%s is undecided if it gets no answer', (name) => {
  expect(states.get(name).unsure).toMatchObject({ undecided: true })
})

test('three-states.tsv is up to date (to update it, run this with UPDATE_TABLES=1)', () => {
  const rows = [...states].map(([name, { found, unsure }]) => {
    const verdicts = [healthy.get(name), found.get(name), unsure]
    return [name, ...verdicts.map(({ status, detail }) => `${status}: ${detail}`)]
  })
  const file = new URL('three-states.tsv', import.meta.url)
  const columns = ['check', 'healthy', 'its subject is broken', 'it can’t find out']
  const expected = toTsv(columns, rows)
  if (process.env['UPDATE_TABLES'] === '1') writeFileSync(file, expected)
  expect(readFileSync(file, 'utf8')).toBe(expected)
})
