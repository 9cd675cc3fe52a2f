import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'

export const title = 'whether the failover recipe judges applications rightly, on a real RKE2'

/**
 * `--rke2 DIR` with a directory for each release, of which the oldest is used. `--runs N` of each application, default 3. `--log` prints the
 * steps' logs. Needs root, kubectl and a static busybox on the PATH.
 */
export async function measure(args) {
  const flag = { type: 'boolean' }
  const { values } = parseArgs({
    args,
    options: { rke2: { type: 'string' }, runs: { type: 'string', default: '3' }, log: flag, json: flag },
  })
  if (!values.rke2) throw new Error('--rke2 DIR is required: a directory with <version>/ of a real RKE2')
  const { runFailovers } = await loadTypeScript('bench/failures/failover.ts')
  const results = await runFailovers({
    releases: resolve(values.rke2),
    runs: Number(values.runs),
    log: values.log,
  })
  return Object.entries(results).flatMap(([name, runs]) => [
    {
      name: `${name}: wrong verdicts`,
      unit: 'runs',
      values: [runs.filter(({ isRight }) => !isRight).length],
      target: 0,
    },
    { name: `${name}: warnings`, unit: 'runs', values: [runs.filter(({ hasWarning }) => hasWarning).length] },
    { name: `${name}: requests failed for`, unit: 's', values: runs.map(({ failedFor }) => failedFor) },
    { name: `${name}: recovery`, unit: 's', values: runs.map(({ recovery }) => recovery) },
    { name: `${name}: drill`, unit: 's', values: runs.map(({ seconds }) => seconds) },
  ])
}
