import { expect, jest, test } from '@jest/globals'
import { stepIo } from '../../operations/step-io.ts'

jest.unstable_mockModule('../../../src/context/open-context.ts', () => ({
  openContext: () => ({ nodes: () => new Promise(() => {}) }),
}))
const { explainFailure } = await import('../../../src/features/diagnosis/explain-failure.ts')

test('the explanation of a failed job gives up when a request to AWS hangs', async () => {
  const { io, lines } = stepIo()
  const sleep = jest.fn(async () => {})
  await explainFailure({ clusterName: 'c', logsOf: [] }, { ...io, clock: { now: Date.now, sleep } })
  expect(sleep).toHaveBeenCalledWith(45_000, expect.anything())
  expect(lines).toEqual([expect.stringContaining('could not be listed: no response within 45 seconds')])
})
