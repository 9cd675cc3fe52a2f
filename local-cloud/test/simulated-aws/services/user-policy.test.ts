import { expect, test } from '@jest/globals'
import { policySchema } from '../../../src/simulated-aws/world/policy.ts'
import { startCloud } from './start-cloud.ts'

const only = (...actions: string[]) =>
  policySchema.parse(JSON.stringify({ Statement: { Effect: 'Allow', Action: actions, Resource: '*' } }))

test('a policy limits the account’s user, who is named in the error', async () => {
  const { call } = startCloud({ userPolicy: only('ec2:DescribeInstances', 'ec2:DescribeVpcs') })
  await expect(call('ec2', 'DescribeInstances')).resolves.toMatchObject({ Reservations: [] })
  await expect(call('ec2', 'DescribeSubnets')).rejects.toThrow(
    /User: arn:aws:iam::123456789012:user\/local-cloud is not authorized to perform: ec2:DescribeSubnets on resource: \* /,
  )
  // Needs no permission on AWS either.
  await expect(call('sts', 'GetCallerIdentity')).resolves.toMatchObject({ Account: '123456789012' })
})

test('without one it may do everything', async () => {
  await expect(startCloud().call('ec2', 'DescribeSubnets')).resolves.toBeDefined()
})

test('a condition finds a tag in any case, but aws:TagKeys and EC2 keep the spelling, and a role has only the last one', async () => {
  const create = (Condition: object) => {
    const Statement = { Effect: 'Allow', Action: '*', Resource: '*' }
    const denial = { Effect: 'Deny', Action: 'ec2:CreateVpc', Resource: '*', Condition }
    const { call } = startCloud({
      userPolicy: policySchema.parse(JSON.stringify({ Statement: [Statement, denial] })),
    })
    return {
      call,
      vpc: call('ec2', 'CreateVpc', {
        CidrBlock: '10.9.0.0/16',
        TagSpecifications: [{ ResourceType: 'vpc', Tags }],
      }),
    }
  }
  const Tags = ['Team', 'TEAM'].map((Key) => ({ Key, Value: 'a' }))
  await expect(create({ StringEquals: { 'aws:RequestTag/team': 'a' } }).vpc).rejects.toThrow('explicit deny')
  const { call, vpc } = create({ 'ForAnyValue:StringEquals': { 'aws:TagKeys': 'team' } })
  expect((await vpc).Vpc.Tags).toEqual(Tags)
  const role = await call('iam', 'CreateRole', {
    RoleName: 'r',
    AssumeRolePolicyDocument: '{"Statement":[]}',
    Tags,
  })
  expect(role.Role.Tags).toEqual(Tags.slice(1))
})
