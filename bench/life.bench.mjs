import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'

export const title =
  'a real cluster’s whole life with cloud: local, from its start through recover to its teardown, with its data checked after each step'

const LONGEST_SILENCE = 30

/**
 * `--rke2 DIR` with a directory for each release runs without a network, and needs root. With several releases, the oldest is upgraded to
 * the newest. `--rke2 VERSION` downloads a published release, and `--upgrade-from VERSION` begins with an earlier one.
 * `--commit COMMIT` plays the bundles of that commit. `--steps recover,teardown` leaves out all other steps after the start.
 */
export async function measure(args) {
  const text = { type: 'string' }
  const options = { rke2: text, 'upgrade-from': text, commit: text, steps: text, json: { type: 'boolean' } }
  const { values } = parseArgs({ args, options })
  if (!values.rke2)
    throw new Error('--rke2 is required: a version, or a directory with <version>/ of a real RKE2')
  const { playLife } = await loadTypeScript('bench/life/play.ts')
  const { seconds, silences } = await playLife({
    rke2: values.rke2,
    upgradeFrom: values['upgrade-from'],
    commit: values.commit,
    only: values.steps?.split(','),
  })
  const silence = { name: 'longest silence of recover', unit: 's', target: LONGEST_SILENCE }
  return [
    ...Object.entries(seconds).map(([name, value]) => ({ name, unit: 's', values: [value] })),
    ...('recover' in silences ? [{ ...silence, values: [silences.recover] }] : []),
  ]
}
