import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { environmentOf, startLocalCloud } from '../../local-cloud/client.ts'
import { type KubernetesBinaries, minorOf } from '../../local-cloud/src/host/tools/kubernetes/binaries.ts'
import { type ActionRun, runAction } from '../run-action.ts'

export const dist = join(import.meta.dirname, '../../dist')

/** Flags of a local cloud in which AWS's minute takes a second. */
export const FAST = ['--speed', '60']

export interface Run extends ActionRun {
  /** Everything that it printed. */
  log: string
}

interface ActOptions {
  killAt?: RegExp
}

export interface Cloud {
  endpoint: string
  env: Record<string, string>
  /** Inputs with the URLs of the local channels and artifacts. */
  urls: Record<string, string>
  /** Runs the committed bundle of an action. `killAt`: it gets SIGKILL at a line that matches. */
  act(action: string, inputs?: Record<string, string>, options?: ActOptions): Promise<Run>
  stop(): Promise<void>
}

/**
 * Starts the committed local cloud. The test must stop it. The control plane is fixed, so that it does not depend on the cache.
 * @param inputs of every action that takes the URLs
 */
export async function startCloud(
  controlPlane: 'light' | 'upstream' = 'light',
  flags: readonly string[] = [],
  inputs: Readonly<Record<string, string>> = {},
): Promise<Cloud> {
  const program = join(dist, 'local-cloud/index.js')
  const cloud = await startLocalCloud(program, ['--control-plane', controlPlane, ...flags])
  const directory = mkdtempSync(join(tmpdir(), 'rke2-action-e2e-'))
  const env = environmentOf(cloud.ready)
  const urls = { 'channel-url': cloud.ready.channelUrl, 'artifact-url': cloud.ready.artifactUrl, ...inputs }
  return {
    endpoint: cloud.ready.endpoint,
    env,
    urls,
    act: (action, inputs = {}, options = {}) =>
      run(action, { ...(takesUrls(action) ? urls : {}), ...inputs }, { env, directory, ...options }),
    async stop() {
      await cloud.stop()
      rmSync(directory, { recursive: true, force: true })
    },
  }
}

/** With these programs as its control plane, and the release of RKE2 that has their version. */
export const startUpstreamCloud = ({ directory, version }: KubernetesBinaries): Promise<Cloud> =>
  startCloud('upstream', ['--kubernetes', directory], { 'rke2-version': minorOf(version) })

const takesUrls = (action: string) => !['teardown', 'sweep', 'verify-ha', 'node-logs'].includes(action)

async function run(
  action: string,
  inputs: Record<string, string>,
  { env, directory, killAt }: ActOptions & { env: Record<string, string>; directory: string },
): Promise<Run> {
  const lines: string[] = []
  const file = join(dist, action, 'index.js')
  const result = await runAction({
    file,
    inputs,
    env,
    directory,
    signal: new AbortController().signal,
    onLine: (line) => {
      lines.push(line)
      if (killAt?.test(line)) killHard(file)
    },
  })
  return { ...result, log: lines.join('\n') }
}

/** SIGKILL, so that no handler of the action runs, as when its runner is lost. */
function killHard(file: string): void {
  const children = readFileSync(`/proc/${process.pid}/task/${process.pid}/children`, 'utf8').trim().split(' ')
  for (const child of children)
    if (readFileSync(`/proc/${child}/cmdline`, 'utf8').includes(file)) process.kill(Number(child), 'SIGKILL')
}
