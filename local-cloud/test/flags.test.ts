import { expect, test } from '@jest/globals'
import { DEFAULT_MINOR } from '../../src/decisions/rke2/default-minor.ts'
import { readFlags } from '../src/flags.ts'

test.each([
  [['--rke2'], DEFAULT_MINOR],
  [['--rke2', '--speed', '5'], DEFAULT_MINOR],
  [['--rke2', 'v1.35'], 'v1.35'],
  [['--rke2=./releases', '--speed', '5'], './releases'],
  [['--speed', '5'], undefined],
])('%j runs RKE2 %s', (args, rke2) => {
  expect(readFlags(args).rke2).toBe(rke2)
})
