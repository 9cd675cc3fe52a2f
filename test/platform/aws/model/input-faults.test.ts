import { ElasticLoadBalancingV2Client } from '@aws-sdk/client-elastic-load-balancing-v2'
import { expect, test } from '@jest/globals'
import { inputFaults } from './input-faults.ts'

test.each<[string, Parameters<typeof inputFaults>, string[]]>([
  [
    'a valid request',
    ['elbv2', 'CreateTargetGroup', { Name: 'a', HealthCheckIntervalSeconds: 10, Port: undefined }],
    [],
  ],
  [
    'a member that the SDK would drop',
    ['elbv2', 'CreateTargetGroup', { Name: 'a', IntervalSeconds: 10 }],
    ['IntervalSeconds: Member must be known'],
  ],
  [
    'the same in a nested structure',
    ['ec2', 'RunInstances', { MinCount: 1, MaxCount: 1, MetadataOptions: { HopLimit: 1 } }],
    ['MetadataOptions.HopLimit: Member must be known'],
  ],
  [
    'another type',
    ['ssm', 'SendCommand', { DocumentName: 'AWS-RunShellScript', Parameters: { commands: 'true' } }],
    ['Parameters["commands"]: Member must be of type list, not "true"'],
  ],
  ['a missing member', ['ssm', 'PutParameter', { Name: '/a' }], ['Value: Member must not be null, not null']],
  [
    'a value outside its enum',
    ['elbv2', 'CreateTargetGroup', { Name: 'a', TargetType: 'machine' }],
    ['TargetType: Member must satisfy enum value set: [instance, ip, lambda, alb], not machine'],
  ],
  [
    'interfaces without a filter',
    ['ec2', 'DescribeNetworkInterfaces', { Filters: [{ Name: 'description', Values: ['ELB'] }] }],
    [expect.stringContaining('give MaxResults')],
  ],
  [
    'an operation without a model',
    ['ec2', 'CreateFleet', {}],
    ["is not in local-cloud/src/simulated-aws/wire/operations.json, so it can't be validated"],
  ],
])('%s', (_, call, faults) => {
  expect(inputFaults(...call)).toEqual(faults)
})

test('the validation covers every client, since send can’t be replaced', () => {
  const client = new ElasticLoadBalancingV2Client({ region: 'eu-west-1' })
  expect(() => Object.assign(client, { send: () => ({}) })).toThrow('answering.ts')
})
