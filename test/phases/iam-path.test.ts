import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { CreateRoleCommand } from '@aws-sdk/client-iam'
import { expect, test } from '@jest/globals'
import type { Context } from '../../src/context/context.ts'
import { runPhases } from '../../src/context/phase.ts'
import type { PolicyRole } from '../../src/decisions/permissions/permission.ts'
import { inviteWith } from '../../src/features/own-machines/phases/invite-machines.ts'
import { planCluster } from '../../src/operations/plan/plan-cluster.ts'
import { sweep } from '../../src/operations/sweep/sweep-clusters.ts'
import { provisionNodes } from '../../src/phases/provision-nodes.ts'
import { teardown } from '../../src/phases/teardown.ts'
import { recordedCluster } from '../simulator/recorded-cluster.ts'
import { removalOf, tearDown } from './removal.ts'
import { assumePolicies, asUser } from './role-session.ts'

const SETTINGS = { servers: 1, agents: 0, ttl: 1, 'iam-path': '/team-a/nodes/' }
const ARN = 'arn:aws:iam::123456789012'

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

test('role and profile are created below the path, and a teardown finds them without the input', async () => {
  const { world, context } = await recordedCluster(SETTINGS)
  await runPhases([provisionNodes], context)
  expect([...world.roles.values(), ...world.profiles.values()].map(({ arn }) => arn)).toEqual([
    `${ARN}:role/team-a/nodes/rke2-pr-42-eu-west-1`,
    `${ARN}:role/team-a/nodes/rke2-pr-42-euwest1-a`,
    `${ARN}:instance-profile/team-a/nodes/rke2-pr-42-eu-west-1`,
    `${ARN}:instance-profile/team-a/nodes/rke2-pr-42-euwest1-a`,
  ])
  const { residue } = await tearDown(context)
  expect(Object.values(residue).flat()).toEqual([])
  expect([world.roles.size, world.profiles.size]).toEqual([0, 0])
})

test('a path that is too long for the role of own machines is refused before anything is created', async () => {
  const path = '/platform-engineering/kubernetes/production/nodes/'
  const { world, context } = await recordedCluster({ ...SETTINGS, machines: 'own', 'iam-path': path })
  await expect(runPhases([inviteWith({})], context)).rejects.toFailWith(
    'role-name-too-long',
    /^iam-path: .* 64 /,
    'shorter',
  )
  expect(world.roles.size).toBe(0)
})

test('a sweep finds them by name and tag, and keeps an untagged role with a similar name', async () => {
  const { world, context } = await recordedCluster(SETTINGS)
  const { iam } = context.aws
  const stranger = { RoleName: 'rke2-other-eu-west-1', AssumeRolePolicyDocument: '{"Statement":[]}' }
  await iam.send(new CreateRoleCommand({ ...stranger, Path: '/rke2-action/' }))
  await runPhases([provisionNodes], context)
  const { failures } = await sweep(later(context))
  expect(failures).toEqual([])
  expect([...world.roles.keys(), ...world.profiles.keys()]).toEqual(['rke2-other-eu-west-1'])
})

test('the command in the README adapts the policies to the path', async () => {
  const { world, context, contextOf } = await recordedCluster(SETTINGS)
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
