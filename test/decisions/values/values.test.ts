import { expect, test } from '@jest/globals'
import { cidrFault } from '../../../src/decisions/values/cidr.ts'
import { labels, list, serverNameFault, taints } from '../../../src/decisions/values/values.ts'

const any = list(() => undefined)
const messageOf = (schema, value) => schema.safeParse(value).error?.issues.map(({ message }) => message)

test('a JSON list, as Terraform prints one, is a list', () => {
  expect(any.parse('["subnet-0a", "subnet-0b"]')).toEqual(['subnet-0a', 'subnet-0b'])
  expect(any.parse('[\n  "subnet-0a",\n  "subnet-0b"\n]\n')).toEqual(['subnet-0a', 'subnet-0b'])
  expect(any.parse('[a], b')).toEqual(['[a]', 'b'])
})

test('labels can be a mapping, as in Kubernetes', () => {
  expect(labels.parse({ pool: 'gpu', spot: true, generation: 7, empty: '' })).toEqual([
    'pool=gpu',
    'spot=true',
    'generation=7',
    'empty=',
  ])
  expect(messageOf(labels, { 'not a key': 'x' })).toEqual([expect.stringContaining('not a key')])
  expect(messageOf(labels, { pool: null })).toEqual([expect.stringContaining('"pool" needs one value')])
  expect(messageOf(labels, { 'a=b': 'c' })).toEqual([expect.stringContaining('"a=b" is not a key')])
})

test('labels that no script has room for are refused', () => {
  const many = (count) => Array.from({ length: count }, (_, at) => `l${at}=${at}`)
  expect(labels.parse(many(1000))).toHaveLength(1000)
  expect(messageOf(labels, many(10_000))).toEqual([expect.stringContaining('bytes')])
})

test('taints can be those of a Node', () => {
  const taint = { key: 'pool', value: 'gpu', effect: 'NoSchedule' }
  expect(taints.parse([taint, { key: 'spot', effect: 'NoExecute' }, 'a=b:NoSchedule'])).toEqual([
    'pool=gpu:NoSchedule',
    'spot:NoExecute',
    'a=b:NoSchedule',
  ])
  expect(messageOf(taints, [{ ...taint, effect: 'NoWay' }])).toEqual([expect.stringContaining('NoWay')])
})

test.each([
  ['010.042.0.0/16', 'use 10.42.0.0/16'],
  ['203.0.113.5', 'or 203.0.113.5/32 for this address alone'],
  ['0.0.0.0/0', undefined],
])('%s as a range: %s', (range, hint) => {
  expect(cidrFault(range)).toEqual(hint && expect.stringContaining(hint))
})

test('an address with leading zeros is no name of a server', () => {
  expect(serverNameFault('010.0.0.1')).toContain('use 10.0.0.1')
  expect(serverNameFault('10.0.0.1')).toBeUndefined()
  expect(serverNameFault('api.01.example.com')).toBeUndefined()
})
