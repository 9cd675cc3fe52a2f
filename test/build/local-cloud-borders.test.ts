import { expect, test } from '@jest/globals'
import { borderFaults } from '../../bin/lint-local-cloud.mjs'

const faultsOf = (file: string, path: string) => borderFaults(file, `import { a } from '${path}'`)

test.each([
  ['local-cloud/src/machines/a.ts', '../simulated-aws/world/world.ts', 'import a simulation'],
  ['local-cloud/src/host/launcher/a.ts', '../../simulated-rke2/paths.ts', 'import a simulation'],
  ['local-cloud/src/simulated-rke2/a.ts', '../simulated-aws/world/world.ts', 'import a simulation'],
  ['local-cloud/client.ts', './src/simulated-aws/world/world.ts', 'import a simulation'],
  ['local-cloud/src/host/launcher/a.ts', '../../flags.ts', 'wiring'],
  ['src/features/local/definition.ts', '../../../local-cloud/src/start.ts', 'use local-cloud/client.ts'],
  ['src/phases/a.ts', '../../local-cloud/client.ts', 'only src/features/local'],
])('%s may not import %s', (file, path, why) => {
  expect(faultsOf(file, path)).toEqual([expect.stringContaining(why)])
})

test.each([
  ['local-cloud/src/run-cloud.ts', './simulated-aws/world/world.ts'],
  ['local-cloud/src/simulated-aws/world/a.ts', '../wire/models.ts'],
  ['local-cloud/src/simulated-aws/world/a.ts', '../../machines/hypervisor.ts'],
  ['src/features/local/definition.ts', '../../../local-cloud/client.ts'],
])('%s may import %s', (file, path) => {
  expect(faultsOf(file, path)).toEqual([])
})
