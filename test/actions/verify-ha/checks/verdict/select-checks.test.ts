import { expect, test } from '@jest/globals'
import * as z from 'zod'
import { loadChecks } from '../../../../../src/actions/verify-ha/checks/all-checks.ts'
import { selectChecks } from '../../../../../src/actions/verify-ha/checks/verdict/select-checks.ts'
import { verifyHa } from '../../../../../src/actions/verify-ha/definition.ts'
import {
  verifyFaults,
  verifyInputs,
  verifyOptions,
} from '../../../../../src/actions/verify-ha/verify-inputs.ts'
import { DRILL_NAMES, drillsOf } from '../../../../../src/features/drills/all-drills.ts'
import { parseInputs } from '../../../../../src/runtime/inputs.ts'

const ALL_CHECKS = await loadChecks()

const ALL = ALL_CHECKS.filter(({ onRequest }) => !onRequest).map(({ name }) => name)
const SLOW = ['pods', 'policies', 'conformance']
const FAST = ALL.filter((name) => !SLOW.includes(name))
const SAFE_DRILLS = DRILL_NAMES.filter((name) => name !== 'lose-quorum')
const inputs = z.object(verifyInputs)
const NOW = Date.parse('2026-11-21T15:00:00Z')
const optionsOf = (given: object) => verifyOptions(inputs.parse(given), { tempDirectory: '/tmp/job' })
const select = (given: object) => selectChecks(optionsOf(given), ALL_CHECKS, NOW)

test.each<[string, string[]]>([
  ['all', ALL],
  ['etcd, api', ['etcd', 'api']],
  ['api\netcd', ['etcd', 'api']],
  ['!zones', ALL.filter((name) => name !== 'zones')],
  ['all,!conformance', ALL.filter((name) => name !== 'conformance')],
  ['etcd,!etcd', []],
])('checks: %j', (checks, names) => {
  const { selected, left } = select({ checks })
  expect(selected.map(({ name }) => name)).toEqual(names)
  expect([...selected, ...left]).toHaveLength(ALL.length)
})

test.each<[object, string[], string[]]>([
  [{ profile: 'quick' }, FAST, []],
  [{ profile: 'quick', checks: '!zones' }, FAST.filter((name) => name !== 'zones'), []],
  [{ profile: 'quick', checks: 'etcd, conformance' }, ['etcd', 'conformance'], []],
  [{ profile: 'quick', checks: 'all, conformance' }, [...FAST, 'conformance'], []],
  [{ profile: 'quick', conformance: 'quick' }, [...FAST, 'conformance'], []],
  [{ checks: 'etcd', conformance: 'certified' }, ['etcd', 'conformance'], []],
  [{ checks: '!zones', conformance: 'smoke' }, ALL.filter((name) => name !== 'zones'), []],
  [{ checks: 'etcd, connectivity-test' }, ['etcd', 'connectivity-test'], []],
  [{ 'connectivity-test': 'offline' }, [...ALL, 'connectivity-test'], []],
  [{ profile: 'full' }, [...ALL, 'cis'], SAFE_DRILLS],
  [{ profile: 'full', drills: 'lose-quorum' }, [...ALL, 'cis'], [...SAFE_DRILLS, 'lose-quorum']],
])('%j', (given, names, drills) => {
  expect(select(given).selected.map(({ name }) => name)).toEqual(names)
  expect(drillsOf(optionsOf(given), 3)).toEqual(drills)
})

test('one server has no drill that takes it away, unless it is named', () => {
  const alone = ['lose-agent', 'lose-balancer', 'lose-link']
  expect(drillsOf(optionsOf({ profile: 'full' }), 1)).toEqual(alone)
  expect(drillsOf(optionsOf({ profile: 'full', drills: 'lose-leader' }), 1)).toEqual([
    ...alone,
    'lose-leader',
  ])
})

test.each([
  [{ profile: 'full' }, false, 'skip'],
  [{ profile: 'full' }, true, 'fail'],
  [{ checks: 'cis' }, false, 'fail'],
])('%j, on a cluster with profile: cis: %j', async (given, hardened, status) => {
  const check = select(given).selected.find(({ name }) => name === 'cis')
  const facts = { cluster: async () => ({ hardened }), nodes: async () => ({ servers: [], agents: [] }) }
  expect(await check?.run(facts as never)).toMatchObject({ status })
})

