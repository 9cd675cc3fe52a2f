import { expect, test } from '@jest/globals'
import { planStages } from '../../bin/plan-stages.mjs'

const RESTRICTED = { root: false, namespaces: false, 'user namespaces': false, 'system packages': true }
const USER = { ...RESTRICTED, namespaces: true, 'user namespaces': true }
const ROOT = { ...USER, root: true }

const lint = { name: 'lint' }
const scripts = { name: 'scripts', needs: ['user namespaces'] }
const cluster = { name: 'cluster', needs: ['namespaces', 'system packages'] }
const e2e = { name: 'e2e', needs: ['root'] }
const stages = [lint, scripts, cluster]

test('root runs everything', () => {
  expect(planStages([...stages, e2e], { has: ROOT, everything: true })).toEqual({
    run: ['lint', 'scripts', 'cluster', 'e2e'],
  })
})

test('sudo is not used where user namespaces are enough, or nothing is needed', () => {
  expect(planStages(stages, { has: USER, sudo: 'ready' })).toEqual({ run: ['lint', 'scripts', 'cluster'] })
  expect(planStages([lint], { has: RESTRICTED, sudo: 'ready' })).toEqual({ run: ['lint'] })
})

test.each(['ready', 'asks'])('a sudo that is %s is used, and the user learns what for', (sudo) => {
  const notice = (stages: object[], has: object) => planStages(stages, { has, sudo, everything: true }).sudo
  expect(notice(stages, RESTRICTED)).toBe(
    'The tests run as root, with sudo, for: scripts, cluster (no user namespaces).',
  )
  expect(notice([...stages, e2e], USER)).toContain('for: e2e (no root rights)')
  expect(notice(stages, { ...USER, 'system packages': false })).toContain('cluster (missing system packages)')
})

test.each([
  ['missing', 'sudo is not installed'],
  ['not Linux', 'this is not Linux'],
  ['refused', 'sudo refused'],
  ['no terminal', 'sudo has no terminal to ask for a password'],
  ['is root', 'even root is restricted here'],
])('with sudo "%s" the rest runs, and one line says what is left out', (sudo, cause) => {
  const { run, leftOut } = planStages(stages, { has: RESTRICTED, sudo })
  expect(run).toEqual(['lint'])
  expect(leftOut).toContain(`left out: scripts, cluster (no user namespaces, and ${cause}). `)
  expect(leftOut).not.toContain('\n')
})

test('a named stage is an error if it can’t run', () => {
  const plan = (stage: object) =>
    planStages([lint, { ...stage, isNamed: true }], { has: RESTRICTED, sudo: 'missing' })
  expect(plan(e2e)).toEqual({
    error: "can't run: e2e (no root rights, and sudo is not installed). Run as root.",
  })
})

test('.ci/run leaves out nothing', () => {
  expect(planStages([scripts], { has: RESTRICTED, sudo: 'refused', everything: true })).toEqual({
    error: expect.stringContaining("can't run: scripts"),
  })
})
