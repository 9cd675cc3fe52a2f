import { execFile } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { gzipSync } from 'node:zlib'
import { dockerFiles, imageOf, writeArchive } from '../test/features/container-images/make-archive.ts'
import { startFakeCloud } from '../test/simulator/fake-cloud.ts'
import { createBucketWatch } from './bucket-watch.ts'

export interface Cost {
  readonly calls: number
  readonly byOperation: Readonly<Record<string, number>>
  /** Calls that AWS would have throttled. */
  readonly above: number
  /** Seconds, of the command's process only. */
  readonly cpu: number
  readonly seconds: number
  /** The peak, in MiB. */
  readonly rss: number
}

const [OLD, NEW] = ['v1.36.2+rke2r1', 'v1.36.6+rke2r1']
const CHECKS = '--checks zones,connectivity'
const TELL =
  'data:text/javascript,process.on("exit",()=>process._rawDebug("usage",JSON.stringify(process.resourceUsage())))'

/** Random, so that it is as large when it is packed. It needs two parts, and a call of its own for each. */
const OUTPUT = gzipSync(
  JSON.stringify({ ending: 'exited', code: 0, stdout: randomBytes(20_000).toString('base64') }),
)
const PART_BYTES = 17_000
const partOf = (at: number) => ({
  parts: 2,
  part: OUTPUT.subarray(at * PART_BYTES, (at + 1) * PART_BYTES).toString('base64'),
  end: true,
})

/** Ten Deployments that have a pod on every agent. */
function workloadsOn(agents: number) {
  const names = Array.from({ length: 10 }, (_, at) => `Deployment shop/app${at}`)
  const podsOn = (node: string) =>
    names.map((workload) => ({ namespace: 'shop', ready: true, workload, node }))
  const pods = Array.from({ length: agents }, (_, at) => podsOn(`bench-agent-${at + 1}`)).flat()
  return { pods, replicas: Object.fromEntries(names.map((name) => [name, agents])) }
}

/** Each command on a cluster with so many agents. */
export const withAgents = (program: string, agents: number) =>
  onCluster(program, agents, async (run, archive) => ({
    exec: await run('exec bench --on all -- dmesg'),
    load: await run(`load bench ${archive(1)}`),
    upgrade: await run(`upgrade bench --rke2-version ${NEW} ${CHECKS}`),
    down: await run('down bench'),
  }))

/** An archive with so many images, through each kind of bucket. */
export async function withImages(program: string, images: number) {
  const load = (options: string) =>
    onCluster(program, 3, (run, archive) => run(`load bench ${archive(images)}${options}`))
  return { load: await load(''), 'load, own bucket': await load(' --images-bucket s3://acme') }
}

async function onCluster<Result>(
  program: string,
  agents: number,
  work: (run: (line: string) => Promise<Cost>, archive: (images: number) => string) => Promise<Result>,
): Promise<Result> {
  const buckets = createBucketWatch()
  const cloud = await startFakeCloud(buckets.watch)
  const directory = mkdtempSync(join(tmpdir(), 'rke2-action-bench-'))
  cloud.scripts['exec'] = ({ settings }) => partOf(Number(settings['PART']))
  cloud.world.buckets.set('acme', cloud.bucket)
  const env = {
    HOME: directory,
    AWS_ENDPOINT_URL: cloud.endpoint,
    AWS_REGION: cloud.world.region,
    AWS_ACCESS_KEY_ID: cloud.accessKeyId,
    AWS_SECRET_ACCESS_KEY: cloud.secretAccessKey,
    AWS_EC2_METADATA_DISABLED: 'true',
  }

  async function run(line: string): Promise<Cost> {
    cloud.calls.clear()
    const [started, before] = [performance.now(), buckets.above().length]
    const words = ['--import', TELL, program, ...line.split(' ')]
    const options = { cwd: directory, env, maxBuffer: 1e8 }
    const { stderr } = await promisify(execFile)(process.execPath, words, options)
    const usage: NodeJS.ResourceUsage = JSON.parse(/^usage (.*)/m.exec(stderr)?.[1] ?? '')
    return {
      calls: [...cloud.calls.values()].reduce((sum, count) => sum + count, 0),
      byOperation: Object.fromEntries(cloud.calls),
      above: buckets.above().length - before,
      cpu: (usage.userCPUTime + usage.systemCPUTime) / 1e6,
      seconds: (performance.now() - started) / 1000,
      rss: usage.maxRSS / 1024,
    }
  }

  function archive(length: number): string {
    const images = Array.from({ length }, (_, at) => [`app${at}:pr`, imageOf(['base', `${at}`.repeat(1000)])])
    return writeArchive(join(directory, 'images.tar'), dockerFiles(Object.fromEntries(images)))
  }

  try {
    const source = `--rke2-version ${OLD} --artifact-url ${cloud.endpoint}/rke2`
    await run(`up bench --ttl 4h --agents ${agents} --cluster-cidr 10.32.0.0/13 ${source} ${CHECKS}`)
    for (const datastore of Object.values(cloud.fleet.datastores)) datastore.workloads = workloadsOn(agents)
    return await work(run, archive)
  } finally {
    await cloud.stop()
    rmSync(directory, { recursive: true, force: true })
  }
}
