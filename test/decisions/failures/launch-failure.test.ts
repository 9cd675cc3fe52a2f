import { expect, test } from '@jest/globals'
import {
  describeTermination,
  launchProgress,
  terminationHint,
} from '../../../src/decisions/failures/launch-failure.ts'

const machine = (id: string, state: string) => ({ id, name: `node-${id}`, state, reason: undefined })

test('launched machines: which were terminated, and which are still starting', () => {
  const shown = [machine('1', 'running'), machine('2', 'pending'), machine('3', 'shutting-down')]
  // The fourth is one that EC2 does not show yet.
  expect(launchProgress(['1', '2', '3', '4'], shown)).toEqual({
    terminated: [machine('3', 'shutting-down')],
    starting: ['2', '4'],
  })
  expect(launchProgress(['5'], [machine('5', 'terminated')]).terminated).toHaveLength(1)
})

test.each([
  ['Client.InternalError', 'Client error on launch', /KMS key/],
  ['Client.InvalidKMSKey.InvalidState', 'The KMS key provided is in an incorrect state', /KMS key/],
  ['Client.VolumeLimitExceeded', 'Volume limit exceeded', /quota .*\(ebs, L-7A658B76\)/],
  ['Server.InsufficientInstanceCapacity', 'Insufficient capacity', /add instance types/],
  ['Server.SpotInstanceTermination', 'Spot instance termination', /add instance types/],
  ['Client.InvalidSnapshot.NotFound', 'The snapshot was not found', /^image: its snapshot/],
  ['Client.InstanceInitiatedShutdown', 'Instance initiated shutdown', /^image: .*get-console-output/],
  ['Server.InternalError', 'Internal error on launch', /^Run the action again/],
  ['', '', /^Run the action again/],
])('%s has a hint', (code, message, words) => {
  expect(terminationHint(code, message)).toMatch(words)
})

test.each([
  [{ code: 'A.B', message: 'A.B: bad' }, 'pr-1 (i-1) was terminated at launch: A.B: bad'],
  [{ code: 'A.B', message: 'bad' }, 'pr-1 (i-1) was terminated at launch: A.B: bad'],
  [{ code: 'A.B', message: '' }, 'pr-1 (i-1) was terminated at launch: A.B'],
  [undefined, 'pr-1 (i-1) was terminated at launch: EC2 gave no reason'],
])('describes a machine that was terminated at launch: %j', (reason, words) => {
  expect(describeTermination({ id: 'i-1', name: 'pr-1', state: 'terminated', reason })).toBe(words)
})
