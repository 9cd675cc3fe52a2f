import { join } from 'node:path'
import { beforeAll, expect, test } from '@jest/globals'
import { matches } from '../../../local-cloud/src/world/policy-pattern.ts'
import { setupTemplate } from '../../../src/cluster/setup/template.ts'
import { MAIN, PULL_REQUEST, SHOP } from '../../security/stack.ts'
import { runPython } from '../python.ts'
import { startMoto } from './moto-server.ts'

let result: ReturnType<typeof JSON.parse>

beforeAll(async () => {
  const { endpoint, close } = await startMoto()
  const environment = { AWS_ENDPOINT_URL: endpoint, AWS_ACCESS_KEY_ID: 'moto', AWS_SECRET_ACCESS_KEY: 'moto' }
  const script = join(import.meta.dirname, 'deploy-stack.py')
  result = JSON.parse(await runPython(script, setupTemplate(SHOP), environment).finally(close))
}, 600_000)

test('the template of setup passes cfn-lint, in three partitions', () => {
  expect(result.findings).toEqual([])
})

test('moto creates, updates and deletes its stack', () => {
  const { created, updated, deleted } = result
  expect(Object.keys(created.roles).toSorted((a, b) => a.localeCompare(b))).toEqual([MAIN, PULL_REQUEST])
  expect(created).toMatchObject({ status: 'CREATE_COMPLETE', keys: 1 })
  expect(JSON.stringify(created.roles[MAIN])).toContain('repo:acme/shop:ref:refs/heads/main')
  expect(updated).toMatchObject({ status: 'UPDATE_COMPLETE', keys: 1, policies: created.policies })
  // Moto's CloudFormation updates no trust policies, deletes no managed policies or keys, and has no OIDC providers.
  expect(deleted.roles).toEqual({})
})

test('AWS’s read-only policies may read parameters, but not use the key', () => {
  const allows = (action: string) =>
    result.readers.map(({ Statement }) =>
      Statement.flatMap(({ Action }) => Action).some((one) => matches(one, action)),
    )
  expect(allows('ssm:GetParameter')).toEqual([true, true, true])
  expect(allows('kms:Decrypt')).toEqual([false, false, false])
})
