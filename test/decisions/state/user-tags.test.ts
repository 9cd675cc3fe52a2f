import { expect, test } from '@jest/globals'
import { inheritTags, sameKeyFaults, tagFault, userTags } from '../../../src/decisions/state/user-tags.ts'

test.each(['team=web', 'cost centre=42', 'empty=', 'url=https://example.org/a', 'größe=10'])(
  '%s is a tag',
  (item) => {
    expect(tagFault(item)).toBeUndefined()
  },
)

test.each([
  ['team', /key=value/],
  ['=web', /key=value/],
  ['aws:team=web', /reserved by AWS/],
  ['Name=web', /set by rke2-action itself/],
  ['rke2-action:cluster=web', /set by rke2-action itself/],
  ['kubernetes.io/cluster/x=owned', /set by rke2-action itself/],
  ['team=web;shop', /has the character ;, but tags can only have letters/],
  ['team=web\u00a0shop', /a no-break space \(U\+00A0\)/],
  ['team=web\u200bshop', /invisible character U\+200B/],
  ['team=web\u2013shop', /character – \(U\+2013\)/],
  [`${'k'.repeat(128)}=web`, /127 characters/],
  [`team=${'v'.repeat(257)}`, /256 characters/],
])('%s is rejected', (item, words) => {
  expect(tagFault(item)).toMatch(words)
})

test('a value can contain an equals sign', () => {
  expect(userTags(['a=b=c', 'd='])).toEqual({ a: 'b=c', d: '' })
})

test('keys that differ only in case are rejected, and a repeated key is not', () => {
  expect(sameKeyFaults(['Team=a', 'team=b'])).toEqual([expect.stringContaining('"Team" and "team"')])
  expect(sameKeyFaults(['team=a', 'team=b'])).toEqual([])
})

test('only tags that every service accepts are inherited', () => {
  const existing = { team: 'web', owner: 'R&D', 'a=b': 'c', Stage: 'old', Name: 'x', 'aws:stack': 'y' }
  expect(inheritTags(existing, { stage: 'new' })).toEqual({ team: 'web', stage: 'new' })
})

test('inherited tags leave room for ours', () => {
  const existing = Object.fromEntries(Array.from({ length: 45 }, (_, index) => [`key${index}`, 'x']))
  expect(Object.keys(inheritTags(existing, { team: 'web' }))).toHaveLength(35)
})
