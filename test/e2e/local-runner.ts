import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { hostArchitecture } from '../../local-cloud/src/host/releases/architecture.ts'
import { cacheDirectory } from '../../local-cloud/src/host/tools/cache-directory.ts'
import { buildArtifacts } from '../../local-cloud/src/simulated-rke2/artifacts.ts'
import { type FakeRunner, startFakeRunner } from '../../local-cloud/test/contract/machines/fake-runner.ts'
import { dist } from './cloud.ts'

const STAND_INS = ['v1.35.4+rke2r1', 'v1.35.10+rke2r1']

/** On the runner's own loopback. */
const MIRROR_PORT = 8000

/** Serves files, and counts the requests to /aws, which plays the job's real AWS account. */
const SERVER = `const { createReadStream, statSync } = require('fs')
let calls = 0
require('http').createServer(({ method, url }, response) => {
  if (url === '/calls') return response.end(String(calls))
  if (url.startsWith('/aws')) calls++
  const file = process.argv[1] + decodeURIComponent(url)
  const size = statSync(file, { throwIfNoEntry: false })?.size
  response.writeHead(size ? 200 : 404, { 'content-length': size ?? 0 })
  if (size && method === 'GET') createReadStream(file, { highWaterMark: 1 << 20 }).pipe(response)
  else response.end()
}).listen(${MIRROR_PORT}, '127.0.0.1', () => console.log('ready'))
process.stdin.on('end', () => process.exit()).resume()`

export interface LocalRunner extends FakeRunner {
  /** Value of `artifact-url`. */
  mirror: string
  /** The mirror's releases, the oldest first. */
  versions: string[]
  /** Variables of a job that has logged in to AWS. */
  env: Record<string, string>
  /** How many requests have reached that account. */
  callsToAws(): Promise<number>
}

/**
 * A runner for `cloud: local`, with a mirror of RKE2's releases.
 * @param real a directory with real releases. Default: two releases of the stand-in
 */
export async function startLocalRunner(real?: string): Promise<LocalRunner> {
  const directory = mkdtempSync(join(tmpdir(), 'rke2-action-runner-'))
  const releases = real ?? (await buildStandIns(directory))
  const runner = await startFakeRunner()
  const [nsenter, ...args] = runner.enter
  const server = spawn(nsenter, [...args, process.execPath, '-e', SERVER, releases], {
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  await once(server.stdout, 'data')
  const mirror = `http://127.0.0.1:${MIRROR_PORT}`
  return {
    ...runner,
    mirror,
    versions: readdirSync(releases)
      .filter((name) => name.includes('+rke2r'))
      .sort((a, b) => a.localeCompare(b, 'en', { numeric: true })),
    env: {
      GITHUB_RUN_ID: '42',
      GITHUB_RUN_ATTEMPT: '1',
      GITHUB_JOB: 'test',
      GITHUB_REPOSITORY: 'shop/shop',
      AWS_REGION: 'us-east-2',
      AWS_ENDPOINT_URL: `${mirror}/aws`,
      AWS_ACCESS_KEY_ID: 'AKIAOFTHEJOB',
      AWS_SECRET_ACCESS_KEY: 'of-the-job',
      AWS_EC2_METADATA_DISABLED: 'true',
      ...(!real && { XDG_CACHE_HOME: directory }),
    },
    callsToAws: async () => Number(await runner.run(`curl -s --noproxy '*' ${mirror}/calls`)),
    stop() {
      server.stdin.end()
      runner.stop()
      rmSync(directory, { recursive: true })
    },
  }
}

/** Also lays out a cache with the programs that the stand-in needs, so that its releases stay out of the real one. */
async function buildStandIns(directory: string): Promise<string> {
  mkdirSync(join(directory, 'rke2-action'))
  for (const name of readdirSync(cacheDirectory()).filter((one) => /^(etcd|kubectl|helm)/.test(one)))
    symlinkSync(join(cacheDirectory(), name), join(directory, 'rke2-action', name))
  const releases = join(directory, 'releases')
  for (const version of STAND_INS)
    await buildArtifacts({
      version,
      directory: join(releases, version),
      arch: hostArchitecture(),
      program: join(dist, 'local-cloud/rke2.js'),
      charts: join(dist, 'local-cloud/charts'),
    })
  return releases
}
