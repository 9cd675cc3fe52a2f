import { CreateRoleCommand } from '@aws-sdk/client-iam'
import { expect, test } from '@jest/globals'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import type { Context } from '../../../src/context/context.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { inviteWith } from '../../../src/features/own-machines/invite-machines.ts'
import { sweep } from '../../../src/features/sweep/sweep-clusters.ts'
import { removalOf, tearDown } from '../../phases/removal.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const SETTINGS = { servers: 1, agents: 0, ttl: 1, 'iam-path': '/team-a/nodes/' }
const ARN = 'arn:aws:iam::123456789012'

const later = (context: Context) => ({
  ...removalOf(context),
  clock: { ...context.clock, now: () => context.clock.now() + 5 * 3_600_000 },
})

test('role and profile are created below the path, and a teardown finds them without the input', async () => {
  const { world, context } = await fakeCluster(SETTINGS)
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
  const { world, context } = await fakeCluster({ ...SETTINGS, machines: 'own', 'iam-path': path })
  await expect(runPhases([inviteWith({})], context)).rejects.toFailWith(
    'role-name-too-long',
    /^iam-path: .* 64 /,
    'shorter',
  )
  expect(world.roles.size).toBe(0)
})

test('a sweep finds them by name and tag, and keeps an untagged role with a similar name', async () => {
  const { world, context } = await fakeCluster(SETTINGS)
  const { iam } = context.aws
  const stranger = { RoleName: 'rke2-other-eu-west-1', AssumeRolePolicyDocument: '{"Statement":[]}' }
  await iam.send(new CreateRoleCommand({ ...stranger, Path: '/rke2-action/' }))
  await runPhases([provisionNodes], context)
  const { failures } = await sweep(later(context))
  expect(failures).toEqual([])
  expect([...world.roles.keys(), ...world.profiles.keys()]).toEqual(['rke2-other-eu-west-1'])
})
