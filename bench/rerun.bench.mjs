import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title = 'a second run of the root action on a finished cluster of 3 + 3, including verification'

// The first line of the verification, which begins when all other phases have ended.
const VERIFYING = /^ *(\d+\.\d)s {2}verify-ha +running checks/

/** `--runs N`, default 5. */
export async function measure(args) {
  const { values } = parseArgs({
    args,
    options: { runs: { type: 'string', default: '5' }, json: { type: 'boolean' } },
  })
  const { runAction } = await loadTypeScript('bench/run-action.ts')
  const action = join(root, 'dist/cluster/index.js')
  const { startRealCloud } = await loadTypeScript('bench/bench-cloud.ts')
  const cloud = await startRealCloud(join(root, 'dist'))
  const inputs = { ...cloud.inputs, 'cluster-name': 'bench', servers: 3, agents: 3 }
  const runs = []
  try {
    await runAction(action, cloud, inputs)
    for (let run = 0; run < Number(values.runs); run++) runs.push(await runAction(action, cloud, inputs))
  } finally {
    await cloud.stop()
  }
  const chain = runs.map(({ lines }) =>
    Number(lines.map((line) => VERIFYING.exec(line)?.[1]).find(Boolean) ?? 0),
  )
  return [
    { name: 'second run', unit: 's', values: runs.map(({ seconds }) => seconds), target: 3 },
    { name: '  until all phases have found nothing to do', unit: 's', values: chain },
    { name: '  verification', unit: 's', values: runs.map(({ seconds }, at) => seconds - (chain[at] ?? 0)) },
  ]
}
