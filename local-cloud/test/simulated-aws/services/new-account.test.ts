import { DescribeInstanceTypesCommand, EC2Client } from '@aws-sdk/client-ec2'
import {
  CreateLoadBalancerCommand,
  ElasticLoadBalancingV2Client,
} from '@aws-sdk/client-elastic-load-balancing-v2'
import { afterEach, expect, test } from '@jest/globals'
import { systemClock } from '../../../../src/runtime/clock.ts'
import { authorityOf } from '../../../src/simulated-aws/services/authority.ts'
import { startWireServer, type WireServer } from '../wire/wire-server.ts'
import { errorCode, startCloud, UBUNTU } from './start-cloud.ts'

let wire: WireServer | undefined
afterEach(() => wire?.close())

test('a new account may launch six types, after some minutes of validation, and 5 vCPUs', async () => {
  let time = Date.now()
  const clock = { ...systemClock, now: () => time }
  const { world, launch } = startCloud({ isNewAccount: true, speed: 10, clock })
  await expect(launch()).rejects.toMatchObject({
    code: 'InvalidParameterCombination',
    message: expect.stringContaining('not eligible for Free Tier'),
  })
  // A dry run shows the free plan, but not the validation.
  expect(await errorCode(launch({ DryRun: true }))).toBe('InvalidParameterCombination')
  const free = { InstanceType: 'm7i-flex.large' }
  expect(await errorCode(launch({ ...free, DryRun: true }))).toBe('DryRunOperation')
  expect(await errorCode(launch(free))).toBe('PendingVerification')
  time += 17_000
  expect(await errorCode(launch(free))).toBe('PendingVerification')
  time += 2_000
  await launch(free)
  await launch(free)
  expect(await errorCode(launch(free))).toBe('VcpuLimitExceeded')
  expect(world.instances.size).toBe(2)
})

test('AWS’s own errors reach the SDK: no load balancers, and any other refusal', async () => {
  const { world, overHttp, launch } = startCloud({ isNewAccount: true })
  wire = await startWireServer(overHttp, { authority: authorityOf(world) })
  const settings = {
    endpoint: wire.endpoint,
    region: world.region,
    credentials: world.userKey,
    maxAttempts: 1,
  }
  const elb = new ElasticLoadBalancingV2Client(settings)
  const create = new CreateLoadBalancerCommand({
    Name: 'one',
    Type: 'network',
    Subnets: [...world.network.subnets.keys()].slice(0, 1),
  })
  await expect(elb.send(create)).rejects.toMatchObject({
    name: 'OperationNotPermittedException',
    message: expect.stringMatching(/^This AWS account currently does not support creating load balancers\./),
  })
  const ec2 = new EC2Client(settings)
  const Filters = [{ Name: 'free-tier-eligible', Values: ['true'] }]
  const { InstanceTypes = [] } = await ec2.send(new DescribeInstanceTypesCommand({ Filters }))
  expect(InstanceTypes).toHaveLength(6)
  world.faults.inject({
    name: 'refuse:DescribeInstanceTypes/Blocked',
    count: 1,
    message: 'No = @ you: don’t',
  })
  await expect(ec2.send(new DescribeInstanceTypesCommand({}))).rejects.toMatchObject({
    name: 'Blocked',
    message: 'No = @ you: don’t',
  })
  await ec2.send(new DescribeInstanceTypesCommand({}))
  // A dry run knows nothing of a hold on the account, so the fault waits for a launch.
  world.faults.inject({ name: 'refuse:RunInstances/Blocked', count: 1 })
  const machine = { ImageId: UBUNTU, InstanceType: 't3.small' }
  expect(await errorCode(launch({ ...machine, DryRun: true }))).toBe('DryRunOperation')
  expect(await errorCode(launch(machine))).toBe('Blocked')
})
