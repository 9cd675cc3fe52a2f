import { expect, test } from '@jest/globals'
import { start } from '../operations/running.ts'

const CONFIG = '{tags: {cost-center: 00123}, agent-labels: {gen: 07, v: 2.0, team: a}}'

test('a cluster whose labels were read as numbers gets them as written, from the same config', async () => {
  const { ok, machines } = await start({ from: 'ebf14cc4-labels' })
  const { text } = await ok(`up shop --config '${CONFIG}'`)
  expect(text).toContain('the labels are updated')
  expect(text).not.toContain('instead of gen=07')
  expect(machines().map(({ tags }) => tags['cost-center'])).toEqual(['00123', '00123'])
})

test('verifying it with those labels says what differs', async () => {
  const { ok } = await start({ from: 'ebf14cc4-labels' })
  expect((await ok('uses verify-ha shop --agent-labels gen=07')).text).toContain('gen=7 instead of gen=07')
})
