import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'

export const title =
  'whether verify-ha fails for faults from public reports, and only for those, on a real RKE2'

/**
 * `--rke2 DIR` with a directory for each release, of which the oldest is used. `--cases FILE` plays another set, and `--only a,b` some cases.
 * `--runs N` first verifies the healthy cluster so many times. Needs root, nft and jq.
 */
export async function measure(args) {
  const text = { type: 'string' }
  const { values } = parseArgs({
    args,
    options: { rke2: text, cases: text, only: text, runs: text, json: { type: 'boolean' } },
  })
  if (!values.rke2) throw new Error('--rke2 DIR is required: a directory with <version>/ of a real RKE2')
  const { withCluster, verify, playCases } = await loadTypeScript('bench/gates/play.ts')
  const runs = []
  const results = await withCluster(resolve(values.rke2), async (job) => {
    while (runs.length < Number(values.runs ?? 3)) runs.push(await verify(job))
    return playCases(job, values.cases ?? 'bench/gates/known.yaml', values.only?.split(','))
  })
  const count = (which) => [results.filter(which).length]
  return [
    { name: 'verification of the healthy cluster', unit: 's', values: runs.map(({ seconds }) => seconds) },
    {
      name: 'of those, failed',
      unit: 'runs',
      values: [runs.filter(({ exitCode }) => exitCode).length],
      target: 0,
    },
    { name: 'faults', unit: 'cases', values: count((one) => !one.isHealthy) },
    {
      name: 'missed or misnamed',
      unit: 'cases',
      values: count((one) => !one.isHealthy && !one.isRight),
      target: 0,
    },
    { name: 'healthy clusters', unit: 'cases', values: count((one) => one.isHealthy) },
    { name: 'false alarms', unit: 'cases', values: count((one) => one.isHealthy && !one.isRight), target: 0 },
  ]
}
