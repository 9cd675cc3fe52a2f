import { CreateSecurityGroupCommand } from '@aws-sdk/client-ec2'
import { expect, test } from '@jest/globals'
import { runTeardown } from '../../../src/actions/teardown/operation.ts'
import { stepIo } from '../../operations/step-io.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const options = { 'aws-region': 'eu-west-1', timeout: 20, 'on-busy': 'fail', 'only-own': false } as const

async function tearDown(name: string, standing: readonly string[]) {
  const { context } = await fakeCluster()
  for (const cluster of standing)
    await context.aws.ec2.send(
      new CreateSecurityGroupCommand({
        GroupName: `${cluster}-nodes`,
        Description: 'between the nodes',
        TagSpecifications: [
          { ResourceType: 'security-group', Tags: [{ Key: 'rke2-action:cluster', Value: cluster }] },
        ],
      }),
    )
  const { io, lines } = stepIo()
  await runTeardown({ 'cluster-name': name, ...options }, io)
  return lines.filter((line) => line.startsWith('notice'))
}

test.each([
  [
    'pr-24',
    /pr-24 was found in eu-west-1: did you mean "pr-42"\? Existing clusters: pr-42, staging\. Check aws-region/,
  ],
  ['demo', /demo was found in eu-west-1\. Existing clusters: pr-42, staging\./],
])('a teardown of %s, which does not exist, lists the existing clusters', async (name, output) => {
  expect(await tearDown(name, ['pr-42', 'staging'])).toEqual([expect.stringMatching(output)])
})

test('a teardown of an existing cluster does not mention others', async () => {
  expect(await tearDown('pr-42', ['pr-42', 'staging'])).toEqual([])
})

test('a teardown in a region without clusters says so', async () => {
  expect(await tearDown('pr-42', [])).toEqual([expect.stringContaining('The region has no clusters.')])
})
