import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title =
  'a backup of 10,000 objects restored and proven; bad backups; backups and restores that are killed'

/** `--parts time,bad,kills`, default all; `--kills A..B`, default 1..15; `--objects N`; `--runs N`; `--control-plane light` or `upstream`. */
export async function measure(args) {
  const { values } = parseArgs({
    args,
    options: {
      parts: { type: 'string', default: 'time,bad,kills' },
      kills: { type: 'string', default: '1..15' },
      objects: { type: 'string', default: '10000' },
      runs: { type: 'string', default: '1' },
      'control-plane': { type: 'string', default: 'light' },
      json: { type: 'boolean' },
    },
  })
  const { measureRestore } = await loadTypeScript('bench/restore.ts')
  const [first, last = first] = values.kills.split('..').map(Number)
  return measureRestore(join(root, 'dist'), {
    parts: values.parts.split(','),
    kills: [first, last],
    objects: Number(values.objects),
    runs: Number(values.runs),
    controlPlane: values['control-plane'],
  })
}
