import { expect, test } from '@jest/globals'
import { bodyOf, requestFor } from '../../../bin/upstream-issue.mjs'

const RUN = 'https://github.com/octo/ours/actions/runs'
const ended = (result: string, differs = 'true') => ({
  compare: { result: 'success', outputs: { differs, report: 'REPORT' } },
  stable: { result: 'success', outputs: {} },
  latest: { result, outputs: {} },
})
const body = bodyOf(ended('success'), `${RUN}/1`)
const ours = { number: 7, body }

test('without differences and with real clusters there is no issue, and an open one is closed', () => {
  const none = bodyOf(ended('success', 'false'), `${RUN}/2`)
  expect(none).toBeUndefined()
  expect(requestFor([], none)).toBeUndefined()
  expect(requestFor([ours], none)).toMatchObject({ method: 'PATCH', path: '/7', send: { state: 'closed' } })
})

test('a later run that finds the same changes nothing', () => {
  const later = bodyOf(ended('success'), `${RUN}/2`)
  expect(requestFor([{ ...ours, body: body.replaceAll('\n', '\r\n') }], later)).toBeUndefined()
})

test('a cluster that failed is in the issue, also without a difference', () => {
  const failed = bodyOf(ended('failure', 'false'), `${RUN}/2`)
  expect(failed).toContain('RKE2 `latest`: no real cluster passed its checks')
  expect(requestFor([ours], failed)).toEqual({ method: 'PATCH', path: '/7', send: { body: failed } })
})

test('a stable channel that has moved past the default is in the issue', () => {
  const needs = { ...ended('success', 'false'), stable: { result: 'failure', outputs: {} } }
  expect(bodyOf(needs, `${RUN}/2`)).toContain('`stable` has moved past the default minor')
})

test('issues and pull requests of others stay as they are', () => {
  const others = [
    { number: 1, body: null },
    { number: 2, body: 'x' },
    { ...ours, pull_request: {} },
  ]
  expect(requestFor(others, body)).toMatchObject({ method: 'POST', path: '' })
})

test('a body that GitHub would refuse as too long is cut', () => {
  const needs = { ...ended('success'), compare: { outputs: { differs: 'true', report: 'x'.repeat(70_000) } } }
  expect(bodyOf(needs, RUN).length).toBeLessThan(65_536)
})
