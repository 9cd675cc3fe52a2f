import { expect, test } from '@jest/globals'
import { verifyHa } from '../../../src/actions/verify-ha/definition.ts'
import { parseInputs } from '../../../src/runtime/inputs.ts'

const parse = (values: Record<string, string>) => parseInputs(verifyHa.inputs, values)

test('a cluster of ours, ids of machines, or tags', () => {
  expect(parse({ 'cluster-name': 'pr-42' })).toMatchObject({ 'instance-ids': [], 'instance-tags': [] })
  expect(parse({ 'instance-ids': 'i-0123456789abcdef0, mi-0123456789abcdef0' })['instance-ids']).toHaveLength(
    2,
  )
  const tag = 'kubernetes.io/cluster/prod=owned'
  expect(parse({ 'instance-tags': tag, 'cluster-name': 'prod' })['instance-tags']).toEqual([tag])
})

test.each([
  [{}, ['cluster-name: is required, unless instance-ids or instance-tags select a cluster']],
  [{ 'cluster-name': 'No Name' }, ['cluster-name: ']],
  [
    { 'instance-ids': 'i-1, web-1', 'instance-tags': 'prod', drills: 'all' },
    [
      'instance-ids: i-1 is no',
      'instance-ids: web-1 is no',
      'instance-tags: prod is not a tag: use key=value',
      'drills: ',
      'instance-tags: can’t be combined with instance-ids',
    ],
  ],
  [
    {
      'instance-ids': 'i-0123456789abcdef0',
      'instance-tags': 'a=b',
      'node-groups': '[{ name: big, count: 1 }]',
    },
    [
      'instance-tags: can’t be combined with instance-ids. Remove one of the two',
      'node-groups: only clusters of rke2-action have groups',
    ],
  ],
])('rejects %j with all errors', (values, faults) => {
  let message = ''
  try {
    parse(values)
  } catch (error) {
    message = (error as Error).message
  }
  expect(message.split('\n').slice(1)).toEqual(faults.map((fault) => expect.stringContaining(`  ${fault}`)))
})
