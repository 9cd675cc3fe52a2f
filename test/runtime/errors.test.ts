import { EC2ServiceException } from '@aws-sdk/client-ec2'
import { expect, test } from '@jest/globals'
import {
  describeError,
  firstLineOf,
  messageOf,
  summarizeError,
  throwAll,
  UserError,
} from '../../src/runtime/errors.ts'
import { filesOf } from '../repository-files.ts'
import { textOf } from '../workflows/workflow-files.ts'

const answer = new EC2ServiceException({
  name: 'InvalidGroup.NotFound',
  message: 'The security group does not exist',
  $fault: 'client',
  $metadata: {},
})

test.each<[string, unknown, string]>([
  ['a user’s error with its hint', new UserError('no room', { hint: 'Wait.' }), 'no room\n→ Wait.'],
  [
    'an error response of AWS, without a stack',
    answer,
    'InvalidGroup.NotFound: The security group does not exist',
  ],
  [
    'several errors, with an empty line between them',
    new AggregateError([new UserError('one', { hint: 'Wait.' }), new AggregateError([answer])]),
    'one\n→ Wait.\n\nInvalidGroup.NotFound: The security group does not exist',
  ],
  ['equal errors, once', new AggregateError([new UserError('one'), new UserError('one')]), 'one'],
  ['a thrown string', 'word', 'word'],
])('%s', (_, error, words) => {
  expect(describeError(error)).toBe(words)
})

test('an unexpected error has its stack', () => {
  expect(describeError(new TypeError('x'))).toMatch(/^TypeError: x\n\s+at /)
})

test('the first line, and the message only', () => {
  const error = new UserError('no room', { hint: 'Wait.' })
  expect(firstLineOf(error)).toBe('no room')
  expect(messageOf(error)).toBe('no room')
  expect(messageOf('word')).toBe('word')
  expect(firstLineOf(new AggregateError([error, answer]))).toBe('no room (and 1 more)')
})

test('a truncated list of errors keeps the cause and hint of each', () => {
  const nodes = ['agent-1', 'agent-2', 'agent-3']
  const failures = nodes.map(
    (node) =>
      new UserError(`${node} did not register\n${'its log\n'.repeat(200)}`, {
        hint: `Open 9345 for ${node}.`,
      }),
  )
  expect(summarizeError(new AggregateError(failures), 4096)).toBe(
    nodes.map((node) => `${node} did not register\n→ Open 9345 for ${node}.`).join('\n\n'),
  )
  expect(summarizeError(failures[0], 4096)).toBe(describeError(failures[0]))
})

test('the stack of an unexpected error is in the log only', () => {
  expect(summarizeError(new TypeError('x'), 4096)).toMatch(/^TypeError: x\n→ .*log of this step/)
})

test('several errors are thrown together, a single one as it is', () => {
  const [one, two] = [new Error('one'), new Error('two')]
  expect(() => throwAll([])).not.toThrow()
  expect(() => throwAll([one])).toThrow(one)
  expect(() => throwAll([one, two])).toThrow(new AggregateError([one, two]))
})

// The type can't require it, because the local cloud throws the same class.
test('every error of the product has a code', () => {
  const thrown = filesOf('src/*.ts').flatMap((file) =>
    textOf(file)
      .split(/new (?:UserError|JobFailure)\(/)
      .slice(1)
      .map((after) => ({ file, call: after.split('\n\n')[0] })),
  )
  expect(thrown.length).toBeGreaterThan(150)
  expect(thrown.filter(({ call }) => !/\bcode\b/.test(call))).toEqual([])
})

test('the message of several failures has each of theirs once', () => {
  const failures = ['etcd does not run', 'no space', 'no space'].map((text) => new Error(text))
  expect(messageOf(new AggregateError(failures))).toBe('etcd does not run, no space')
  expect(messageOf(new AggregateError(failures, 'the trial failed'))).toBe('the trial failed')
})
