import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { teardown } from '../../../src/actions/teardown/teardown.ts'
import type { Context } from '../../../src/context/context.ts'
import { runPhases } from '../../../src/context/phase.ts'
import type { PolicyRole } from '../../../src/decisions/permissions/permission.ts'
import { planCluster } from '../../../src/features/plan/plan-cluster.ts'
import { sweep } from '../../../src/features/sweep/sweep-clusters.ts'
import { removalOf, tearDown } from '../../phases/removal.ts'
import { assumePolicies, asUser } from '../../phases/role-session.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const SETTINGS = { servers: 1, agents: 0, ttl: 1, 'iam-path': '/team-a/nodes/' }

const later = (context: Context) => ({
  ...removalOf(context),
  clock: { ...context.clock, now: () => context.clock.now() + 5 * 3_600_000 },
})

/** A policy after the command in policies/README.md has adapted it to this path. */
function followed(role: PolicyRole): string {
  const [, command] =
    /```sh\n(sed .*) policies\/deploy\.json\n```/.exec(readFileSync('policies/README.md', 'utf8')) ?? []
  return execFileSync('bash', ['-c', `${command} policies/${role}.json`], { encoding: 'utf8' })
}

test('the command in the README adapts the policies to the path', async () => {
  const { world, context, contextOf } = await fakeCluster(SETTINGS)
  const as = async (role: PolicyRole) => {
    const policy = followed(role)
    expect(JSON.stringify(JSON.parse(policy)).length).toBeLessThan(6144)
    await assumePolicies(world, [policy])
    return contextOf()
  }
  const deploy = await as('deploy')
  expect((await planCluster(deploy)).rights).toEqual({ policies: ['deploy'], denied: [], unclear: [] })
  await runPhases([provisionNodes], deploy)
  expect([...world.profiles.keys()]).toEqual(['rke2-pr-42-eu-west-1', 'rke2-pr-42-euwest1-a'])
  await teardown(removalOf(await as('teardown')))
  expect(world.profiles.size).toBe(0)
  await runPhases([provisionNodes], await as('deploy'))
  expect((await sweep(later(await as('sweep')))).failures).toEqual([])
  expect(world.profiles.size).toBe(0)
  // Without the command the run is denied.
  await assumePolicies(world, [readFileSync('policies/deploy.json', 'utf8')])
  await expect(runPhases([provisionNodes], contextOf())).rejects.toThrow(
    /iam:(CreateRole|CreateInstanceProfile)/,
  )
  asUser(world)
  await tearDown(context)
})
