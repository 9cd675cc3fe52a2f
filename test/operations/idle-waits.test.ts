import { expect, test } from '@jest/globals'
import { largeAccount } from '../sequences/at-aws-pace.ts'

/** The longest time between two lines of a log, in seconds. */
function longestSilence(text: string): number {
  const times = [...text.matchAll(/^ *([\d.]+)s {2}/gm)].map(([, seconds]) => Number(seconds))
  return Math.max(...times.map((time, at) => time - (times[at - 1] ?? 0)))
}

const count = (calls: readonly string[], call: string) => calls.filter((made) => made.startsWith(call)).length

test('at AWS’s pace, nothing waits for the load balancer without need, and no wait is silent', async () => {
  const { ok, slowDown, watchTargets } = await largeAccount()
  slowDown()

  const up = await ok(
    'up shop --servers 3 --agents 1 --ttl 1d --rke2-version v1.35 --checks api,balancer,pods',
  )
  const healthyAt = up.calls.lastIndexOf('DescribeTargetHealth')
  const afterwards = up.calls.slice(healthyAt).filter((call) => call.startsWith('SendCommand'))
  expect(afterwards).toEqual(['SendCommand check-balancer'])
  expect(count(up.calls, 'DescribeTargetHealth')).toBeLessThan(40)
  expect(count(up.calls, 'ListCommandInvocations')).toBeLessThan(count(up.calls, 'SendCommand') + 10)
  expect(longestSilence(up.text)).toBeLessThan(30)

  const healthy: number[] = []
  watchTargets('shop', (servers) => healthy.push(servers))
  const upgrade = await ok('upgrade shop --rke2-version v1.36.2+rke2r1 --checks api')
  expect(new Set(healthy)).toEqual(new Set([2, 3]))
  expect(upgrade.text).toMatch(/shop-agent-1: restarting.*shop-server-\d: back in the load balancer/s)
  expect(longestSilence(upgrade.text)).toBeLessThan(30)

  const down = await ok('down shop')
  expect(down.calls.lastIndexOf('DeleteRole')).toBeLessThan(down.calls.lastIndexOf('DeleteSecurityGroup'))
  expect(longestSilence(down.text)).toBeLessThan(30)
})
