import { describe, expect, test } from '@jest/globals'
import { start, usePolicies } from '../operations/running.ts'

const recorded = (name: string) => start({ from: `492a2bda-${name}`, addsTtl: false })
type Recorded = Awaited<ReturnType<typeof recorded>>

const installed = ({ account }: Recorded) =>
  Object.values(account.fleet.machines).filter(({ disk }) => disk.installed).length

describe('own machines that got the default of four hours', () => {
  test.each([
    ['all permissions', undefined],
    ['the policies of a sweep', ['sweep', 'own-machines']],
    ['a policy that lacks own machines', ['sweep']],
  ])('outlast a sweep with %s', async (_, policies) => {
    const played = await recorded('own')
    const tagged = played.world.tags.size
    await played.wait('90d')
    if (policies) usePolicies(played, policies)
    await played.run('sweep')
    expect(played.machines()).toHaveLength(2)
    expect(played.world.tags.size).toBeGreaterThanOrEqual(tagged)
  })

  test('are listed as never expiring', async () => {
    const { ok } = await recorded('own')
    expect((await ok('list')).text).toMatch(/shop .*never/)
  })

  test.each(['up shop --checks api', 'scale shop --agents 1', 'invite shop --agents 2'])(
    'get tags without an expiry from %s',
    async (line) => {
      const { ok, machines } = await recorded('own')
      await ok(line)
      expect(machines().map(({ endsAt }) => new Date(endsAt).getUTCFullYear())).toEqual([9999, 9999])
    },
  )

  test('expire once somebody confirms a ttl', async () => {
    const played = await recorded('own')
    await played.ok('up shop --checks api --ttl 4h --confirm shop')
    await played.wait('5h')
    await played.ok('sweep')
    expect(installed(played)).toBe(0)
  })
})

describe('own machines with a chosen ttl', () => {
  test('still expire', async () => {
    const played = await recorded('own-ttl')
    await played.wait('31d')
    await played.ok('sweep')
    expect(installed(played)).toBe(0)
  })

  test('stay if the sweep’s role can’t read that', async () => {
    const played = await recorded('own-ttl')
    await played.wait('31d')
    usePolicies(played, ['sweep', 'own-machines'])
    await played.ok('sweep')
    expect(played.machines()).toHaveLength(1)
  })

  test('expire for that role too after one up', async () => {
    const played = await recorded('own-ttl')
    await played.ok('up shop --checks api')
    await played.wait('31d')
    usePolicies(played, ['sweep', 'own-machines'])
    await played.ok('sweep')
    expect(installed(played)).toBe(0)
  })
})

test('a cluster on EC2 keeps its expiry without a ttl being repeated', async () => {
  const { ok, daysLeft } = await recorded('ec2')
  await ok('up shop --checks api')
  expect(new Set(daysLeft())).toEqual(new Set([30]))
})

test('the stored default starts no timer when a protected cluster is replaced from its backup', async () => {
  const { ok, refused } = await recorded('protected')
  await ok('down shop --protect=false')
  await refused('up shop --restore-from s3://acme/shop --isolate=false', 'ttl-required')
})
