import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title =
  '2 of 3 servers are lost: until writes are accepted again, and recoveries that are killed'

/** `--objects N`, default 10000; `--runs N`, default 3; `--kills A..B` or `none`, default all. */
export async function measure(args) {
  const text = (value) => ({ type: 'string', default: value })
  const { values } = parseArgs({
    args,
    options: { objects: text('10000'), runs: text('3'), kills: text('1..15'), json: { type: 'boolean' } },
  })
  const { withFilledCluster, timeRecovery, interruptRecovery, KILLS } =
    await loadTypeScript('bench/recover.ts')
  const [from, to = from] = values.kills.split('..').map(Number)
  const kills = values.kills === 'none' ? [] : KILLS.slice(from - 1, to)
  const [runs, failures] = [[], []]
  await withFilledCluster(join(root, 'dist'), Number(values.objects), async (cluster) => {
    for (let run = 0; run < Number(values.runs); run++) runs.push(await timeRecovery(cluster, run))
    for (const kill of kills) {
      const failure = await interruptRecovery(cluster, kill).catch((error) => error.message)
      console.error(failure ? `✗ ${kill.name}: ${failure}` : `✓ ${kill.name}`)
      if (failure) failures.push(failure)
    }
  })
  const seconds = (name, key) => ({ name, unit: 's', values: runs.map((run) => run[key]) })
  return [
    seconds('until the first write is accepted', 'first'),
    seconds('until all writes are accepted', 'all'),
    seconds('until three servers are verified', 'verified'),
    { name: 'interruptions', unit: '', values: [kills.length] },
    { name: 'that did not converge, or lost data', unit: '', values: [failures.length], target: 0 },
  ].filter((figure) => figure.values.length)
}
