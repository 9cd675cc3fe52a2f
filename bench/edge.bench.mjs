import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title =
  'an agent with a weak link is cut off for a minute, with and without network: edge; needs iptables'

/** `--networks edge,lan`; `--round-trip N` milliseconds, default 80; `--loss N` percent of a round trip's packets, default 2. */
export async function measure(args) {
  const { values } = parseArgs({
    args,
    options: {
      networks: { type: 'string', default: 'edge,lan' },
      'round-trip': { type: 'string', default: '80' },
      loss: { type: 'string', default: '2' },
      json: { type: 'boolean' },
    },
  })
  const { loseLink } = await loadTypeScript('bench/edge.ts')
  const link = { delayMs: Number(values['round-trip']) / 2, lossPercent: Number(values.loss) / 2 }
  const figures = []
  for (const network of values.networks.split(',')) {
    const { stayedReady, detail, seconds } = await loseLink(join(root, 'dist'), network, link)
    console.error(`${network}: ${detail}`)
    figures.push(
      {
        name: `${network}: nodes that became NotReady`,
        unit: 'nodes',
        values: [stayedReady ? 0 : 1],
        ...(network === 'edge' ? { target: 0 } : {}),
      },
      { name: '  back after its link', unit: 's', values: [seconds] },
    )
  }
  return figures
}
