import { setImmediate } from 'node:timers/promises'
import { AuthorizeSecurityGroupIngressCommand, CreateSecurityGroupCommand } from '@aws-sdk/client-ec2'
import { DeleteParameterCommand, PutParameterCommand } from '@aws-sdk/client-ssm'
import { afterEach, expect, test } from '@jest/globals'
import { authorityOf } from '../../../local-cloud/src/simulated-aws/services/authority.ts'
import { policySchema } from '../../../local-cloud/src/simulated-aws/world/policy.ts'
import { startCloud } from '../../../local-cloud/test/simulated-aws/services/start-cloud.ts'
import { startWireServer } from '../../../local-cloud/test/simulated-aws/wire/wire-server.ts'
import { awsClients } from '../../../src/platform/aws/clients.ts'
import { createParameter, parameterTags } from '../../../src/platform/aws/parameters.ts'
import { saveEnv } from '../../save-env.mjs'
import { hurriedClock } from '../../simulator/virtual-time.ts'

const restoreEnv = saveEnv()
const closing: (() => unknown)[] = []
afterEach(async () => {
  restoreEnv()
  for (const close of closing.splice(0)) await close()
})

const OWN = { Null: { 'aws:ResourceTag/rke2-action:cluster': 'false' } }
const POLICY = {
  Version: '2012-10-17',
  Statement: [
    { Effect: 'Allow', Action: ['ssm:*', 'ec2:Create*'], Resource: '*' },
    { Effect: 'Allow', Action: 'ec2:AuthorizeSecurityGroupIngress', Resource: '*', Condition: OWN },
  ],
}

/** A cloud with AWS's delays, on a clock that advances only while the code under test waits. */
async function slowCloud() {
  const clock = hurriedClock(Date.now())
  const cloud = startCloud({ speed: 1, clock, userPolicy: policySchema.parse(JSON.stringify(POLICY)) })
  const server = await startWireServer(cloud.handlers, { authority: authorityOf(cloud.world) })
  closing.push(server.close)
  Object.assign(process.env, {
    AWS_ENDPOINT_URL: server.endpoint,
    AWS_ACCESS_KEY_ID: cloud.world.userKey.accessKeyId,
    AWS_SECRET_ACCESS_KEY: cloud.world.userKey.secretAccessKey,
  })
  const started = clock.now()
  const open = () => awsClients(cloud.world.region, { clock })
  return { cloud, open, secondsPassed: () => (clock.now() - started) / 1000 }
}

const groupOf = (value: string | undefined) => ({
  GroupName: 'nodes',
  Description: 'nodes',
  TagSpecifications: value
    ? [
        {
          ResourceType: 'security-group' as const,
          Tags: [{ Key: 'rke2-action:cluster', Value: value }],
        },
      ]
    : undefined,
})
const rule = { IpProtocol: 'tcp', FromPort: 1, ToPort: 1, IpRanges: [{ CidrIp: '10.0.0.0/8' }] }
const openTo = (GroupId: string | undefined) =>
  new AuthorizeSecurityGroupIngressCommand({ GroupId, IpPermissions: [rule] })

test('AccessDenied for a new resource is retried until IAM sees its tags', async () => {
  const { open, secondsPassed } = await slowCloud()
  const { ec2 } = open()
  const { GroupId } = await ec2.send(new CreateSecurityGroupCommand(groupOf('pr-42')))
  await ec2.send(openTo(GroupId))
  expect(secondsPassed()).toBeGreaterThanOrEqual(5)
})

test('AccessDenied is thrown after 20 s for a new resource, and at once for any other', async () => {
  const { open, secondsPassed } = await slowCloud()
  const { ec2 } = open()
  const { GroupId } = await ec2.send(new CreateSecurityGroupCommand(groupOf(undefined)))
  await expect(open().ec2.send(openTo(GroupId))).rejects.toFailWith('aws-refused', 'not authorized')
  expect(secondsPassed()).toBe(0)
  await expect(ec2.send(openTo(GroupId))).rejects.toFailWith('aws-refused', 'not authorized')
  expect(Math.floor(secondsPassed() / 10)).toBe(2)
})

const parameter = (more: object = {}) =>
  new PutParameterCommand({ Name: '/a', Value: 'b', Type: 'String', ...more })

test('a parameter with tags can be created again right after its deletion', async () => {
  const { open, secondsPassed } = await slowCloud()
  const { ssm } = open()
  const create = () =>
    createParameter(ssm, { name: '/a', value: 'b', type: 'String', description: '', tags: { a: 'b' } })
  expect(await create()).toBe(true)
  expect(await create()).toBe(false)
  await ssm.send(new DeleteParameterCommand({ Name: '/a' }))
  expect(await create()).toBe(true)
  expect(secondsPassed()).toBeLessThan(30)
  expect(await parameterTags(ssm, '/a')).toEqual({ a: 'b' })
})

test('concurrent updates of a parameter all succeed', async () => {
  const { open, cloud } = await slowCloud()
  // The first update lasts until the others have met it.
  cloud.world.clock.sleep = async () => {
    while (cloud.world.calls.get('ssm:PutParameter') < 3) await setImmediate()
    await setImmediate()
  }
  const written = [open(), open(), open()].map(({ ssm }) => ssm.send(parameter({ Overwrite: true })))
  expect((await Promise.all(written)).map(({ Version }) => Version).toSorted((a, b) => a - b)).toEqual([
    1, 2, 3,
  ])
  expect(cloud.world.calls.get('ssm:PutParameter')).toBeGreaterThan(3)
})
