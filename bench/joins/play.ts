import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import * as z from 'zod'
import { dist } from '../../test/e2e/cloud.ts'
import { type Job, startJob } from '../../test/e2e/job.ts'
import { startLocalRunner } from '../../test/e2e/local-runner.ts'
import { actIn, CLUSTER } from '../life/act.ts'

const header = z.object({
  node: z.string(),
  before: z.string(),
  right: z.string(),
})

/** A case is a script with the verbs `break` and `undo`. Its second line says where and when it runs, and what is right. */
export function readCase(path: string) {
  const script = readFileSync(path, 'utf8')
  const { node, before, right } = header.parse(
    /^# on: (?<node>\S+) · before: (?<before>.*) · right: (?<right>.*)/m.exec(script)?.groups,
  )
  const values = /^# cilium-values: (.*)/m.exec(script)?.[1]
  const role = before.includes('join-servers') ? 'server' : before.includes('join-agents') ? 'agent' : 'none'
  return { name: basename(path, '.sh'), script, node, values, role, isHealthy: right.startsWith('green') }
}
export type Case = ReturnType<typeof readCase>

/** How an action has ended. */
export interface Ending {
  action: string
  /** Empty if it was green. */
  error: string
  seconds: number
}

/** A job with a cluster whose first server runs. Its runner has no network. */
export async function openCluster(
  releases: string,
  size: { servers: number; agents: number },
  bundles = dist,
) {
  const runner = await startLocalRunner(releases)
  const job = startJob(runner.env, runner.enter, bundles)
  const act = actIn(job)
  const close = async () => {
    await job.post('success')
    await job.end()
    runner.stop()
  }
  // Without a short ttl, an agent that shuts down keeps its disk, and the next case would find it joined.
  const settings = { ttl: '4h', hubble: false, 'rke2-config': 'ingress-controller: none' }
  const config = JSON.stringify({ ...size, ...settings })
  const release = { 'rke2-version': runner.versions.at(-1) ?? '', 'artifact-url': runner.mirror }
  const provision = () => act.uses('provision-nodes', { cloud: 'local', config, ...release })
  try {
    await provision()
    await act.uses('bootstrap-first-server')
  } catch (error) {
    await close()
    throw error
  }
  return { job, act, provision, close }
}
type Cluster = Awaited<ReturnType<typeof openCluster>>

/** Runs actions until one fails. `timeout` only bounds the benchmark: no wait may last that long. */
async function runUntilRed(job: Job, actions: readonly string[], inputs: Record<string, string> = {}) {
  let ending: Ending = { action: '', error: '', seconds: 0 }
  for (const action of actions) {
    const started = performance.now()
    const { exitCode, log } = await job.uses(action, { 'cluster-name': CLUSTER, timeout: '4m', ...inputs })
    const error = exitCode ? ([...log.matchAll(/^::error.*?::(.*)/gm)].at(-1)?.[1] ?? 'no message') : ''
    ending = { action, error: error.replaceAll('%0A', '\n'), seconds: (performance.now() - started) / 1000 }
    if (error) break
  }
  return ending
}

/** Breaks a node, runs the actions, undoes the fault, and runs them again. A joining node must not have joined yet. */
export async function playCase({ job, act }: Cluster, { script, node, values, role }: Case) {
  const actions = [...(role === 'none' ? [] : [`join-${role}s`]), 'install-cilium']
  const apply = (verb: string) => act.uses('exec', { on: node, run: `set -- ${verb}\n${script}` })
  await apply('break')
  const first = await runUntilRed(job, actions, values ? { 'cilium-values': values } : {})
  await apply('undo')
  // Without the values, so that only what was taken back can be green.
  const second = await runUntilRed(job, actions, values && !first.error ? { 'cilium-values': '{}' } : {})
  return { first, second }
}

/** Gives the cluster a new machine for its agent. */
export async function renewAgent({ act, provision }: Cluster): Promise<void> {
  await act.loseNodes('agent-1')
  await provision()
}

/** Plays the cases of agents and of Cilium on one cluster, and each of a server on its own. */
export async function* playCases(releases: string, cases: readonly Case[]) {
  const shared = cases.filter(({ role }) => role !== 'server')
  const groups = [shared, ...cases.filter(({ role }) => role === 'server').map((one) => [one])]
  for (const group of groups.filter(({ length }) => length)) {
    const cluster = await openCluster(
      releases,
      group === shared ? { servers: 1, agents: 1 } : { servers: 3, agents: 0 },
    )
    try {
      for (const [at, one] of group.entries()) {
        if (one.role === 'agent' && at) await renewAgent(cluster)
        if (one.role === 'none' && !at) await runUntilRed(cluster.job, ['join-agents', 'install-cilium'])
        yield { ...one, ...(await playCase(cluster, one)) }
      }
    } finally {
      await cluster.close()
    }
  }
}
