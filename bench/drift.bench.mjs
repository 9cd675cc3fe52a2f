import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title =
  'each resource of a standing cluster is deleted, locked or changed, and then each command runs'

/** `--clusters PATTERN` such as `protected edge`, `--only PATTERN` for names such as `cloud | lock load-balancer 1 | down`, `--log` (what the commands print), `--source DIRECTORY` (another checkout). */
export async function measure(args) {
  const [text, flag] = [{ type: 'string' }, { type: 'boolean' }]
  const { values } = parseArgs({
    args,
    options: { clusters: text, only: text, source: text, log: flag, json: flag },
  })
  const source = resolve(values.source ?? root)
  process.chdir(root)
  const { playDrifts } = await loadTypeScript('bench/drifted-clusters.ts')
  const { cases, failed } = await playDrifts({
    source,
    clusters: new RegExp(values.clusters ?? ''),
    only: new RegExp(values.only ?? ''),
    log: values.log,
  })
  return [
    { name: 'cases', unit: '', values: [cases] },
    { name: 'cases with a violation', unit: '', values: [failed], target: 0 },
  ]
}
