import { expect, test } from '@jest/globals'
import { start } from '../operations/running.ts'

const CONFIG = '{tags: {cost-center: 00123}, agent-labels: {gen: 07, v: 2.0, team: a}}'

test('a cluster whose labels were read as numbers passes with the same config, and the run says what differs', async () => {
  const { ok } = await start({ from: 'ebf14cc4-labels' })
  const { text } = await ok(`up shop --config '${CONFIG}'`)
  expect(text).toContain('gen=7 instead of gen=07')
  expect(text).toContain('only new resources get the new tags')
})
