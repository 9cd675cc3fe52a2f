import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'

export const title =
  'what the failover recipe costs on a real RKE2, and whether it judges applications rightly'

/**
 * `--rke2 DIR` with a directory for each release, of which the oldest is used. `--sources .,COMMIT` takes
 * turns between checkouts or commits, `--runs N` times. `--verdicts` adds the applications that must fail.
 * `--out DIR` gets logs, reports and profiles. `--keep` keeps the cluster after an error or a wrong verdict.
 * Needs root, idle cores, and perf, kubectl and a static busybox on the PATH.
 */
export async function measure(args) {
  const flag = { type: 'boolean', default: false }
  const text = (fallback) => ({ type: 'string', default: fallback })
  const options = { rke2: text(''), sources: text('.'), runs: text('1'), out: text('build/failover') }
  const { values } = parseArgs({ args, options: { ...options, verdicts: flag, keep: flag, json: flag } })
  if (!values.rke2) throw new Error('--rke2 DIR is required: a directory with <version>/ of a real RKE2')
  const { runFailover } = await loadTypeScript('bench/failures/failover.ts')
  const results = new Map(values.sources.split(',').map((source) => [source, []]))
  for (let run = 0; run < Number(values.runs); run++)
    for (const [source, runs] of results) {
      const directory = resolve(values.out, new Date().toISOString().replaceAll(':', '-'))
      console.error(`${source}: ${directory}/log`)
      runs.push(await runFailover({ ...values, releases: resolve(values.rke2), source, directory }))
    }
  return [...results].flatMap(([source, runs]) => figuresOf(source, runs))
}

function figuresOf(source, runs) {
  const figure = (name, unit, read, target) => ({
    name: `${source}: ${name}`,
    unit,
    values: runs.map(read),
    ...(source === '.' && { target }),
  })
  return [
    figure('our share of the recovery', '%', ({ profile }) => profile.recovery.ours ?? Number.NaN),
    figure('drill', 's', ({ drill }) => drill.seconds),
    figure('start', 's', ({ startSeconds }) => startSeconds),
    figure('memory', 'GB', ({ gigabytes }) => gigabytes.memory),
    figure('disk', 'GB', ({ gigabytes }) => gigabytes.disk),
    figure('wrong verdicts', 'drills', ({ drills }) => drills.filter(({ isRight }) => !isRight).length, 0),
  ]
}
