import { expect, test } from '@jest/globals'
import { listExistingResources } from '../../../local-cloud/src/simulated-aws/world/existing-resources.ts'
import { invited, SIZE } from './invited.ts'

test.each([
  ['down', ['down site']],
  ['a sweep', ['5h', 'sweep']],
  ['teardown: on-failure', [`up site --machines own ${SIZE} --teardown on-failure`]],
])('%s only deregisters a machine that has the owner’s RKE2', async (_, lines) => {
  const { run, wait, disks, world, refused, ok } = await invited(
    `--machines own ${SIZE} --ttl 4h`,
    ['server-1'],
    ['rke2'],
  )
  await refused(`up site --machines own ${SIZE}`, 'machines-unsuitable', 'another Kubernetes')
  expect((await ok('down site --dry-run')).text).toContain('would leave RKE2 on server-1')
  let text = ''
  for (const line of lines)
    if (/^\d/.test(line)) await wait(line)
    else text += (await run(line)).text
  expect(text).toContain('server-1: RKE2 and its data stay')
  expect(text).not.toContain('is clean')
  expect([world.registrations.size, disks()[0].software]).toEqual([0, ['rke2']])
})

test('the post step leaves an RKE2 that the owner has installed in the place of ours', async () => {
  const { ok, run, disks, world } = await invited(`--machines own ${SIZE}`, ['server-1'])
  await ok(`up site --machines own ${SIZE}`)
  disks()[0].software = ['rke2']
  const { text } = await run('uses cluster site --teardown always')
  expect(text).toMatch(/If the RKE2 on server-1 belongs to this cluster[\s\S]*RKE2 and its data stay/)
  expect([world.registrations.size, disks()[0].software]).toEqual([0, ['rke2']])
})

test('dry runs name each machine that would lose RKE2', async () => {
  const options = '--machines own --servers 1 --agents 2 --ttl 4h'
  const { ok, wait, lose, disks } = await invited(options, ['server-1', 'agent-1', 'agent-2'])
  await ok(`up site ${options}`)
  expect((await ok('scale site --agents 1 --dry-run')).text).toMatch(
    /remove agent-2 .*uninstall the cluster’s RKE2/,
  )
  await lose('agent-2')
  await wait('5h')
  for (const line of ['down site --dry-run', 'sweep --dry-run']) {
    const { text } = await ok(line)
    expect(text.match(/would uninstall RKE2 from [\w-]+(,| if)/g).sort()).toEqual(
      ['agent-1,', 'agent-2 if', 'server-1,'].map((end) => `would uninstall RKE2 from ${end}`),
    )
  }
  expect(disks().every(({ installed }) => installed)).toBe(true)
})

test('the last lines, the outputs and the sweep have the expiry that was given last', async () => {
  const { ok, wait, daysLeft, world } = await invited(`--machines own ${SIZE} --ttl 2d`, ['server-1'])
  expect((await ok(`up site --machines own ${SIZE} --protect --json`)).outputs['expires-at']).toMatch(/^9999/)
  await ok('up site --protect=false --ttl 5d')
  expect(daysLeft()).toEqual([5])
  const { outputs } = await ok('up site --ttl 30m --confirm site --json')
  expect(outputs['expires-at']).toMatch(/^2027-01-04/)
  expect((await ok('sweep --dry-run')).text).toContain(`site stays: expires-at ${outputs['expires-at']}`)
  await wait('31m')
  await ok('sweep')
  expect(world.registrations.size).toBe(0)
})

test('a cluster grows only by machines that are invited, and says how to invite them', async () => {
  const { ok, refused, joinOwn, names } = await invited(`--machines own ${SIZE}`, ['server-1'])
  await ok(`up site --machines own ${SIZE}`)
  expect((await ok('invite site')).text).toContain('invite site --agents 1')
  for (const line of ['scale site --agents 1 --dry-run', 'scale site --agents 1'])
    await refused(line, 'machines-not-invited', '1 agent', 'invite site --servers 1 --agents 1')
  expect((await ok('invite site --servers 1 --agents 1')).text).toContain('join-agent')
  expect((await ok('scale site --agents 1 --dry-run')).text).toMatch(/wait for 1 agent[\s\S]*install RKE2 on/)
  await joinOwn('agent-1')
  await ok('scale site --agents 1')
  expect(names()).toEqual(['agent-1', 'server-1'])
  await ok('scale site --agents 0')
  expect(names()).toEqual(['server-1'])
})

test('a size that counts on a machine which has begun to leave is refused', async () => {
  const size = '--machines own --servers 1 --agents 2'
  const { ok, call, machines, refused } = await invited(size, ['server-1', 'agent-1', 'agent-2'])
  await ok(`up site ${size}`)
  const ResourceId = machines().find(({ name }) => name.endsWith('agent-2')).instanceId
  const Tags = [{ Key: 'rke2-action:leaving', Value: 'true' }]
  await call('ssm', 'AddTagsToResource', { ResourceType: 'ManagedInstance', ResourceId, Tags })
  for (const command of ['scale', 'up'])
    await refused(
      `${command} site --agents 2`,
      'removal-unfinished',
      'agent-2',
      'scale site --servers 1 --agents 1',
    )
  await ok('scale site --servers 1 --agents 1')
})

test('a script that replaces another one gets its tags, also if AWS’s response is lost', async () => {
  const { ok, account, world } = await invited('--machines own --servers 1 --agents 1', [])
  const name = '/rke2-action/site/join-agent'
  const { PutParameter } = account.handlers.ssm
  account.handlers.ssm.PutParameter = (input, call) => {
    if (input.Name === name && !input.Tags && !world.parameters.has(name))
      world.faults.inject({ name: 'lose-answer:PutParameter', count: 1 })
    return PutParameter(input, call)
  }
  await ok('invite site --machines own --servers 1 --agents 2')
  expect(listExistingResources(world).find(({ id }) => id === name)?.tags).toMatchObject({
    'rke2-action:cluster': 'site',
  })
})
