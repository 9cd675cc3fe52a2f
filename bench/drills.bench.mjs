import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title = 'the etcd leader loses power, at real speed: how long writes and reads fail'

/** Names of the figures in the report. */
const MEASURED = ['longest write gap', 'longest read gap', 'new etcd leader after', 'leases taken over after']

/** `--runs N`, default 10; `--control-plane upstream` (default) or `light`. */
export async function measure(args) {
  const { values } = parseArgs({
    args,
    options: {
      runs: { type: 'string', default: '10' },
      'control-plane': { type: 'string', default: 'upstream' },
      json: { type: 'boolean' },
    },
  })
  const { withCluster } = await loadTypeScript('bench/bench-cluster.ts')
  const flags = ['--speed', '1', '--control-plane', values['control-plane']]
  return withCluster({ dist: join(root, 'dist'), flags, agents: 0 }, async (verify) => {
    const runs = []
    for (let run = 0; run < Number(values.runs); run++) {
      const { findings } = await verify({ checks: 'etcd, api', drills: 'lose-leader' })
      runs.push(findings.find(({ name }) => name === 'lose-leader').figures)
    }
    const secondsOf = (figures, name) => {
      const { value, unit } = figures.find((figure) => figure.name === name) ?? {}
      return unit === 'ms' ? value / 1000 : value
    }
    return [
      ...MEASURED.map((name) => ({
        name,
        unit: 's',
        values: runs.map((figures) => secondsOf(figures, name)).filter((value) => value !== undefined),
      })),
      {
        name: 'worst write gap',
        unit: 's',
        values: [Math.max(...runs.map((figures) => secondsOf(figures, MEASURED[0])))],
      },
    ]
  })
}
