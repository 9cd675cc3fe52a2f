import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, statfsSync } from 'node:fs'
import { join } from 'node:path'
import { DISK_BASE } from '../local-cloud/client.ts'
import { dist } from '../test/e2e/cloud.ts'
import { startJob } from '../test/e2e/job.ts'
import { type LocalRunner, startLocalRunner } from '../test/e2e/local-runner.ts'
import { SIX } from '../test/simulator/process/run-job.ts'
import { measureByHand } from './by-hand.ts'

/** Traefik is RKE2's default since v1.36. */
const TRAEFIK = { 'rke2-config': 'ingress-controller: traefik' }
const CLUSTERS = { default: TRAEFIK, three: { ...TRAEFIK, servers: '3' } }

interface Options {
  /** A directory with real releases, of which the oldest is used. */
  releases: string
  /** The commit to compare with; empty for none. */
  baseline: string
  cluster: keyof typeof CLUSTERS
  /** Value of the input `images`. */
  images: string
  showsLog: boolean
}

/** Runs the step of the baseline, then that of this checkout, each with an empty cache. The default cluster is then installed by hand. */
export async function measureOneStep({ releases, baseline, cluster, images, showsLog }: Options) {
  const directory = mkdtempSync(join(DISK_BASE, 'one-step-'))
  const runner = await startLocalRunner(releases)
  const run = (bundles: string, cache: string) =>
    runSteps(runner, { ...CLUSTERS[cluster], images }, { bundles, cache: join(directory, cache), showsLog })
  try {
    return {
      before: baseline ? await run(extractBundles(baseline, directory), 'cache-before') : undefined,
      now: await run(dist, 'cache'),
      byHand: cluster === 'default' ? await measureByHand(runner, releases) : undefined,
    }
  } finally {
    runner.stop()
    rmSync(directory, { recursive: true })
  }
}

/** Runs the root action with three servers, then the six actions with the same checks, each with an empty cache. */
export async function measureSixSteps({ releases, showsLog }: Pick<Options, 'releases' | 'showsLog'>) {
  const directory = mkdtempSync(join(DISK_BASE, 'six-steps-'))
  const runner = await startLocalRunner(releases)
  const run = (actions: string[]) =>
    runSteps(
      runner,
      { config: JSON.stringify(CLUSTERS.three) },
      { actions, bundles: dist, cache: join(directory, actions[0]), showsLog },
    )
  try {
    return { one: await run(['cluster']), six: await run(SIX) }
  } finally {
    runner.stop()
    rmSync(directory, { recursive: true })
  }
}

/** @returns the folder with the bundles of this commit */
export function extractBundles(commit: string, directory: string): string {
  const input = execFileSync('git', ['archive', commit, 'dist', 'actions'], { maxBuffer: 2 ** 28 })
  execFileSync('tar', ['-x', '-C', directory], { input })
  return join(directory, 'dist')
}

/** The kernel frees the disks a moment after a cloud's end, which would count for the next run. */
export const waitForDisks = (runner: LocalRunner) =>
  runner.run('timeout 20 sh -c "while losetup -a | grep -q rke2-local-cloud; do sleep 0.2; done" || true')

/** The machines' disks are deleted files, so only the file system knows their size. */
export function freeBytes(): number {
  execFileSync('sync')
  const { bavail, bsize } = statfsSync(DISK_BASE)
  return bavail * bsize
}

/** Only the first of `actions` gets inputs. */
async function runSteps(
  runner: LocalRunner,
  inputs: Record<string, string>,
  {
    actions = ['cluster'],
    bundles,
    cache,
    showsLog,
  }: { actions?: string[]; bundles: string; cache: string; showsLog: boolean },
) {
  const job = startJob({ ...runner.env, XDG_CACHE_HOME: cache }, runner.enter, bundles)
  const release = { 'artifact-url': runner.mirror, 'rke2-version': runner.versions[0] ?? '' }
  try {
    const [free, started] = [freeBytes(), performance.now()]
    const logs = []
    for (const action of actions) {
      const step = await job.uses(action, logs.length ? {} : { cloud: 'local', ...release, ...inputs })
      if (step.exitCode || step.log.includes('not ready after')) throw new Error(step.log)
      logs.push(step.log)
    }
    const log = logs.join('\n')
    const seconds = (performance.now() - started) / 1000
    if (showsLog) console.error(log)
    return { seconds, gigabytes: (free - freeBytes()) / 1e9, lines: log.split('\n').length }
  } finally {
    await job.post('success')
    await job.end()
    await waitForDisks(runner)
  }
}
