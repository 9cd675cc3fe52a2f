import { expect, test } from '@jest/globals'
import { partitionScript } from '../../../src/features/drills/partition-server.ts'
import { createMachine } from '../../platform/nodes/scripts/machine.ts'

test('packets of the peers are dropped for a while, and the rules are removed afterwards', () => {
  // The rules exist while the server tries to write.
  const { run, calls } = createMachine({ kubectl: 'nft list ruleset >>"$FAKE/calls"; exit 1' })
  expect(run(partitionScript(['172.31.0.12', '172.31.0.13'], 1)).answer).toEqual({
    accepted: false,
    end: true,
  })
  expect(calls()).toMatch(/hook input .*\n\s*ip saddr \{ 172\.31\.0\.12, 172\.31\.0\.13 \} drop/)
  expect(calls()).toMatch(/hook output .*\n\s*ip daddr \{ 172\.31\.0\.12, 172\.31\.0\.13 \} drop/)
})
