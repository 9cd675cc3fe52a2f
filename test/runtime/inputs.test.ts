import { expect, test } from '@jest/globals'
import * as z from 'zod'
import { NOT_GIVEN, readInputs } from '../../src/runtime/inputs.ts'

const inputs = z.object({
  'cluster-name': z.string(),
  servers: z.string().prefault('3').transform(Number),
  'dry-run': z.stringbool().prefault('false'),
  note: z.string().optional(),
})

test('reads the runner’s inputs, an empty string means "not set"', () => {
  expect(readInputs(inputs, { 'INPUT_CLUSTER-NAME': ' demo ', INPUT_SERVERS: '', INPUT_NOTE: '' })).toEqual({
    'cluster-name': 'demo',
    servers: 3,
    'dry-run': false,
    given: { 'cluster-name': 'demo', servers: NOT_GIVEN, 'dry-run': NOT_GIVEN, note: NOT_GIVEN },
  })
})

test('reports all errors at once, each with its input', () => {
  expect(() => readInputs(inputs, { 'INPUT_DRY-RUN': 'perhaps' })).toThrow(
    /2 inputs are invalid:\n {2}cluster-name: is required\n {2}dry-run: /,
  )
})
