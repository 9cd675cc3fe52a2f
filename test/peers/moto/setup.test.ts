import { join } from 'node:path'
import { beforeAll, expect, test } from '@jest/globals'
import { matches } from '../../../local-cloud/src/simulated-aws/world/policy-pattern.ts'
import { setupTemplate } from '../../../src/features/setup/template.ts'
import { MAIN, PULL_REQUEST, SHOP } from '../../security/stack.ts'
import { runPython } from '../python.ts'

let result: ReturnType<typeof JSON.parse>

beforeAll(async () => {
  const script = join(import.meta.dirname, 'deploy-stack.py')
  result = JSON.parse(
    await runPython(script, setupTemplate(SHOP), { MOTO_IAM_LOAD_MANAGED_POLICIES: 'true' }),
  )
}, 600_000)

test('the template of setup passes cfn-lint without remarks, in three partitions', () => {
  expect(result.findings).toEqual([])
})

test('moto creates and updates its stack', () => {
  const { created, updated } = result.in_empty_account
  expect(Object.keys(created.roles).toSorted((a, b) => a.localeCompare(b))).toEqual([MAIN, PULL_REQUEST])
  expect(created).toMatchObject({
    status: 'CREATE_COMPLETE',
    keys: ['Enabled'],
    providers: [expect.any(String)],
  })
  expect(JSON.stringify(created.roles[MAIN])).toContain('repo:acme/shop:ref:refs/heads/main')
  expect(JSON.stringify(created.roles[MAIN])).toContain(created.providers[0])
  // Moto's CloudFormation updates no trust policies.
  expect(updated).toEqual({ ...created, status: 'UPDATE_COMPLETE' })
})

test.each(['in_empty_account', 'with_provider', 'with_cluster'])(
  'deleting the stack leaves the account as it was, except for the key: %s',
  (account) => {
    const { before, deleted } = result[account]
    expect(deleted).toEqual({ ...before, keys: ['Enabled'], left: [] })
  },
)

test('while a cluster exists, the deletion stops at its boundary, and the key keeps working', () => {
  const { roles, ...rest } = result.with_cluster.refused
  expect(Object.keys(roles)).toEqual(['rke2-pr-1'])
  expect(rest).toEqual({
    left: ['PullRequestBoundary'],
    policies: 1,
    providers: [],
    keys: ['Enabled'],
  })
})

test('AWS’s read-only policies may read parameters, but not use the key', () => {
  const allows = (action: string) =>
    result.readers.map(({ Statement }) =>
      Statement.flatMap(({ Action }) => Action).some((one) => matches(one, action)),
    )
  expect(allows('ssm:GetParameter')).toEqual([true, true, true])
  expect(allows('kms:Decrypt')).toEqual([false, false, false])
})
