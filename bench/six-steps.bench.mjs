import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'

export const title =
  'time and disk of the six actions beside the root action, with cloud: local and three real servers'

/** `--rke2 DIR` with a directory for each release, of which the oldest is used. `--log` prints the steps' logs. */
export async function measure(args) {
  const options = { rke2: { type: 'string' }, log: { type: 'boolean' }, json: { type: 'boolean' } }
  const { values } = parseArgs({ args, options })
  if (!values.rke2) throw new Error('--rke2 DIR is required: a directory with <version>/ of a real RKE2')
  const { measureSixSteps } = await loadTypeScript('bench/one-step.ts')
  const { one, six } = await measureSixSteps({ releases: resolve(values.rke2), showsLog: values.log })
  return [
    { name: 'root action', unit: 's', values: [one.seconds] },
    { name: 'six actions', unit: 's', values: [six.seconds] },
    { name: 'six actions, to that', unit: 'times', values: [six.seconds / one.seconds] },
    { name: 'disk of the root action', unit: 'MB', values: [one.gigabytes * 1000] },
    { name: 'disk of the six actions', unit: 'MB', values: [six.gigabytes * 1000] },
  ]
}
