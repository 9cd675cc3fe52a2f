import { loadavg } from 'node:os'
import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'

export const title =
  'cloud: local with a genuine RKE2 until its node is ready, beside the same RKE2 started by hand'

/** `--rke2 DIR` with a directory for each release, of which the oldest is used. `--runs N`, default 3. `--log` prints the step's log. */
export async function measure(args) {
  const { values } = parseArgs({
    args,
    options: {
      rke2: { type: 'string' },
      runs: { type: 'string', default: '3' },
      log: { type: 'boolean' },
      json: { type: 'boolean' },
    },
  })
  if (!values.rke2) throw new Error('--rke2 DIR is required: a directory with <version>/ of a genuine RKE2')
  const { measureOneStep } = await loadTypeScript('bench/one-step.ts')
  const runs = await measureOneStep(resolve(values.rke2), Number(values.runs), values.log)
  const seconds = (name, key) => ({ name, unit: 's', values: runs.map((run) => run[key]) })
  return [
    seconds('by hand, until Ready', 'byHand'),
    seconds('  until RKE2 starts', 'installedByHand'),
    seconds('the step, until Ready', 'ready'),
    seconds('  until RKE2 starts', 'installed'),
    seconds('  until it ends, wait-for: nodes', 'ended'),
    {
      name: 'the step by that, until Ready',
      unit: 'times',
      values: runs.map((run) => run.ready / run.byHand),
      target: 1.1,
    },
    { name: 'load average', unit: '5 min', values: [loadavg()[1]] },
  ]
}
