import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title = 'verify-ha on a healthy cluster of 3 + 3, by profile'

/** `--runs N`, default 5. */
export async function measure(args) {
  const { values } = parseArgs({
    args,
    options: { runs: { type: 'string', default: '5' }, json: { type: 'boolean' } },
  })
  const { withCluster } = await loadTypeScript('bench/bench-cluster.ts')
  const cluster = { dist: join(root, 'dist'), flags: [], agents: 3 }
  return withCluster(cluster, async (verify) => {
    const figures = []
    for (const [profile, target] of Object.entries({ quick: 10, standard: undefined })) {
      const seconds = []
      for (let run = 0; run < Number(values.runs); run++)
        seconds.push((await verify({ profile })).secondsOfStep)
      figures.push({ name: `profile: ${profile}`, unit: 's', values: seconds, target })
    }
    return figures
  })
}
