import { expect, jest, test } from '@jest/globals'
import * as z from 'zod'
import { cacheProbes } from '../../../src/platform/nodes/cache-probes.ts'
import type { NodeRunner, Script } from '../../../src/platform/nodes/node-runner.ts'

const node = (name: string) => ({ name, instanceId: `i-${name}` })
const script = (name: string, cacheable: boolean): Script<number> => ({
  name,
  body: '',
  settings: {},
  answer: z.number(),
  timeoutSeconds: 5,
  cacheable,
})
const look = script('look', true)
const act = script('act', false)

function counting(ok = true) {
  const requests: string[] = []
  const inner: NodeRunner = {
    run: async ({ name }, nodes) => {
      requests.push(`${name} ${nodes.map((one) => one.name)}`)
      return nodes.map((one) =>
        ok
          ? { node: one, ok: true, answer: requests.length as never }
          : { node: one, ok: false, exitCode: 1, reason: '', output: '' },
      )
    },
  }
  return { requests, runner: cacheProbes(inner) }
}

test('the same probe of the same nodes runs once, even if requested twice at the same time', async () => {
  const { requests, runner } = counting()
  const [first, second] = await Promise.all([runner.run(look, [node('a')]), runner.run(look, [node('a')])])
  expect(second).toEqual(first)
  await runner.run(look, [node('a')])
  await runner.run(look, [node('b')])
  expect(requests).toEqual(['look a', 'look b'])
})

test('another script clears the cache', async () => {
  const { requests, runner } = counting()
  await runner.run(look, [node('a')])
  await runner.run(act, [node('b')])
  await runner.run(look, [node('a')])
  expect(requests).toEqual(['look a', 'act b', 'look a'])
})

test('a script that changes nothing they report leaves the answers of probes valid', async () => {
  const { requests, runner } = counting()
  await runner.run(look, [node('a')])
  await runner.run({ ...act, keepsProbes: true }, [node('b')])
  await runner.run(look, [node('a')])
  expect(requests).toEqual(['look a', 'act b'])
})

test('an old answer is not used, as nodes change by themselves too', async () => {
  const now = jest.spyOn(performance, 'now').mockReturnValue(1_000)
  const { requests, runner } = counting()
  await runner.run(look, [node('a')])
  now.mockReturnValue(22_000)
  await runner.run(look, [node('a')])
  now.mockRestore()
  expect(requests).toEqual(['look a', 'look a'])
})

test('a probe during another script is not cached', async () => {
  const { requests, runner } = counting()
  const acting = runner.run(act, [node('b')])
  await Promise.all([acting, runner.run(look, [node('a')])])
  await runner.run(look, [node('a')])
  expect(requests.filter((line) => line === 'look a')).toHaveLength(2)
})

test('a failed probe is repeated', async () => {
  const { requests, runner } = counting(false)
  await runner.run(look, [node('a')])
  await runner.run(look, [node('a')])
  expect(requests).toHaveLength(2)
})
