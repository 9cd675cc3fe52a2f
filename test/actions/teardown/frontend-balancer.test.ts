import { expect, test } from '@jest/globals'
import { AwsFault } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import { running } from '../../operations/running.ts'
import { addControllerService, addNetworkService, siteOfShop } from '../../phases/services.ts'

// The AWS Load Balancer Controller can give an Ingress a network load balancer whose target is the Ingress's application load balancer
// (pkg/ingress/model_build_frontend_nlb.go). The simulated AWS has no such targets, so the test adds them.

test.each([
  ['can be deleted at once', false],
  ['is in use until its target group is deleted', true],
])('down deletes a load balancer in front of another one that %s', async (_, isInUse) => {
  const played = await running()
  const { account, world, before, ok } = played
  const site = siteOfShop(played)
  await addControllerService(played, { ...site, prefix: 'back' })
  await addNetworkService(played, { ...site, prefix: 'front', targetIds: [] })
  const back = [...world.loadBalancers.values()].find(({ name }) => name === 'k8s-back-web').arn
  const front = [...world.targetGroups.values()].find(({ name }) => name === 'front-nlb').arn
  const { DescribeTargetHealth } = account.handlers.elbv2
  account.handlers.elbv2.DescribeTargetHealth = async (input, call) =>
    input.TargetGroupArn === front
      ? { TargetHealthDescriptions: [{ Target: { Id: back }, TargetHealth: { State: 'healthy' } }] }
      : DescribeTargetHealth(input, call)
  before('elbv2', 'DeleteLoadBalancer', ({ LoadBalancerArn }) => {
    if (isInUse && LoadBalancerArn === back && world.targetGroups.has(front))
      throw new AwsFault('ResourceInUse', 'it is a target')
  })

  await ok('down shop')

  expect([...world.loadBalancers.keys(), ...world.targetGroups.keys()]).toEqual([])
})
