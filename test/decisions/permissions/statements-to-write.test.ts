import { expect, test } from '@jest/globals'
import { statementsToWrite } from '../../../src/decisions/permissions/statements-to-write.ts'

const [agent, volumes] = [{ Action: 'ssm' }, { Action: 'ec2' }]
const backup = (Resource: string) => ({ Sid: 'Backup0', Resource })

test.each([
  ['has all', [agent], [agent, volumes], true, undefined],
  ['was deleted', [agent, backup('a')], [], true, [agent, backup('a')]],
  ['has a former bucket', [agent], [agent, backup('a')], true, [agent]],
  ['has a bucket that unknown settings may name', [agent], [backup('a')], false, [agent, backup('a')]],
  [
    'has another bucket, with unknown settings',
    [backup('b')],
    [volumes, backup('a')],
    false,
    [backup('b'), volumes],
  ],
  ['has a former registry', [agent], [agent, { Action: 'ecr:GetAuthorizationToken' }], true, [agent]],
  ['can’t be read', [agent], undefined, true, [agent]],
  ['can’t be read, with unknown settings', [agent], undefined, false, undefined],
])('a policy that %s', (_, desired, current, isComplete, expected) => {
  expect(statementsToWrite(desired, current, isComplete)).toEqual(expected)
})