test('conformance: the results are beside the report, and checks must not leave it out', () => {
  expect(optionsOf({ conformance: 'quick' }).conformance).toEqual({
    mode: 'quick',
    directory: '/tmp/job/conformance',
  })
  expect(optionsOf({ 'report-path': 'reports/ha.json' }).conformance?.directory).toBe('reports/conformance')
  expect(() =>
    parseInputs(verifyHa.inputs, { 'cluster-name': 'x', checks: '!conformance', conformance: 'quick' }),
  ).toThrow('1 input is invalid:\n  conformance: checks excludes conformance. Remove one of the two')
})

test('certified conformance tests evict the pods of Cilium’s connectivity test', () => {
  const parsing = (conformance: string) => () =>
    parseInputs(verifyHa.inputs, { 'cluster-name': 'x', conformance, 'connectivity-test': 'smoke' })
  expect(parsing('certified')).toThrow(/Run them separately/)
  expect(parsing('quick')).not.toThrow()
})

test('a skipped check, until its last day is over', () => {
  const until = (day: string) => select({ 'skip-checks': `\n zones until ${day}: two zones, as in: a, b\n` })
  const entry = { check: 'zones', until: '2026-11-21', reason: 'two zones, as in: a, b' }
  expect(until('2026-11-21').left).toEqual([
    { check: expect.objectContaining({ name: 'zones' }), skipped: entry },
  ])
  expect(until('2026-11-20').left).toEqual([])
})

test('skip-checks: what is wrong with each line', () => {
  const text = 'zones\nzone until 2027-01-01: x\napi until 2027-02-30: x\netcd until 2027-01-01:'
  const { error } = inputs.safeParse({ 'skip-checks': text })
  expect(error?.issues.map(({ message }) => message)).toEqual([
    expect.stringMatching(/^"zones": write the check, its last day and the reason/),
    expect.stringMatching(/^"zone until.*": no check is called "zone"/),
    expect.stringMatching(/^"api until.*": "2027-02-30" is not a date/),
    expect.stringMatching(/^"etcd until 2027-01-01:": write the check/),
  ])
})

test('defaults: every check, no drill, a minute to settle', () => {
  expect(inputs.parse({})).toEqual({
    checks: ['all'],
    profile: 'standard',
    'skip-checks': [],
    'known-failures': [],
    drills: [],
    'settle-time': 60,
  })
  expect(verifyOptions(inputs.parse({}), { tempDirectory: '/tmp' }).longestWriteGap).toBe(20)
})

test('all errors at once, with the valid names', () => {
  const { error } = inputs.safeParse({ checks: 'etdc', drills: 'lose-all', 'settle-time': 'long' })
  expect(error?.issues.map(({ path, message }) => `${String(path[0])}: ${message}`)).toEqual([
    `checks: no check is called "etdc". Choose from ${ALL_CHECKS.map(({ name }) => name).join(', ')}`,
    `drills: no drill is called "lose-all". Choose from ${DRILL_NAMES.join(', ')}`,
    'settle-time: must be a number with s, m, h or d, such as 90s, 15m, 2h',
  ])
})

test('names are kebab-case and unique, claims are sentences', () => {
  expect(new Set(ALL).size).toBe(ALL.length)
  for (const { name, claim } of ALL_CHECKS) {
    expect(name).toMatch(/^[a-z]+(-[a-z]+)*$/)
    expect(claim).toMatch(/^([A-Z]|etcd ).*\.$/)
  }
})

test('a drill that needs other servers is refused for a cluster with one', () => {
  const faultsOf = (servers: number) =>
    verifyFaults({ ...inputs.parse({ drills: 'lose-leader, lose-agent' }), servers })
  expect(faultsOf(1)).toEqual([
    { input: 'drills', message: 'lose-leader needs at least 3 servers, and this cluster has one' },
  ])
  expect(faultsOf(3)).toEqual([])
})
