import { expect, test } from '@jest/globals'
import { storeRegistries } from '../../../src/phases/nodes/install-on.ts'
import { readSecret } from '../../../src/platform/aws/parameters.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const fileWith = (password: string) => `configs:
  registry.example.com:
    auth: { username: ci, password: ${password} }
`
const NAME = '/rke2-action/pr-42/registries'

test('registries are stored once, and a new file replaces them', async () => {
  const { contextOf, lines } = await fakeCluster({ servers: 1, agents: 0 })
  const first = contextOf({ registries: fileWith('first-one') })
  await storeRegistries(first)
  await storeRegistries(first)
  expect(await readSecret(first.aws.ssm, NAME)).toBe(fileWith('first-one'))
  await storeRegistries(contextOf({ registries: fileWith('second-one') }))
  expect(await readSecret(first.aws.ssm, NAME)).toBe(fileWith('second-one'))
  expect(lines.join('\n')).not.toMatch(/first-one|second-one/)
})

test('without registries nothing is asked or stored', async () => {
  const { context, calls } = await fakeCluster({ servers: 1, agents: 0 })
  await storeRegistries(context)
  expect([...calls.keys()].filter((call) => call.includes('Parameter'))).toEqual([])
})
