import { expect, test } from '@jest/globals'
import { ONE, running, start } from '../../operations/running.ts'
import { isChange } from '../../simulator/play.ts'

test.each(['up', 'uses cluster'])(
  '%s with teardown on-failure keeps a cluster that worked before',
  async (command) => {
    const { run, names } = await running()
    expect((await run(`${command} shop --teardown on-failure -- false`)).text).toMatch(
      /worked before this run/,
    )
    expect(names()).toHaveLength(2)
  },
)

test('down --dry-run names what down deletes, and changes nothing', async () => {
  const { ok, names } = await running()
  const dry = await ok('down shop --dry-run --json')
  expect([names().length, dry.calls.filter((call) => !/^(Describe|Get|List)/.test(call))]).toEqual([2, []])
  const planned = JSON.parse(dry.outputs.removed)
  expect(planned.instances).toHaveLength(2)
  // Root volumes go with their machines.
  const { volumes: _, ...removed } = JSON.parse((await ok('down shop --json')).outputs.removed)
  expect(planned).toMatchObject(removed)
})

test('on a terminal, down gives ten seconds to keep a cluster that has days left, and asks nothing', async () => {
  const { ok, run, names } = await start({ terminal: { columns: 120, rows: 40 } })
  await ok(`up shop ${ONE} --ttl 90d`)
  const kept = await run('down shop', { signal: 'SIGINT', at: { seconds: 9 } })
  expect(kept.text).toBe(
    'You are using AWS account 123456789012 in eu-west-1.\nshop has 2 machines and expires in 89 days. Deleting it in 10 s. Press Ctrl-C to keep it.\n\nCancelled. Nothing was deleted.\n',
  )
  expect([kept.exitCode, kept.calls.filter(isChange), names().length]).toEqual([130, [], 2])
  expect((await ok('down shop --dry-run')).text).not.toContain('Deleting it in')
  await ok('down shop')
  expect(names()).toEqual([])
})

test.each([
  ['--ttl 23h', ''],
  ['--ttl 90d', '--plain'],
  ['--ttl 90d', '--json'],
  ['--protect', '--protect=false'],
])('on a terminal, a cluster with %s is deleted at once by down %s', async (created, options) => {
  const { ok, names } = await start({ terminal: { columns: 120, rows: 40 } })
  await ok(`up shop ${ONE} ${created}`)
  expect((await ok(`down shop ${options}`)).text).not.toContain('Deleting it in')
  expect(names()).toEqual([])
})

test('a run that is refused does not advise to delete the cluster', async () => {
  const { ok, refused, run } = await running()
  await ok('backup shop --backup-to s3://acme')
  expect(await refused('up shop --restore-from s3://acme/shop', 'cluster-exists')).not.toMatch(/down shop/)
  expect(await refused('up shop --vpc-id vpc-0123456789abcdef0', 'vpc-missing')).not.toMatch(/down shop/)
  await run('save shop --as golden', { signal: 'SIGKILL', at: /CreateImage/ })
  expect(await refused('backup shop', 'unfinished-work')).not.toMatch(/down shop/)
})

test('a typo in the name creates no second cluster', async () => {
  const { ok, refused, names } = await running(ONE, 'staging')
  await refused('up stagin --ttl 30d', 'cluster-name-typo', '"staging"')
  await refused('up stagnig', 'cluster-name-typo', '"staging"')
  expect((await ok(`up stagin ${ONE}`)).text).toMatch(/this creates a new one: did you mean "staging"\?/)
  expect((await ok('up staging2')).text).not.toMatch(/did you mean "staging"/)
  expect(names('staging2')).toHaveLength(6)
})

test('verify and kubeconfig answer a typo in the name with a suggestion alone', async () => {
  const { refused } = await running(ONE, 'staging')
  await refused('kubeconfig stagin -- true', 'kubeconfig-missing', '"staging"')
  const text = await refused('verify stagin', 'cluster-missing', '"staging"')
  expect(text).not.toMatch(/ha-report|failed the selected checks/)
})

test('a sweep that can’t delete an expired cluster fails', async () => {
  const { run, wait, world } = await running(`${ONE} --ttl 2h`)
  await wait('3h')
  Object.assign(world, {
    userPolicy: { Statement: [{ Effect: 'Allow', NotAction: ['iam:DeleteRole'], Resource: ['*'] }] },
  })
  expect(await run('sweep')).toMatchObject({ exitCode: 1, text: expect.stringContaining('iam:DeleteRole') })
})

test('a sweep warns about a save to delete that does not exist', async () => {
  const { ok } = await start()
  expect((await ok('sweep --delete-saved golden')).text).toContain('has no saved cluster golden')
})

test('keep-existing and only-own keep a protected cluster without an error, unless the user lifts the protection', async () => {
  const { ok, names } = await running(`${ONE} --protect`)
  expect((await ok('uses teardown shop --keep-existing=true')).text).toContain('it is protected')
  await ok('down shop --keep-existing')
  await ok('down shop --only-own')
  expect(names()).toHaveLength(2)
  await ok('down shop --only-own --protect=false')
  expect(names()).toEqual([])
})

test('a policy that somebody has added to a role blocks down, but not the sweep', async () => {
  const { ok, run, call, wait, world } = await running(`${ONE} --ttl 1h`)
  const PolicyDocument = JSON.stringify({
    Statement: { Effect: 'Allow', Action: 's3:GetObject', Resource: '*' },
  })
  await call('iam', 'PutRolePolicy', {
    RoleName: 'rke2-shop-eu-west-1',
    PolicyName: 'theirs',
    PolicyDocument,
  })
  expect([(await run('down shop --timeout 1m')).exitCode, world.roles.size]).toEqual([1, 1])
  await wait('2h')
  await ok('sweep')
  expect(world.roles.size).toBe(0)
})

test('down fails if AWS accepts each deletion of a parameter, but keeps it', async () => {
  const { run, before } = await running()
  before('ssm', 'DeleteParameters', (input) => {
    input.Names = input.Names.map((name) => name.replace(/\/token$/, '/other'))
  })
  expect(await run('down shop')).toFailWith('resources-left', '/rke2-action/shop/token')
})
