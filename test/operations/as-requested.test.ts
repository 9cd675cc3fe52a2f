import { describe, expect, test } from '@jest/globals'
import { after, ONE, running, type start } from './running.ts'

const SIX = 'provision-nodes+bootstrap-first-server+join-servers+join-agents+install-cilium+verify-ha'

describe('rke2-version on a running cluster', () => {
  const OLDER = `${ONE} --rke2-version v1.35`

  test.each([
    ['up', 'v1.34', 'can’t be downgraded'],
    ['uses provision-nodes', 'v1.36', 'the root action with rke2-version: v1.36'],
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

  test('is refused by provision-nodes while an agent is behind', async () => {
    const { account, machines, ok, refused } = await running(OLDER)
    await ok('upgrade shop --rke2-version v1.36 --checks api')
    await ok('up shop --rke2-version v1.36 --checks api')
    const groups = [
      { version: machines()[0].version, names: [['shop-server-1']] },
      { version: 'v1.35.4+rke2r1', names: [['shop-agent-1']] },
    ]
    account.scripts['running-nodes'] = () => ({ leads: true, groups })
    await refused(
      'uses provision-nodes shop --rke2-version v1.36',
      'version-mismatch',
      'v1.35.4+rke2r1 and v1.36',
    )
  })

  test('is an obstacle in a plan only if it is a downgrade', async () => {
    const { ok } = await running(OLDER)
    const plan = async (version) => (await ok(`plan shop --rke2-version ${version} --json`)).outputs
    expect(await plan('v1.36')).toMatchObject({ obstacles: '[]', changes: '4' })
    expect(JSON.parse((await plan('v1.34')).obstacles)).toEqual([expect.stringContaining('not v1.34')])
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

  const store = async (played: Played, options: string) => {
    await played.ok(`uses provision-nodes+join-servers shop --config '${options}'`)
    return pendingAfter(played, 'uses verify-ha shop')
  }

  test.each([
    ['agent-instance-type: m7i.large', 'agent-instance-type'],
    ['agent-capacity-type: spot', 'agent-capacity-type'],
    ['node-groups: [{name: agents, count: 1, capacity-type: spot}]', 'agent-capacity-type'],
    ['rke2-config: {debug: true}', 'rke2-config'],
    ['registries: {mirrors: {docker.io: {endpoint: [https://mirror.example]}}}', 'registries'],
    ['tags: team=shop', 'tags'],
    ['server-labels: team=shop', 'server-labels'],
  ])('%s of the six actions is a caveat, and shown by list, until up has run', async (config, name) => {
    const played = await running()
    expect(await store(played, config)).toBe(name)
    expect((await played.ok('list')).text).toContain(`pending: ${name}`)
    expect(await pendingAfter(played, 'uses cluster shop')).toBeUndefined()
  })

  test('is no caveat once it is taken back', async () => {
    const played = await running()
    expect(await store(played, 'volume-size: 50')).toBe('volume-size')
    expect(await store(played, 'volume-size: 60')).toBe('volume-size')
    expect(await store(played, 'volume-size: 30')).toBeUndefined()
  })

  test('fewer agents are a caveat until a run with that size has removed one', async () => {
    const played = await running('--servers 1 --agents 2')
    expect(await store(played, 'agents: 1')).toBe('agents')
    expect(await pendingAfter(played, 'uses cluster shop')).toBe('agents')
    expect(await pendingAfter(played, 'uses cluster shop --agents 1')).toBeUndefined()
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
