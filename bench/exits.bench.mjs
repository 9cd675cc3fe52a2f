import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title =
  'rke2-action up, ended in every way at five moments: no resource, no kubeconfig and no process is left'

/** `--ways A,B`, default all; `--moments A,B`, default all; `--at-once N`, default 3. */
export async function measure(args) {
  const text = { type: 'string' }
  const { values } = parseArgs({
    args,
    options: { ways: text, moments: text, 'at-once': { ...text, default: '3' }, json: { type: 'boolean' } },
  })
  const { exitAt, moments, ways } = await loadTypeScript('bench/exits.ts')
  const { startRealCloud } = await loadTypeScript('bench/bench-cloud.ts')
  const { mapConcurrently } = await loadTypeScript('bench/map-concurrently.ts')
  const chosen = (list, all) => list?.split(',') ?? Object.keys(all)
  const cases = chosen(values.ways, ways).flatMap((way) =>
    chosen(values.moments, moments).map((moment) => ({ way, moment })),
  )
  const dist = join(root, 'dist')
  const cloud = await startRealCloud(dist)
  try {
    const run = async (one, at) => {
      const exit = await exitAt({ cloud, dist }, { ...one, cluster: `exit-${at}x` }).catch((error) => ({
        ...one,
        seconds: Number.NaN,
        failure: error.message,
      }))
      const { way, moment, seconds, failure } = exit
      console.error(`${failure ? '✗' : '✓'} ${way}, ${moment}: ended after ${seconds.toFixed(0)} s`)
      if (failure) console.error(failure)
      return exit
    }
    const numbered = cases.map((one, at) => [one, at])
    // Those that sleep need no processor.
    const sleeps = ([{ way }]) => way.startsWith('sleep')
    const [slept, others] = await Promise.all([
      Promise.all(numbered.filter(sleeps).map(([one, at]) => run(one, at))),
      mapConcurrently(
        numbered.filter((one) => !sleeps(one)),
        Number(values['at-once']),
        ([one, at]) => run(one, at),
      ),
    ])
    const failed = [...slept, ...others].filter(({ failure }) => failure)
    return [
      { name: 'cases', unit: '', values: [cases.length] },
      { name: 'cases that left something', unit: '', values: [failed.length], target: 0 },
    ]
  } finally {
    await cloud.stop()
  }
}
