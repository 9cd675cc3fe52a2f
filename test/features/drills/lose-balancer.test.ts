import { expect, test } from '@jest/globals'
import { loseBalancer } from '../../../src/features/drills/lose-balancer.ts'
import type { BalancerSide } from '../../../src/platform/balancer/balancer.ts'
import { aContext, healthy } from '../../actions/verify-ha/checks/a-context.ts'
import type { Reply } from '../../simulator/nodes/running-nodes.ts'

const side = (name: string, active: boolean, more: object = {}): BalancerSide => ({
  name,
  instanceId: `mi-${name}`,
  answer: { nginx: true, keepalived: true, active, servers: [], ...more },
})

/** A pair whose active side changes when it is lost. `settings` has the settings of every script, by name. */
function aPair(reply: Reply = healthy, sides = [side('lb-1', true), side('lb-2', false)]) {
  const settings: Record<string, object> = {}
  let now = sides
  const context = aContext(
    (script, node) => {
      settings[script.name] = { ...script.settings, node: node.name }
      const answer = reply(script, node)
      if (script.name !== 'lose-side' || answer instanceof Error === false) return answer
      if (answer.message !== 'no answer is defined for lose-side') return answer
      now = [side('lb-1', false), side('lb-2', true)]
      return { back: true }
    },
    { balancer: async () => ({ dnsName: '192.168.10.5', addresses: [], sides: now }) },
  )
  return { context, settings }
}

test('the active side falls silent, and the gap is measured through the floating address', async () => {
  const { context, settings } = aPair()
  expect(await loseBalancer.run(context, 20)).toMatchObject({
    status: 'pass',
    detail: 'lb-2 took over from lb-1: the API was unreachable for 6.0 s (limit 20 s)',
    figures: [{ name: 'API away for', value: 6_000, unit: 'ms' }],
  })
  expect(settings).toMatchObject({
    'drill-writer': { ADDRESS: '192.168.10.5' },
    'lose-side': { node: 'lb-1', FLOATING: '192.168.10.5' },
  })
  expect(context.scripts.at(-1)).toBe('drill-writer-stop')
})

test('a gap over the limit fails, and says where to look', async () => {
  expect(await loseBalancer.run(aPair().context, 5)).toMatchObject({
    status: 'fail',
    code: 'write-gap',
    detail: expect.stringContaining('6.0 s (limit 5 s)'),
    remedy: expect.stringMatching(/^lb-2 .*gratuitous ARP/),
  })
})

test('the other side must have taken over, not only answered in time', async () => {
  const { context } = aPair((script, node) =>
    script.name === 'lose-side' ? { back: true } : healthy(script, node),
  )
  expect(await loseBalancer.run(context, 20)).toMatchObject({
    status: 'fail',
    code: 'no-takeover',
    detail: expect.stringMatching(/^lb-2 .* lb-1$/),
  })
})

test('a failure to measure names its cause, and the writer is stopped', async () => {
  const { context } = aPair((script, node) =>
    script.name === 'lose-side' ? new Error('no such unit') : healthy(script, node),
  )
  expect(await loseBalancer.run(context, 20)).toMatchObject({
    status: 'fail',
    code: 'not-measured',
    detail: expect.stringContaining('lb-1: no such unit'),
  })
  expect(context.scripts.at(-1)).toBe('drill-writer-stop')
})

test('a pair without a ready standby is not changed', async () => {
  const { context } = aPair(healthy, [side('lb-1', true), side('lb-2', false, { nginx: false })])
  expect(await loseBalancer.run(context, 20)).toMatchObject({
    status: 'fail',
    code: 'no-standby',
  })
  expect(context.scripts).toEqual([])
})

test('a load balancer of AWS has no side to lose', async () => {
  expect(await loseBalancer.run(aContext(healthy), 20)).toMatchObject({ status: 'skip' })
})
