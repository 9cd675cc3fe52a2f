import { expect, test } from '@jest/globals'
import { AwsFault } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { planCluster } from '../../../src/features/plan/plan-cluster.ts'
import { headlineOf, obstaclesOf } from '../../../src/features/plan/plan-markdown.ts'
import { wrapHandlers } from '../../simulator/account/wrap-handlers.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const FREE = { 'server-instance-type': ['m7i-flex.large'], 'agent-instance-type': ['m7i-flex.large'] }

async function newAccount(settings = {}, watch = undefined) {
  const cluster = await fakeCluster({ servers: 1, agents: 1, ...settings }, watch)
  Object.assign(cluster.world, { isNewAccount: true })
  /** The error that a run ends with. No machine may start afterwards. */
  const refusal = async (context = cluster.context) => {
    const error = await runPhases([provisionNodes], context).then(
      () => undefined,
      (reason) => reason,
    )
    const { size } = cluster.world.instances
    const launches = cluster.calls.get('RunInstances')
    await context.clock.sleep(300)
    expect([cluster.world.instances.size, cluster.calls.get('RunInstances')]).toEqual([size, launches])
    return error
  }
  return { ...cluster, refusal }
}

test('the way through a new account: each refusal says what to do next, and the last run works', async () => {
  const { world, calls, lines, refusal, contextOf } = await newAccount()
  expect(await refusal()).toFailWith(
    'launch-refused',
    /server t3\.large.*agent t3\.large.*Free Tier/,
    /server-instance-type: m7i-flex.*agent-instance-type: m7i-flex.*Nothing was changed/,
  )
  expect([...calls.keys()].filter((call) => /^(Create|Put)/.test(call))).toEqual([])

  expect(await refusal(contextOf(FREE))).toFailWith('aws-refused', 'AWS Support', 'balancer: none')
  expect(world.instances.size).toBe(0)

  const without = contextOf({ ...FREE, balancer: 'none' })
  await runPhases([provisionNodes], without)
  expect(lines.join('\n')).toMatch(/AWS to validate this account: .*usually takes minutes/)
  expect([...world.instances.values()].map(({ type, state }) => `${type} ${state}`)).toEqual([
    'm7i-flex.large running',
    'm7i-flex.large running',
  ])
})

test('a role that may not try a launch without the cluster’s security group meets the free plan at the launch', async () => {
  const deny = ({ DryRun }, { operation }) => {
    if (operation === 'RunInstances' && DryRun) throw new AwsFault('UnauthorizedOperation', 'You may not')
  }
  const watch = (_, handlers) => wrapHandlers(handlers, deny)
  const { world, refusal } = await newAccount({ balancer: 'none' }, watch)
  expect(await refusal()).toFailWith(
    'launch-refused',
    /pr-42-(server|agent)-1.*Free Tier/,
    'server-instance-type: m7i-flex.large',
  )
  expect(world.instances.size).toBe(0)
})

test('an account that AWS validates for longer: the run ends after ten minutes, and says what to wait for', async () => {
  const { world, refusal } = await newAccount({ ...FREE, balancer: 'none' })
  world.faults.inject({ name: 'refuse:RunInstances/PendingVerification', count: 100_000 })
  expect(await refusal()).toFailWith('timeout', '600 s', 'PendingVerification', /→ .*email/)
  expect(world.instances.size).toBe(0)
})

test('a refused launch stops those that have not begun', async () => {
  const groups = Array.from({ length: 8 }, (_, at) => ({
    name: `group-${at}`,
    count: 1,
    'instance-type': ['t3.large'],
  }))
  const { world, refusal } = await newAccount({ agents: undefined, 'node-groups': groups, balancer: 'none' })
  Object.assign(world, { isNewAccount: false })
  world.faults.inject({ name: 'refuse:RunInstances/Blocked', count: 1 })
  expect(await refusal()).toFailWith('launch-refused', /pr-42-server-1.*blocked/, 'Open a case')
  expect(world.instances.size).toBeLessThan(8)
})

test('plan foresees the free plan, and ends with it', async () => {
  const { context } = await newAccount()
  const plan = await planCluster(context)
  expect(headlineOf(plan)).toBe('this would fail for pr-42: 1 problem to fix first')
  expect(obstaclesOf(plan)[0]).toMatch(
    /^ec2:RunInstances server t3\.large and .* are refused: .* → .*m7i-flex\.large/,
  )
})

test('the free plan is found before a VPC is created, also by plan', async () => {
  const { context, calls, refusal } = await newAccount({ 'create-vpc': true })
  expect(await refusal()).toFailWith('launch-refused', 'Free Tier', 'Nothing was changed')
  expect([...calls.keys()].filter((call) => /^(Create|Put)/.test(call))).toEqual([])
  expect(obstaclesOf(await planCluster(context))).toEqual([expect.stringContaining('m7i-flex.large')])
})

test('a region without a default VPC is no obstacle for a new VPC', async () => {
  const { context, world } = await fakeCluster({ servers: 1, agents: 0, 'create-vpc': true })
  world.network.subnets.clear()
  expect(obstaclesOf(await planCluster(context))).toEqual([])
  await runPhases([provisionNodes], context)
  expect(world.instances.size).toBe(1)
})
