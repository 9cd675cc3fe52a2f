import { expect, test } from '@jest/globals'
import { START_TABLE } from '../../src/operations/start-table.ts'

const lists = [START_TABLE, ...START_TABLE.flatMap(({ rows }) => (rows ? [rows] : []))]

// The runner would not wait for any other name.
test('a row waits only for earlier rows of its own list', () => {
  const unknown = lists.flatMap((rows) =>
    rows.flatMap(({ after }, at) =>
      after.filter((name) => !rows.slice(0, at).some((row) => row.name === name)),
    ),
  )
  expect(unknown).toEqual([])
})

const waitsOf = (rows, name) =>
  rows.find((row) => row.name === name).after.flatMap((one) => [one, ...waitsOf(rows, one)])

test('every row ends before the verification', () => {
  expect(new Set([...waitsOf(START_TABLE, 'verify'), 'verify'])).toEqual(
    new Set(START_TABLE.map(({ name }) => name)),
  )
})

test('agents join beside the servers and Cilium, and images upload from the beginning', () => {
  const [, join] = lists
  expect(waitsOf(join, 'agents')).not.toContain('servers')
  expect(waitsOf(join, 'cilium')).not.toContain('agents')
  expect(waitsOf(START_TABLE, 'upload-images')).toEqual([])
})
