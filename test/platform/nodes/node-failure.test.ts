import { expect, test } from '@jest/globals'
import { nodeFailure } from '../../../src/platform/nodes/node-failure.ts'

test('a terminal’s control sequences in a node’s log do not reach the terminal', () => {
  const { message } = nodeFailure({ node: 'n1', what: 'failed', log: 'in \u001b[2J\u001b[31mred.yaml' })
  expect(message).toBe('n1 failed\n    in red.yaml')
})
