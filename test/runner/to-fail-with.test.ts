import { expect, test } from '@jest/globals'
import { UserError } from '../../src/runtime/errors.ts'

const full = new UserError('agent-1 is full', { code: 'disk-full', hint: 'Raise volume-size.' })
const both = new AggregateError([new UserError('agent-2 is late', { code: 'timeout' }), full])
const command = { exitCode: 1, errors: [full], text: 'agent-1 is full\n→ Raise volume-size.' }

test.each([full, both, command])('finds the code and the facts (%#)', (failure) => {
  expect(failure).toFailWith('disk-full', 'agent-1', /→ .*volume-size/)
})

test.each([
  ['no error', undefined, 'disk-full', 'agent-1'],
  ['another code', full, 'timeout', 'agent-1'],
  ['a fact of another error', both, 'disk-full', 'agent-2'],
  ['a command that only warned', { ...command, exitCode: 0 }, 'disk-full', 'agent-1'],
  ['a hint that was not printed', { ...command, text: full.message }, 'disk-full', 'volume-size'],
])('does not accept %s', (_, failure, code, fact) => {
  expect(failure).not.toFailWith(code, fact)
})
