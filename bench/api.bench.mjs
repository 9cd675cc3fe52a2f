import { loadavg } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title = 'the API of a cluster through a port session, as the next steps of its job use it'

/** `--runs N`, default 1; `--megabytes N`, default 100; `--watch-minutes N`, default 0: none; `--servers 1` kills no server. */
export async function measure(args) {
  const { values } = parseArgs({
    args,
    options: {
      runs: { type: 'string', default: '1' },
      megabytes: { type: 'string', default: '100' },
      'watch-minutes': { type: 'string', default: '0' },
      servers: { type: 'string', default: '3' },
      json: { type: 'boolean' },
    },
  })
  const { measureApi } = await loadTypeScript('bench/api.ts')
  const runs = []
  for (let run = 0; run < Number(values.runs); run++)
    runs.push(
      await measureApi(join(root, 'dist'), {
        megabytes: Number(values.megabytes),
        servers: Number(values.servers),
        watchMinutes: Number(values['watch-minutes']),
      }),
    )
  const figure = (name, unit, of, target) => ({ name, unit, values: runs.map(of), target })
  return [
    figure('end of the cluster step to kubectl’s answer', 's', ({ firstAnswer }) => firstAnswer),
    figure('8 downloads at once', 'MB/s', ({ spread }) => spread.rate),
    figure('  through one session', 'MB/s', ({ single }) => single.rate),
    figure(
      '  their time, against one session',
      'ratio',
      ({ spread, single }) => single.rate / spread.rate,
      0.25,
    ),
    figure('a request beside a download', 's', ({ spread }) => spread.beside),
    figure('  through one session', 's', ({ single }) => single.beside),
    figure('load average at the end', '', () => loadavg()[0]),
    figure('50 requests at once', 's', ({ atOnce }) => atOnce.seconds),
    figure('  failed', '', ({ atOnce }) => atOnce.failed, 0),
    figure(`${values.megabytes} MB read`, 's', ({ transfer }) => transfer.seconds),
    figure('  bytes that were wrong', '', ({ transfer }) => transfer.wrong, 0),
    ...(Number(values.servers) > 1
      ? [figure('server killed: until new connections work', 's', ({ moved }) => moved)]
      : []),
    ...(Number(values['watch-minutes']) > 0
      ? [figure(`a watch of ${values['watch-minutes']} min: changes missed`, '', ({ missed }) => missed, 0)]
      : []),
  ]
}
