import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Report, reportSchema } from '../src/actions/verify-ha/report/report.ts'
import { type BenchCloud, startRealCloud } from './bench-cloud.ts'
import { type Ended, type Inputs, runAction } from './measure-action.ts'

interface BenchCluster {
  /** Runs an action on the cluster. */
  act(action: string, inputs: Inputs): Promise<Ended>
  verify(inputs: Inputs): Promise<Report>
}

/** Runs `work` with its own local cloud. */
export async function onCloud<T>(
  dist: string,
  flags: readonly string[],
  work: (cluster: BenchCluster, cloud: BenchCloud) => Promise<T>,
): Promise<T> {
  const cloud = await startRealCloud(dist, flags)
  const directory = mkdtempSync(join(tmpdir(), 'rke2-action-bench-'))
  const report = join(directory, 'report.json')
  const act = (action: string, inputs: Inputs) =>
    runAction(join(dist, action, 'index.js'), cloud, { 'cluster-name': 'bench', ...inputs })
  const verify = async (inputs: Inputs) => {
    await act('verify-ha', { ...inputs, 'report-path': report })
    return reportSchema.parse(JSON.parse(readFileSync(report, 'utf8')))
  }
  try {
    return await work({ act, verify }, cloud)
  } finally {
    rmSync(directory, { recursive: true, force: true })
    await cloud.stop()
  }
}

/** Runs `work` with a cluster of three servers on its own local cloud. */
export const withCluster = <T>(
  { dist, flags, agents }: { dist: string; flags: readonly string[]; agents: number },
  work: (verify: BenchCluster['verify']) => Promise<T>,
): Promise<T> =>
  onCloud(dist, flags, async ({ act, verify }, { inputs }) => {
    await act('cluster', { ...inputs, ttl: '4h', servers: 3, agents, checks: 'etcd' })
    return work(verify)
  })
