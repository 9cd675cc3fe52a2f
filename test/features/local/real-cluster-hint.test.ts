import { expect, test } from '@jest/globals'
import { largerClusterHint } from '../../../src/features/local/entry/cli/real-cluster-hint.ts'

const SMALL = { servers: '1', agents: '0' }

test('a cluster that is small by default says how to get six nodes', () => {
  expect(largerClusterHint({}, SMALL)).toMatch(/add --servers 3 --agents 3\.$/)
  expect(largerClusterHint({ servers: '3' }, { ...SMALL, servers: '3' })).toMatch(/add --agents 3\.$/)
  expect(largerClusterHint(SMALL, SMALL)).toBeUndefined()
  expect(largerClusterHint({}, {})).toBeUndefined()
})
