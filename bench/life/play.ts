import { mkdtempSync, rmSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { DISK_BASE } from '../../local-cloud/client.ts'
import { dist } from '../../test/e2e/cloud.ts'
import { startJob } from '../../test/e2e/job.ts'
import { startLocalRunner } from '../../test/e2e/local-runner.ts'
import { extractBundles } from '../one-step.ts'
import { actIn } from './act.ts'
import { type Releases, stepsOf } from './steps.ts'

interface Options {
  /** A version, or a directory with one for each release. */
  rke2: string
  upgradeFrom?: string | undefined
  /** Whose bundles run, instead of those of the checkout. */
  commit?: string | undefined
  /** Names of the steps to play after the start; by default all. */
  only?: readonly string[] | undefined
}

/** A directory of releases gets a runner without a network. Published releases need this machine's. */
async function openRunner({ rke2, upgradeFrom }: Options) {
  if (!statSync(rke2, { throwIfNoEntry: false })?.isDirectory()) {
    const releases: Releases = { first: upgradeFrom ?? rke2, last: rke2, source: {} }
    const env = { GITHUB_RUN_ID: '1', GITHUB_JOB: 'life', AWS_EC2_METADATA_DISABLED: 'true' }
    return { env, enter: [], releases, stop: () => undefined }
  }
  const runner = await startLocalRunner(resolve(rke2))
  const [first = '', last = ''] = [upgradeFrom ?? runner.versions[0], runner.versions.at(-1)]
  return { ...runner, releases: { first, last, source: { 'artifact-url': runner.mirror } } }
}

/**
 * Plays the steps as one job, and prints their logs.
 * @returns the seconds of each step, and the longest silence of each action
 * @throws Error with the name of the step that failed
 */
export async function playLife(options: Options) {
  const directory = mkdtempSync(join(DISK_BASE, 'life-'))
  const runner = await openRunner(options)
  const job = startJob(
    runner.env,
    runner.enter,
    options.commit ? extractBundles(options.commit, directory) : dist,
  )
  const act = actIn(job)
  const seconds: Record<string, number> = {}
  try {
    for (const [name, play] of select(stepsOf(act, runner.releases), options.only)) {
      console.error(`\n== ${name}`)
      const started = performance.now()
      await play().catch((cause: Error) => {
        throw new Error(`the step ${name} failed: ${cause.message}`)
      })
      seconds[name] = (performance.now() - started) / 1000
    }
    const failed = (await job.post('success')).find(({ exitCode }) => exitCode !== 0)
    if (failed) throw new Error(`a post step failed:\n${failed.log}`)
    return { seconds, silences: act.silences }
  } finally {
    await job.post('failure')
    await job.end()
    runner.stop()
    rmSync(directory, { recursive: true })
  }
}

function select<Step>(steps: Record<string, Step>, only = Object.keys(steps)): [string, Step][] {
  const unknown = only.filter((name) => !(name in steps))
  if (unknown.length)
    throw new Error(`no step ${unknown.join(', ')}; there are ${Object.keys(steps).join(', ')}`)
  return Object.entries(steps).filter(([name]) => name === 'start' || only.includes(name))
}
