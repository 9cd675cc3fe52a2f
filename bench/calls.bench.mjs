import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title =
  'the AWS calls of up and list, and what up does after its load balancer is healthy, in simulated time'

// They shift the polls against the health checks.
const LATENCIES_MS = [20, 50, 100]

/** `--only up` or `--only list`, `--source DIRECTORY` (another checkout). */
export async function measure(args) {
  const options = { only: { type: 'string' }, source: { type: 'string' }, json: { type: 'boolean' } }
  const { values } = parseArgs({ args, options })
  const source = resolve(values.source ?? root)
  process.chdir(root)
  const bench = await loadTypeScript('bench/calls.ts')
  return [
    ...(values.only === 'list' ? [] : await figuresOfUp(bench, source)),
    ...(values.only === 'up' ? [] : await figuresOfList(bench, source)),
  ]
}

async function figuresOfUp({ measureUp }, source) {
  const [calls, seconds] = [[], []]
  for (const latencyMs of LATENCIES_MS) {
    calls.push((await measureUp(source, 3, latencyMs)).calls)
    seconds.push((await measureUp(source, 1, latencyMs)).secondsAfterHealthy)
  }
  return [
    { name: 'up of 3 + 3', unit: 'calls', values: calls, target: 335 },
    {
      name: 'up of 3 + 1, after the load balancer is healthy',
      unit: 'simulated s',
      values: seconds,
      target: 5,
    },
  ]
}

async function figuresOfList({ measureList }, source) {
  const [few, many] = [await measureList(source, 20), await measureList(source, 200)]
  return [
    { name: 'list of 20 clusters', unit: 'calls', values: [few] },
    { name: 'list of 200 clusters', unit: 'calls', values: [many], target: Math.min(10 * few, 1499) },
  ]
}
