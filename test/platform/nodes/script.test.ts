import { expect, test } from '@jest/globals'
import { exportLines } from '../../../src/platform/nodes/quote.ts'
import { commandLine } from '../../../src/platform/nodes/script.ts'

test('a setting needs a valid name', () => {
  expect(() => exportLines({ 'X=$(id)': 'y' })).toThrow('is not a valid name')
})

test('a script that is too long for Run Command is an error', () => {
  expect(() => commandLine({ name: 'big', settings: { X: 'y'.repeat(60_000) }, body: '' })).toThrow(
    'script big has',
  )
})
