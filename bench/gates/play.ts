import { readFileSync } from 'node:fs'
import { parse } from 'yaml'
import { type Job, startJob } from '../../test/e2e/job.ts'
import { startLocalRunner } from '../../test/e2e/local-runner.ts'

/** The scripts are bash, and run as root on all three servers. */
interface Case {
  about: string
  /** `fail` for a fault, `pass` for a healthy cluster, and `warn` for a fault that only has to be named. */
  ends: 'fail' | 'warn' | 'pass'
  /** What the first error or warning must contain. A blind case has none, so a reader judges its log. */
  names?: string[]
  /** A gate that can't run on this healthy cluster. The error must name its exclusion, with which the cluster passes. */
  without?: string
  break: string
  /** Prints HARM if an application would suffer. */
  prove: string
  undo: string
}

/** `prelude` comes before every script, and `prepare` runs before each case. */
interface Cases {
  prelude: string
  prepare: string
  cases: Record<string, Case>
}

type Steps = Pick<Job, 'uses'>

const CLUSTER = { 'cluster-name': 'gates' }

/** Runs `work` on three real servers. */
export async function withCluster<T>(releases: string, work: (job: Job) => Promise<T>): Promise<T> {
  const runner = await startLocalRunner(releases)
  const job = startJob(runner.env, runner.enter)
  try {
    const up = await job.uses('cluster', {
      ...{ cloud: 'local', ...CLUSTER, servers: '3', expose: '80' },
      'rke2-config': 'ingress-controller: traefik',
      'artifact-url': runner.mirror,
      'rke2-version': runner.versions[0] ?? '',
    })
    if (up.exitCode) throw new Error(up.log)
    return await work(job)
  } finally {
    await job.post('success')
    await job.end()
    runner.stop()
  }
}

/** Without conformance, and by default without retries. */
export async function verify(job: Steps, settleTime = '0s', checks = '!conformance') {
  const started = performance.now()
  const step = await job.uses('verify-ha', {
    ...CLUSTER,
    profile: 'standard',
    checks,
    'settle-time': settleTime,
  })
  return { ...step, seconds: (performance.now() - started) / 1000 }
}

async function verifyCase(job: Steps, { without }: Case) {
  const first = await verify(job)
  if (!without) return first
  if (!first.log.includes(`checks: '!${without}'`)) return { ...first, exitCode: 1 }
  return await verify(job, '0s', `!conformance, !${without}`)
}

/** Breaks the cluster, verifies it and repairs it, for each case. Prints what verify-ha said. @throws Error if the cluster stays broken */
export async function playCases(job: Steps, file: string, only?: string[]) {
  const { prelude, prepare, cases }: Cases = parse(readFileSync(file, 'utf8'))
  const run = async (script: string) =>
    (await job.uses('exec', { ...CLUSTER, on: 'servers', run: `set +e\n${prelude}\n${script}\nexit 0` })).log
  const showsHarm = async ({ prove }: Case) => (await run(prove)).includes('HARM')
  const results = []
  for (const [name, played] of Object.entries(cases).filter(([name]) => only?.includes(name) ?? true)) {
    await run(prepare)
    await run(played.break)
    const isHarmful = await showsHarm(played)
    const { exitCode, log, seconds } = await verifyCase(job, played)
    await run(played.undo)
    const said = log.split('\n').filter((line) => /^::(error|warning)/.test(line))
    const first = said.find((line) => line.startsWith(exitCode ? '::error' : '::warning'))
    const isNamed = (played.names ?? []).every((part) => first?.includes(part))
    const isRight = Boolean(exitCode) === (played.ends === 'fail') && isNamed
    const facts = `${isHarmful ? 'harm' : 'no harm'}, exit code ${exitCode}, ${seconds.toFixed(0)} s`
    console.error([`${isRight ? '✓' : '✗'} ${name} (${facts})`, ...said].join('\n  '))
    results.push({ isHealthy: played.ends === 'pass', isRight })
    for (let tries = 1; await showsHarm(played); tries++)
      if (tries === 20) throw new Error(`the cluster is still broken after ${name}`)
    // Controllers and the load balancer need a while after a fault of the control plane.
    if (/[✗!] (?!connectivity|pods)/.test(log)) await verify(job, '3m')
  }
  return results
}
