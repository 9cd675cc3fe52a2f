import { expect, test } from '@jest/globals'
import { didYouMean, isTypoOf } from '../../../src/decisions/values/did-you-mean.ts'

test.each([
  ['sevrers', ['servers', 'agents'], 'servers'],
  ['nodeGroups', ['node-groups'], 'node-groups'],
  ['--region', ['--ttl', '--aws-region'], '--aws-region'],
  ['-v', ['up', 'verify'], undefined],
  ['ls', ['up', 'logs'], undefined],
])('%s of %j: %s', (word, known, expected) => {
  expect(didYouMean(word, known)).toBe(expected ? `: did you mean "${expected}"?` : '')
})

test.each([
  ['stagin', 'staging'],
  ['stagnig', 'staging'],
  ['stagimg', 'staging'],
  ['prdo', 'prod'],
  ['shop-stagging-2', 'shop-staging-2'],
])('%s is a typo of %s', (name, other) => {
  expect(isTypoOf(name, other)).toBe(true)
})

test.each([
  ['site-b', 'site-a'],
  ['b-site', 'a-site'],
  ['siteb', 'sitea'],
  ['shop-us', 'shop-uk'],
  ['pr-41', 'pr-42'],
  ['staging2', 'staging'],
  ['staging2', 'stagin'],
  ['prod', 'preprod'],
  ['shop', 'old-shop'],
  ['ship', 'shop'],
])('%s is a sibling of %s', (name, other) => {
  expect([isTypoOf(name, other), isTypoOf(other, name)]).toEqual([false, false])
})
