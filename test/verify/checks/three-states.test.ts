import { readFileSync, writeFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { plain, table } from '../../../src/runtime/markdown-table.ts'
import { loadChecks } from '../../../src/verify/checks/all-checks.ts'
import { followCauses } from '../../../src/verify/checks/verdict/follow-causes.ts'
import { runChecks } from '../../../src/verify/checks/verdict/run-checks.ts'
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
const rows = []

test('every check passes on a healthy cluster', () => {
  expect(notPassed(healthy)).toEqual([])
})

test.each(CHECKS.map(({ name }) => name))(
  '%s, and no other check, notices that its subject is broken; it fails if it can’t find out',
  async (name) => {
    const { broken, unknown } = STATES[name]
    const found = await verdictsOn(broken, followCauses)
    expect(notPassed(found)).toEqual([name])
    const unsure = (await verdictsOn(unknown)).get(name)
    expect(unsure).toMatchObject({ status: 'fail', remedy: expect.stringMatching(/./) })
    const verdicts = [healthy.get(name), found.get(name), unsure]
    rows.push([`\`${name}\``, ...verdicts.map(({ status, detail }) => `${status}: ${plain(detail)}`)])
  },
)

test('test/verify/checks/README.md is up to date; if it was not, this has updated it: commit it', () => {
  const file = new URL('README.md', import.meta.url)
  const onDisk = readFileSync(file, 'utf8')
  const columns = ['check', 'healthy', 'its subject is broken', 'it can’t find out']
  const expected = `${onDisk.slice(0, onDisk.indexOf('| check |'))}${table(columns, rows)}\n`
  if (onDisk !== expected) writeFileSync(file, expected)
  expect(onDisk).toBe(expected)
})
