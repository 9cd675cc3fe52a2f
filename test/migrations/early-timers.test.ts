import { expect, test } from '@jest/globals'
import { start } from '../operations/running.ts'

test('a stopped machine is not started into a timer that would delete it', async () => {
  const { call, machines, run, wait } = await start({ from: '2e1b13ca-small' })
  await call('ec2', 'StopInstances', { InstanceIds: machines().map(({ instanceId }) => instanceId) })
  await wait('1d')
  expect(await run('up shop --ttl 30d')).toFailWith('timer-expired', 'aws ec2 create-image')
  expect(machines().map(({ state }) => state)).toEqual(['stopped', 'stopped'])
})
