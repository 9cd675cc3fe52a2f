import { execFile, execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { ensureTools } from '../local-cloud/src/host/tools/ensure-tools.ts'
import { startRealCloud } from './bench-cloud.ts'
import { type Job, runAction, startJob } from './measure-action.ts'

/** Saves a cluster of 1 + 1 in sandboxes, starts `runs` copies one after another, and then three at once beside the original. */
export async function measureCopies(dist: string, runs: number) {
  const program = ensureTools(() => {}).kubectl
  const kubectl = async ({ env }: Job, ...words: string[]) =>
    (await promisify(execFile)(program, words, { env })).stdout
  const write = ({ env }: Job, name: string) =>
    execFileSync(program, ['apply', '-f', '-'], {
      env,
      input: JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } }),
    })
  const cloud = await startRealCloud(dist)
  const open = new Set<Job>()
  const start = async (name: string, inputs: Record<string, string | number>) => {
    const job = await startJob(dist, cloud, { 'cluster-name': name, profile: 'quick', ...inputs })
    open.add(job)
    return job
  }
  const end = (job: Job) => open.delete(job) && job.end()
  const copy = (name: string) => start(name, { from: 'shop', 'wait-for': 'nodes', teardown: 'always' })
  try {
    const first = await start('demo', { ...cloud.inputs, ttl: '4h', servers: 1, agents: 1 })
    write(first, 'data-saved')
    await end(first)
    const save = await runAction(join(dist, 'save/index.js'), cloud, { 'cluster-name': 'demo', as: 'shop' })
    const seconds: number[] = []
    for (let run = 0; run < runs; run++) {
      const called = performance.now()
      const job = await copy(`alone-${run}`)
      await kubectl(job, 'get', 'configmap', 'data-saved')
      seconds.push((performance.now() - called) / 1000)
      await end(job)
    }
    const jobs = await Promise.all([start('demo', { teardown: 'always' }), ...['a', 'b', 'c'].map(copy)])
    for (const [at, job] of jobs.entries()) write(job, `data-${at}`)
    let disturbed = 0
    // Each is read when those before it are deleted. Its post step fails unless it has passed its checks.
    for (const [at, job] of jobs.entries()) {
      const seen = (await kubectl(job, 'get', 'configmaps', '-o', 'name')).match(/data-\w+/g)
      if (seen?.join() !== `data-${at},data-saved`) disturbed++
      await end(job)
    }
    await runAction(join(dist, 'sweep/index.js'), cloud, { 'delete-saved': 'shop' })
    return { save: save.seconds, seconds, disturbed, left: (await cloud.listResources()).length }
  } finally {
    await Promise.allSettled([...open].map(end))
    await cloud.stop()
  }
}
