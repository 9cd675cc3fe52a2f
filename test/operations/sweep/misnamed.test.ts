import { expect, test } from '@jest/globals'
import { addVolume } from '../../phases/attachments.ts'
import { MAIN } from '../../security/stack.ts'
import { withStack } from '../../security/with-stack.ts'

test('what a pull request has tagged with an invalid name is deleted once it is too old, but not in a dry run', async () => {
  const { actAs, ok, wait, world, time } = await withStack({}, { PullRequestHours: '24' })
  addVolume(world, 'vol-0ddddddddddddddd1', { 'rke2-action:cluster': 'pr-No_Name' }, undefined, time.now())
  actAs(MAIN)
  await ok('sweep')
  await wait('25h')
  await ok('sweep --dry-run')
  expect(world.volumes.size).toBe(1)
  await ok('sweep')
  expect(world.volumes.size).toBe(0)
})
