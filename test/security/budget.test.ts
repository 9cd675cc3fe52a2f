import { readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { mayUseEbsKey } from '../../local-cloud/src/simulated-aws/services/ec2/ebs-key.ts'
import { stackWithoutBudget } from '../migrations/recordings.ts'
import { ONE } from '../operations/running.ts'
import { addImage } from '../phases/add-image.ts'
import { keyOf, MAIN, PULL_REQUEST, sessionOf } from './stack.ts'
import { withStack } from './with-stack.ts'

// What a run says about the limits of the stack. jobs.test.ts has IAM's own answers.

const obstaclesOf = ({ outputs }) => JSON.parse(outputs['obstacles']).join('\n')

test('up and plan name each parameter of the stack that refuses them, with a value that lets up pass', async () => {
  const { actAs, ok, refused, world, update } = await withStack({}, { PullRequestVpc: 'vpc-0123' })
  actAs(PULL_REQUEST)
  const [vpc] = world.network.vpcs.keys()
  // The second type is only tried if AWS lacks the first.
  const settings = `pr-1 ${ONE} --agent-instance-type t3.large,m6i.2xlarge --volume-size 101 --rke2-config '{image-credential-provider-config: /etc/ecr.yaml}'`
  const overrides = [
    'PullRequestInstanceTypes=t*.small,t*.medium,t*.large,c*.large,m*.large,m6i.2xlarge',
    'PullRequestVolumeSize=101',
    `PullRequestVpc=${vpc}`,
    'PullRequestEcr=true',
  ]
  for (const text of [
    await refused(`up ${settings}`, 'budget-exceeded'),
    obstaclesOf(await ok(`plan ${settings} --json`)),
  ])
    expect(overrides.filter((one) => !text.includes(`'${one}'`))).toEqual([])
  expect([world.securityGroups.size, world.profiles.size, world.parameters.size]).toEqual([1, 0, 0])
  await update(Object.fromEntries(overrides.map((one) => one.split('='))))
  actAs(PULL_REQUEST)
  await ok(`up ${settings}`)
})

test('PullRequestVpc allows a VPC of the cluster’s own, which reaches no other network', async () => {
  const { actAs, ok } = await withStack({}, { PullRequestVpc: 'vpc-0123' })
  actAs(PULL_REQUEST)
  expect(obstaclesOf(await ok('plan pr-2 --create-vpc --json'))).toBe('')
  await ok(`up pr-2 ${ONE} --create-vpc`)
})

test.each(['up', 'plan', 'down'])(
  '%s names PullRequestRegions when IAM refuses the region',
  async (command) => {
    const { actAs, refused } = await withStack({}, { PullRequestRegions: 'us-east-1' })
    actAs(PULL_REQUEST)
    await refused(`${command} pr-1`, 'aws-refused', 'PullRequestRegions')
  },
)

test('up and plan name PullRequestVolumeIops when IAM refuses the disks of an image', async () => {
  const { actAs, ok, refused, world } = await withStack()
  actAs(PULL_REQUEST)
  const id = addImage(world, {})
  const image = world.images.get(id)
  world.images.set(id, { ...image, disks: image.disks.map((disk) => ({ ...disk, type: 'gp3', iops: 4000 })) })
  const settings = `pr-1 ${ONE} --image ${id}`
  await refused(`up ${settings}`, 'aws-refused', 'PullRequestVolumeIops')
  expect(obstaclesOf(await ok(`plan ${settings} --json`))).toContain('PullRequestVolumeIops')
})

test('plan finds nothing missing or unclear under either role, with any teardown', async () => {
  const { actAs, ok } = await withStack()
  for (const role of [MAIN, PULL_REQUEST])
    for (const teardown of ['never', 'on-failure', 'always']) {
      actAs(role)
      const { outputs } = await ok(`plan pr-1 --teardown ${teardown} --json`)
      const { rights } = JSON.parse(readFileSync(outputs['plan-path'], 'utf8'))
      const policies = teardown === 'never' ? ['deploy'] : ['deploy', 'teardown']
      expect([role, outputs['obstacles'], rights]).toEqual([
        role,
        '[]',
        { policies, denied: [], unclear: [] },
      ])
    }
})

test('a stack without a budget limits neither the size nor the age of a cluster', async () => {
  const { actAs, ok, run, wait, names } = await withStack({}, {}, stackWithoutBudget())
  actAs(PULL_REQUEST)
  await ok(`up pr-1 ${ONE} --agent-instance-type m6i.2xlarge --volume-size 200 --ttl 7d`)
  await ok(`up pr-2 ${ONE}`)
  await ok('down pr-2')
  actAs(MAIN)
  expect(obstaclesOf(await ok('plan prod --teardown always --json'))).toBe('')
  await ok(`up prod ${ONE} --storage ebs`)
  await wait('2d')
  // Its role can't look for leftover instance profiles.
  expect((await run('sweep')).text).toContain('deploy the stack again')
  expect(names()).toEqual(['pr-1-agent-1', 'pr-1-server-1'])
})

test('after an update of a stack without a budget, up warns about a cluster that is too old already', async () => {
  const { actAs, ok, wait, update } = await withStack({}, {}, stackWithoutBudget())
  actAs(PULL_REQUEST)
  await ok(`up pr-1 ${ONE} --agent-instance-type m6i.2xlarge --volume-size 200 --ttl 7d`)
  await wait('2d')
  await update()
  actAs(PULL_REQUEST)
  expect((await ok('up pr-1 --ttl 1h')).text).toMatch(/after 24 hours.*PullRequestHours/)
  await ok('down pr-1')
})

test('only the servers of a pull request may use the account’s own key for disks', async () => {
  const { actAs, ok, world } = await withStack()
  world.ebsKeys.set(world.region, keyOf(world).replace(/\/.*/, '/company'))
  actAs(PULL_REQUEST)
  expect((await ok(`up pr-2 ${ONE} --storage ebs --ttl 24h`)).text).not.toContain('PullRequestHours')
  const mayUse = (role: string) => mayUseEbsKey(world, { ...sessionOf(world, role), region: world.region })
  expect(['rke2-pr-2-eu-west-1', 'rke2-pr-2-euwest1-a'].map(mayUse)).toEqual([true, false])
})

test.each([
  ['pr-1 --create-endpoints', 'route53:AssociateVPCWithHostedZone', PULL_REQUEST],
  ['prod --iam-path /team/ --teardown always', 'iam:DeleteRole', MAIN],
])('plan %s says that the stack denies %s', async (options, action, role) => {
  const { actAs, ok } = await withStack()
  actAs(role)
  expect(obstaclesOf(await ok(`plan ${options} --json`))).toMatch(new RegExp(`${action} .* is not allowed`))
})

test('up refuses a cloud provider that the stack’s boundary can’t allow', async () => {
  const { actAs, refused } = await withStack()
  actAs(MAIN)
  await refused('up prod --cloud-provider aws', 'boundary-insufficient', 'can’t allow cloud-provider: aws')
})

test('a pull request gets a public load balancer only if the stack says so, and IAM enforces that', async () => {
  const { actAs, ok, refused, update, world } = await withStack()
  const line = 'up pr-1 --servers 1 --agents 0 --load-balancer internet-facing --allowed-cidrs 203.0.113.0/24'
  actAs(PULL_REQUEST)
  await refused(line, 'budget-exceeded', 'PullRequestPublicBalancer=true')
  world.tags.delete(world.roles.get(PULL_REQUEST).arn)
  await refused(
    `${line} --permissions-boundary arn:aws:iam::123456789012:policy/PullRequestBoundary`,
    'aws-refused',
    'CreateLoadBalancer',
  )
  await update({ PullRequestPublicBalancer: 'true' })
  actAs(PULL_REQUEST)
  await ok(line)
})

test('a pull request’s load balancer stays in the subnets that the stack names, and IAM enforces that', async () => {
  const { actAs, ok, refused, update, world } = await withStack()
  const [first, ...others] = world.network.subnets.keys()
  const line = 'up pr-1 --servers 1 --agents 0'
  await update({ PullRequestBalancerSubnets: first })
  actAs(PULL_REQUEST)
  await refused(line, 'budget-exceeded', `PullRequestBalancerSubnets=${first},${others[0]}`)
  await refused(`${line} --create-vpc`, 'budget-exceeded', "'PullRequestBalancerSubnets='")
  await ok(`up pr-2 ${ONE}`)
  await ok(`up pr-3 --servers 1 --agents 0 --min-zones 1 --subnet-ids ${first}`)
  world.tags.delete(world.roles.get(PULL_REQUEST).arn)
  await refused(
    `${line} --permissions-boundary arn:aws:iam::123456789012:policy/PullRequestBoundary`,
    'aws-refused',
    'CreateLoadBalancer',
  )
  expect(world.loadBalancers.size).toBe(1)
})
