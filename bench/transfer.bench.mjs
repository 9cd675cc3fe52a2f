import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title = 'an action’s peak memory while it takes and restores a small and a large backup'

/** `--small N` and `--large N` megabytes. It needs about eight times the large size on disk. */
export async function measure(args) {
  const { values } = parseArgs({
    args,
    options: {
      small: { type: 'string', default: '250' },
      large: { type: 'string', default: '1000' },
      json: { type: 'boolean' },
    },
  })
  const { measureTransfers } = await loadTypeScript('bench/transfer.ts')
  return measureTransfers(join(root, 'dist'), Number(values.small), Number(values.large))
}
