import { expect, test } from '@jest/globals'
import { directionFaults, EXCEPTIONS, featureFaults } from '../../bin/lint-layers.mjs'

test.each([
  ['phases/tidy.ts', "import type { Plan } from '../operations/operation.ts'"],
  ['actions/join-agents/tidy.ts', "import { up } from '../cluster/operation.ts'"],
  ['actions/join-agents/tidy.ts', "import { verifyRun } from '../verify-ha/verify-run.ts'"],
  ['actions/cluster/operation.ts', "import { cluster } from './definition.ts'"],
  ['decisions/tidy.ts', "const { findSaves } = await import('../features/saves/saves.ts')"],
  ['decisions/tidy.ts', "import '../migrations/early-timers.ts'"],
  ['features/saves/phases/tidy.ts', ''],
  ['migrations/more/tidy.ts', ''],
  ['helpers/tidy.ts', ''],
])('%s is out of place with %j', (file, text) => {
  expect(directionFaults(file, text)).toHaveLength(1)
})

test.each([
  ['phases/tidy.ts', "import { joinAgents } from '../actions/join-agents/join-agents.ts'"],
  ['decisions/tidy.ts', "import { savedClusters } from '../features/saves/save-permissions.ts'"],
  ['features/saves/tidy.ts', "import { operate } from '../../operations/operate.ts'"],
])('%s may have %j', (file, text) => {
  expect(directionFaults(file, text)).toEqual([])
})

const IMPORTS_SAVES = "import type { Save } from '../features/saves/saved-cluster.ts'"

test('the core imports a feature only in a list', () => {
  expect(featureFaults('context/tidy.ts', IMPORTS_SAVES)).toEqual([
    expect.stringContaining('the feature saves'),
  ])
  expect(featureFaults('context/destroy.ts', IMPORTS_SAVES)).toEqual([])
})

test('an exception covers only its own features, and must go once it is unused', () => {
  expect(featureFaults('operations/operate.ts', IMPORTS_SAVES)).toEqual([
    expect.stringContaining('imports the feature saves'),
    expect.stringContaining('no longer imports diagnosis'),
  ])
})

test('the exceptions don’t grow', () => {
  expect(Object.values(EXCEPTIONS).flat().length).toBeLessThanOrEqual(15)
})
