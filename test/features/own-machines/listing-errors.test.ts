import { expect, test } from '@jest/globals'
import { listExistingResources } from '../../../local-cloud/src/simulated-aws/world/existing-resources.ts'
import { running, start } from '../../operations/running.ts'

type Played = Awaited<ReturnType<typeof start>>

const SIZE = '--servers 1 --agents 0'
const tagFilters = ({ Filters = [] }) => Filters.filter(({ Key }) => Key.startsWith('tag:'))
const failListing = ({ fail }: Played) =>
  fail('ssm', 'DescribeInstanceInformation', 'InvalidFilterKey', (input) => tagFilters(input).length > 0)
const leftIn = ({ world }: Played) => listExistingResources(world).filter(({ managed }) => managed)

async function joined() {
  const played = await start()
  await played.ok(`invite site --machines own ${SIZE}`)
  await played.joinOwn({ cluster: 'site', role: 'server', hostname: 'server-1', software: [] })
  return played
}

test('no search has two tag filters', async () => {
  const { ok, fail, world } = await joined()
  fail('ssm', 'DescribeInstanceInformation', 'InvalidFilterKey', (input) => tagFilters(input).length > 1)
  for (const line of [`up site --machines own ${SIZE}`, 'down site', `up shop ${SIZE}`, 'down shop'])
    await ok(line)
  expect(world.registrations.size).toBe(0)
})

test.each(['down shop', 'sweep'])(
  '%s deletes a cluster in EC2 although hybrid nodes can’t be listed',
  async (line) => {
    const played = await running(`${SIZE} --ttl 1h`)
    if (line === 'sweep') await played.wait('5h')
    failListing(played)
    expect((await played.run(line)).exitCode).toBe(1)
    expect(leftIn(played)).toEqual([])
  },
)

test('own machines keep their role and registration until they can be listed and restored', async () => {
  const played = await joined()
  await played.ok(`up site --machines own ${SIZE}`)
  const before = leftIn(played)
  const recover = failListing(played)
  expect(await played.run('down site')).toFailWith('listing-failed', 'down site')
  expect([leftIn(played), played.world.registrations.size]).toEqual([before, 1])
  recover()
  expect((await played.ok('down site')).text).toContain('server-1 is clean')
})

test('a cluster that has an invitation too loses only its EC2 instances', async () => {
  const played = await running(SIZE)
  const Tags = [{ Key: 'rke2-action:cluster', Value: 'shop' }]
  const Statement = { Effect: 'Allow', Action: 'sts:AssumeRole', Principal: { Service: 'ssm.amazonaws.com' } }
  await played.call('iam', 'CreateRole', {
    RoleName: 'own',
    AssumeRolePolicyDocument: JSON.stringify({ Statement }),
  })
  await played.wait('1m')
  await played.call('ssm', 'CreateActivation', { IamRole: 'own', Tags })
  const roles = [...played.world.roles.keys()]
  failListing(played)
  expect(await played.run('down shop')).toFailWith('listing-failed', 'terminated')
  await played.wait('5m')
  expect([played.names(), [...played.world.roles.keys()]]).toEqual([[], roles])
})
