import { expect, test } from '@jest/globals'
import { AwsFault } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { confirmExpiry, withRequestedExpiry } from '../../../src/phases/lifetime/ensure-expiry.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const denied = () => new AwsFault('UnauthorizedOperation', 'not authorized')

async function provisioned() {
  const cluster = await fakeCluster({ servers: 1, agents: 0, balancer: 'none', ttl: 20 })

  await provisionNodes.run(cluster.context)
  return cluster
}

test('a cluster outlives a run that takes longer than its ttl', async () => {
  const { context } = await provisioned()
  await withRequestedExpiry(context, () => context.clock.sleep(45_000))
  const { servers } = await context.nodes()
  expect(servers[0].expiresAt).toBeGreaterThan(Date.now())
})

test('an expiry that can’t be extended during a run is a warning, and the run goes on', async () => {
  const { context, failCall, lines } = await provisioned()
  await withRequestedExpiry(context, () => {
    failCall('DescribeInstances', denied)
    return context.clock.sleep(30_000)
  })
  expect(lines.join('\n')).toMatch(/^warning .*the expiry could not be changed: .*not authorized/m)
})

test('a new expiry is not confirmed while a resource has the old one', async () => {
  const { nextRun, failCall } = await provisioned()
  const context = await nextRun({ ttl: 7200 })
  failCall('CreateTags', denied)
  await expect(confirmExpiry(context)).rejects.toFailWith('expiry-not-moved', /tagged: .*not authorized/s)
})

test('a cluster without resources has no expiry to extend', async () => {
  const { context, lines } = await fakeCluster()
  await confirmExpiry(context)
  expect(lines).toEqual([])
})

test('a machine whose timer was not moved keeps its tag, so that the next run tries again', async () => {
  const { context, nextRun, failCall } = await provisioned()
  const expiry = async () => (await context.nodes()).servers[0].expiresAt
  const [before, next] = [await expiry(), await nextRun({ ttl: 7200 })]
  failCall('SendCommand', denied)
  await expect(confirmExpiry(next)).rejects.toFailWith('expiry-not-moved')
  expect(await expiry()).toBe(before)
})
