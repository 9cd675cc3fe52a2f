import { expect, test } from '@jest/globals'
import { adviceFaults, providerFaults, yamlFaults } from '../../bin/lint-imports.mjs'

test.each([
  "if (spec.machines === 'own') return",
  "const isEc2 = stored.settings['machines'] !== 'own'",
  "machines === 'ec2' ? 1 : 0",
  'nodes.filter(isOwnMachine)',
  "node.instanceType === 'own'",
  "instanceId.startsWith('mi-')",
])('only the choice of a source and the rules for settings may have %j', (text) => {
  for (const file of ['phases/tidy.ts', 'decisions/price/tidy.ts', 'features/own-machines/tidy.ts'])
    expect(providerFaults(file, text)).toEqual([expect.stringContaining('MachineSource')])
  expect(providerFaults('platform/machines/find-machines.ts', text)).toEqual([])
  expect(providerFaults('features/backups/backup-faults.ts', text)).toEqual([])
})

test.each(['currentAccount().local?.region', 'const { endpoint, local } = currentAccount()'])(
  'only the choice of a cloud may have %j',
  (text) => {
    expect(providerFaults('platform/machines/ec2.ts', text)).toEqual([expect.stringContaining('Cloud')])
    expect(providerFaults('platform/aws/cloud.ts', text)).toEqual([])
  },
)

test.each(['sourceOf(node).hasTimers', 'currentCloud().hasPrices', 'const { endpoint } = currentAccount()'])(
  'any file may have %j',
  (text) => expect(providerFaults('phases/tidy.ts', text)).toEqual([]),
)

test.each(['jobFiles.localCloud.read(env)', 'useLocalAdvice(true)', 'isLogBrief()'])(
  'a phase may not call %s',
  (text) => {
    expect(providerFaults('phases/cluster.ts', text)).toEqual([expect.stringContaining('Cloud')])
  },
)

test('only the reader and the writer may import the YAML library', () => {
  const text = "import { parse } from 'yaml'"
  expect(yamlFaults('settings/values/tidy.ts', text)).toEqual([expect.stringContaining('read-yaml.ts')])
  expect(yamlFaults('decisions/values/parse-yaml.ts', text)).toEqual([])
})

test('a phase may advise the EC2 console only on AWS', () => {
  expect(adviceFaults('phases/a.ts', "hint: 'See the EC2 console.'")).toHaveLength(1)
  expect(adviceFaults('phases/a.ts', "onAws(\n'See the EC2 console.')")).toEqual([])
})
