import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, statfsSync, statSync } from 'node:fs'
import { cpus } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { DISK_BASE } from '../local-cloud/client.ts'
import { dist } from '../test/e2e/cloud.ts'
import { type Job, startJob } from '../test/e2e/job.ts'
import { type LocalRunner, startLocalRunner } from '../test/e2e/local-runner.ts'
import { SIX } from '../test/simulator/process/run-job.ts'
import { prepareByHand } from './by-hand.ts'
import { actIn, CLUSTER } from './life/act.ts'

/** Without a short ttl, a machine that shuts down keeps its disk, and isn't lost. */
const THREE_SERVERS = { servers: 3, ttl: '4h' }

export const CASES = {
  empty: { config: {}, actions: ['cluster'] },
  filled: { config: {}, actions: ['cluster'], keepsCache: true },
  three: { config: THREE_SERVERS, actions: ['cluster'] },
  recover: { config: THREE_SERVERS, actions: ['cluster'], recovers: true },
  check: { config: { servers: 3 }, actions: ['check-inputs', ...SIX] },
  'check-filled': { config: { servers: 3 }, actions: ['check-inputs', ...SIX], keepsCache: true },
}
type Case = keyof typeof CASES

/** What the manual says to cache. */
const CACHED = 'rke2-action/preinstalled'
/** As in cluster-local.yml, which pr-status-check.yml calls. */
const INPUTS_OF: Record<string, Record<string, string>> = {
  'check-inputs': { cloud: 'local', profile: 'standard' },
  'verify-ha': { 'cluster-name': CLUSTER, profile: 'standard' },
}

export interface Timing {
  seconds: number
  /** Of all programs on this machine. */
  processorSeconds: number
}

export interface Start extends Timing {
  gigabytes: number
  /** How often containers have restarted. */
  restarts: number
}

interface Options {
  /** A directory with real releases, of which the oldest is used. */
  releases: string
  /** The commit to compare with; empty for none. */
  baseline: string
  /** Value of the input `images`. */
  images: string
  showsLog: boolean
}

/** A runner on which this checkout and the baseline start clusters in turn. Each has a cache of its own. */
export async function openBench({ releases, baseline, images, showsLog }: Options) {
  const directory = mkdtempSync(join(DISK_BASE, 'one-step-'))
  const runner = await startLocalRunner(releases)
  const bundles = { now: dist, before: baseline && extractBundles(baseline, directory) }
  const release = { 'artifact-url': runner.mirror, 'rke2-version': runner.versions[0] ?? '' }

  const cacheOf = (side: keyof typeof bundles) => join(directory, `cache-${side}`)

  async function start(name: Case, side: keyof typeof bundles): Promise<Start> {
    const { config, actions, ...chosen } = CASES[name]
    const cache = 'keepsCache' in chosen && { XDG_CACHE_HOME: cacheOf(side) }
    const job = startJob({ ...runner.env, ...cache }, runner.enter, bundles[side])
    const inputs = { cloud: 'local', 'cluster-name': CLUSTER, config: JSON.stringify(config), images }
    try {
      const free = freeBytes()
      const timing = await time(() => runSteps(job, actions, { ...inputs, ...release }, showsLog))
      const gigabytes = (free - freeBytes()) / 1e9
      const start = { ...timing, gigabytes, restarts: await countRestarts(job) }
      return 'recovers' in chosen ? { ...start, ...(await recover(job, showsLog)) } : start
    } finally {
      await job.post('success')
      await job.end()
      await waitForDisks(runner)
    }
  }

  return {
    start,
    /** Fills the cache with one start, and passes it through an archive, as actions/cache does. */
    async fillCache(side: keyof typeof bundles): Promise<Timing & { gigabytes: number }> {
      await start('filled', side)
      const [cache, archive] = [cacheOf(side), join(directory, 'cache.tzst')]
      execFileSync('tar', [
        '--posix',
        '-I',
        'zstd -T0',
        '-cf',
        archive,
        '-C',
        cache,
        '--remove-files',
        CACHED,
      ])
      const restored = await time(async () => void execFileSync('tar', ['-xf', archive, '-C', cache]))
      return { ...restored, gigabytes: statSync(archive).size / 1e9 }
    },
    async startByHand(servers: number): Promise<Timing> {
      const { install, stop } = await prepareByHand(runner, releases, servers)
      return time(install).finally(() => stop().then(() => waitForDisks(runner)))
    },
    close() {
      runner.stop()
      rmSync(directory, { recursive: true })
    },
  }
}

/** Only the action that creates the machines gets settings. */
async function runSteps(job: Job, actions: string[], inputs: Record<string, string>, showsLog: boolean) {
  const started = performance.now()
  if (showsLog) job.onLine = (line) => console.error(((performance.now() - started) / 1000).toFixed(1), line)
  const inputsOf: typeof INPUTS_OF = { ...INPUTS_OF, cluster: inputs, 'provision-nodes': inputs }
  for (const action of actions) {
    const step = await job.uses(action, inputsOf[action] ?? { 'cluster-name': CLUSTER })
    if (step.exitCode || /is not ready (after|and)/.test(step.log)) throw new Error(step.log)
  }
}

/** Prints the pods whose containers have restarted. @returns the number of restarts */
async function countRestarts(job: Job): Promise<number> {
  const counts = "{.status['initContainerStatuses','containerStatuses'][*].restartCount}"
  const template = `{range .items[*]}{.metadata.name} ${counts}{"\\n"}{end}`
  const pods = await actIn(job).kubectl('get', 'pods', '--all-namespaces', `--output=jsonpath=${template}`)
  let total = 0
  for (const [name, ...numbers] of pods.split('\n').map((line) => line.split(' '))) {
    const restarts = numbers.reduce((sum, number) => sum + Number(number), 0)
    if (restarts) console.error(`restarts of ${name}: ${restarts}`)
    total += restarts
  }
  return total
}

/** Nobody starts a recovery before etcd itself has noticed the loss. */
const NOTICE_MS = 10_000

/** Loses two of three servers, and times `recover` until a write through the job's kubeconfig succeeds. The rest of that step is cancelled. */
async function recover(job: Job, showsLog: boolean): Promise<Timing> {
  const act = actIn(job, { showsLog })
  await act.loseNodes('server-1', 'server-2')
  await sleep(NOTICE_MS)
  let log: string | undefined
  const step = job.uses('recover', { 'cluster-name': CLUSTER, confirm: CLUSTER }).then((ended) => {
    log = ended.log
  })
  const write = () => act.kubectl('create', 'configmap', `at-${Date.now()}`, '--request-timeout=2s')
  try {
    return await time(async () => {
      while (!(await write().catch(() => ''))) {
        if (log !== undefined) throw new Error(`recover has ended, and no write succeeds:\n${log}`)
        await sleep(1000)
      }
    })
  } finally {
    job.signal?.('SIGINT')
    await step
  }
}

const busySeconds = () =>
  cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0) / 1000

async function time(work: () => Promise<void>): Promise<Timing> {
  const [started, busy] = [performance.now(), busySeconds()]
  await work()
  return { seconds: (performance.now() - started) / 1000, processorSeconds: busySeconds() - busy }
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
