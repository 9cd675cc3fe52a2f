import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title =
  'an image loaded into three nodes, beside the imports alone; the same image again; memory with a large one'

/** `--rke2 DIRECTORY` of a real release, without which imports cost nothing; `--megabytes N`; `--large N` megabytes, or 0; `--nodes N`; `--runs N`. */
export async function measure(args) {
  const { values } = parseArgs({
    args,
    options: {
      rke2: { type: 'string' },
      megabytes: { type: 'string', default: '300' },
      large: { type: 'string', default: '3000' },
      nodes: { type: 'string', default: '3' },
      runs: { type: 'string', default: '3' },
      json: { type: 'boolean' },
    },
  })
  const { measureLoad } = await loadTypeScript('bench/load.ts')
  return measureLoad(join(root, 'dist'), {
    rke2: values.rke2 && resolve(values.rke2),
    megabytes: Number(values.megabytes),
    large: Number(values.large),
    nodes: Number(values.nodes),
    runs: Number(values.runs),
  })
}
