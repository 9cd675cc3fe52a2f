import { describe, expect, test } from '@jest/globals'
import { after, ONE, running, type start } from './running.ts'

const SIX = 'provision-nodes+bootstrap-first-server+join-servers+join-agents+install-cilium+verify-ha'

describe('rke2-version on a running cluster', () => {
  const OLDER = `${ONE} --rke2-version v1.35`

  test.each([
    ['up', 'v1.36', 'upgrade shop --rke2-version v1.36'],
    ['up', 'v1.35.99', 'upgrade shop --rke2-version v1.35.99+rke2r1'],
    ['up', 'v1.34', 'can’t be downgraded'],
    ['uses provision-nodes', 'v1.36', 'leave out rke2-version'],
  ])('%s refuses %s, and neither extends nor deletes the cluster', async (command, version, advice) => {
    const { refused } = await running(OLDER)
    const line = `${command} shop --rke2-version ${version} --ttl 30d --teardown always`
    await refused(line, 'version-mismatch', 'runs RKE2 v1.35', advice)
  })

  test.each(['--rke2-version v1.35', '--rke2-version latest', ''])(
    'a repair accepts "%s"',
    async (option) => {
      const { ok, lose, machines } = await running(OLDER)
      const [{ version }] = machines()
      await lose('shop-agent-1')
      await ok(`up shop ${option} --checks api`)
      expect(machines().map((machine) => machine.version)).toEqual([version, version])
    },
  )

  test('is refused while an agent is behind, and accepted after the upgrade', async () => {
    const { account, machines, ok, refused } = await running(OLDER)
    await ok('upgrade shop --rke2-version v1.36 --checks api')
    await ok('up shop --rke2-version v1.36 --checks api')
    const groups = [
      { version: machines()[0].version, names: [['shop-server-1']] },
      { version: 'v1.35.4+rke2r1', names: [['shop-agent-1']] },
    ]
    account.scripts['running-nodes'] = () => ({ leads: true, groups })
    await refused(
      'up shop --rke2-version v1.36',
      'version-mismatch',
      'v1.35.4+rke2r1 and v1.36',
      'upgrade shop',
    )
  })

  test('is an obstacle in a plan, which shows the upgrade', async () => {
    const { outputs, text } = await (await running(OLDER)).ok('plan shop --rke2-version v1.36 --json')
    expect(JSON.parse(outputs.obstacles)).toEqual([expect.stringContaining('not v1.36')])
    expect(text).toContain('Plan for upgrade')
  })
})

describe('a fixed setting', () => {
  test('is refused with all the others, before another setting is stored', async () => {
    const { account, refused } = await running()
    const stored = account.readParameter('/rke2-action/settings.shop/1')
    const line = 'up shop --storage none --service-cidr 10.45.0.0/16 --volume-size 50'
    await refused(line, 'settings-invalid', 'storage: ', 'service-cidr: ')
    expect(account.readParameter('/rke2-action/settings.shop/1')).toBe(stored)
  })

  test.each([
    [ONE, '--pod-security privileged --isolate=false', '--pod-security restricted'],
    [`${ONE} --rke2-config 'profile: cis'`, '--pod-security restricted', '--pod-security privileged'],
  ])('may name what is in effect by default: %s', async (created, same, other) => {
    const { ok, refused } = await running(created)
    expect((await ok(`up shop ${same} --checks api`)).text).not.toMatch(/not applied|new setting/)
    await refused(`up shop ${other}`, 'settings-invalid', 'pod-security: a running cluster')
  })
})

describe('a pending setting', () => {
  type Played = Awaited<ReturnType<typeof start>>
  const pendingAfter = async ({ ok }: Played, line: string) => {
    const { outputs } = await ok(`${line} --checks api`)
    return /pending: ([^;]*)/.exec(outputs.caveats)?.[1]
  }

  test.each(
    [
      ['agent-instance-type', 'm7i.large'],
      ['agent-capacity-type', 'spot'],
      ['node-groups', "'[{name: agents, count: 1, capacity-type: spot}]'", 'agent-capacity-type'],
    ].map(([input, value, name = input]) => [input, value, name]),
  )('%s is a caveat of every run, until the agent is replaced', async (input, value, name) => {
    const played = await running()
    expect(await pendingAfter(played, `uses cluster shop --${input} ${value}`)).toBe(name)
    expect(await pendingAfter(played, `uses cluster shop --${input} ${value}`)).toBe(name)
    expect(await pendingAfter(played, 'uses verify-ha shop')).toBe(name)
    await played.lose('shop-agent-1')
    expect(await pendingAfter(played, 'uses cluster shop')).toBeUndefined()
  })

  test('is no caveat once it is taken back', async () => {
    const played = await running()
    expect(await pendingAfter(played, 'uses cluster shop --volume-size 50 --tags team=shop')).toBe(
      'volume-size, tags',
    )
    expect(await pendingAfter(played, 'uses cluster shop --volume-size 60')).toBe('volume-size, tags')
    expect(
      await pendingAfter(played, `uses cluster shop --volume-size 30 --config 'tags: ""'`),
    ).toBeUndefined()
  })

  test('that needs a restart is a caveat until the upgrade', async () => {
    const played = await running()
    expect(await pendingAfter(played, "uses cluster shop --rke2-config 'debug: true'")).toBe('rke2-config')
    expect(await pendingAfter(played, 'uses upgrade shop')).toBeUndefined()
  })

  test('registries are a caveat until all nodes are restarted', async () => {
    const played = await running()
    const option = "--registries '{mirrors: {docker.io: {endpoint: [https://mirror.example]}}}'"
    expect(await pendingAfter(played, `uses cluster shop ${option}`)).toBe('registries')
    expect(await pendingAfter(played, 'uses upgrade shop')).toBe('registries')
    expect(await pendingAfter(played, 'uses upgrade shop --restart true')).toBeUndefined()
  })

  test('fewer agents are a caveat until scale has removed one', async () => {
    const played = await running('--servers 1 --agents 2')
    expect(await pendingAfter(played, 'uses cluster shop --agents 1')).toBe('agents')
    await played.ok('scale shop --agents 1')
    expect(await pendingAfter(played, 'uses verify-ha shop')).toBeUndefined()
  })

  test('given to provision-nodes is a caveat of verify-ha', async () => {
    const { ok } = await running()
    const { outputs } = await ok(`uses ${SIX} shop --image ubuntu-22.04 --verify-ha:checks api`)
    expect(outputs.caveats).toContain('pending: image')
  })

  test('is not one that a new cluster was created with, nor that its copy has', async () => {
    const options =
      "--volume-size 50 --tags team=shop --node-setup 'echo hello' --server-instance-type m7i.large"
    const played = await after(`up shop ${ONE} --checks api ${options}`)
    expect(await pendingAfter(played, `uses cluster shop ${options}`)).toBeUndefined()
    await played.ok('save shop --as golden')
    expect(await pendingAfter(played, 'uses cluster test --from golden')).toBeUndefined()
  })
})
