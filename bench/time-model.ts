import { readFileSync } from 'node:fs'
import { reportSchema } from '../src/actions/verify-ha/report/report.ts'
import type { StartedNode, Startup } from '../src/actions/verify-ha/report/startup.ts'

export interface Step {
  readonly name: string
  readonly seconds: number
  readonly source: string
  /** Names of the steps that this one waits for. */
  readonly after: readonly string[]
  /** How long it took in a report; undefined if the report does not tell. */
  readonly measured?: (startup: Startup) => number | undefined
}

// One machine with 2 cores and nothing else to do. Its images had 407 MB, and took 9 s to import. Those of a release have about 1 GB.
const REAL_RKE2 = 'measured: RKE2 v1.35.0, 2 cores'
const LARGER_IMAGES = 9 * (1000 / 407 - 1)
const API_ANSWERS = 28.5
const API_ANSWERS_IMPORTED = 23.5

const launch: Step = {
  name: 'network and role exist, machines are launched',
  seconds: 7.5,
  source: 'hashicorp/terraform#15341: EC2 accepts a new role after 5 to 10 s',
  after: [],
  measured: ({ nodes }) => median(nodes.map(({ launched }) => launched)),
}
const boot: Step = {
  name: 'machines boot',
  seconds: 29,
  source: 'daemonology.net, 2021: from RunInstances to an open port 22',
  after: [launch.name],
  measured: between('launched', 'booted'),
}
const registration: Step = {
  name: 'machines run commands of Systems Manager',
  seconds: 37,
  source: 'DataDog/stratus-red-team#108: 30 s after they run, sometimes minutes',
  after: [launch.name],
  measured: between('launched', 'answered'),
}
const download: Step = {
  name: 'RKE2 and its images are downloaded',
  seconds: 98,
  source: 'rancherfederal/rke2-aws-tf#17, with packages that we don’t install',
  after: [boot.name],
  measured: between('booted', 'downloaded'),
}
/** By many readers. A single one takes ten times longer. */
const loading = (gigabytes: number): Step => ({
  name: 'container images are loaded from the snapshot',
  seconds: 10 * gigabytes,
  source: 'blog.techotom.com: 1 GB in 10 s from a cold EBS volume',
  after: [boot.name],
  // RKE2 is started when they are loaded or not, so a report only has the time of the boot.
  measured: () => 0,
})
const configuration = (...after: string[]): Step => ({
  name: 'the first server gets its settings',
  seconds: 2,
  source: 'measured in the local cloud, with the installation: 2.4 s',
  after,
  measured: ({ nodes }) => {
    const first = firstServer(nodes)
    const before = [first?.booted, first?.answered, first?.downloaded].filter((time) => time !== undefined)
    return first?.started && first.started - Math.max(...before)
  },
})
const firstApi = (seconds: number, source: string): Step => ({
  name: 'first server: images imported, API ready',
  seconds,
  source,
  after: ['the first server gets its settings'],
  measured: ({ nodes }) => {
    const first = firstServer(nodes)
    return first?.api && first.started && first.api - first.started
  },
})
/** The third server of three is up 21.5 s after the first, and Ready 19.5 s after its API. */
const allReady: Step = {
  name: 'all servers have joined etcd, all nodes are Ready',
  seconds: 41,
  source: `${REAL_RKE2}; all nodes start together`,
  after: ['first server: images imported, API ready'],
  measured: ({ nodes }) => {
    const api = firstServer(nodes)?.api
    return api && Math.max(...nodes.map(({ ready = 0 }) => ready)) - api
  },
}
const session: Step = {
  name: 'port session to the API',
  seconds: 1,
  source: 'measured: `api`, in the local cloud',
  after: [allReady.name],
  measured: ({ nodes, seconds }) => seconds - Math.max(...nodes.map(({ ready = 0 }) => ready)),
}

const COPY_TRIAL = 'measured: copy of RKE2 v1.35.0, 1 + 1 on 2 busy cores'

/**
 * A copy of a saved cluster, until its application answers. User data starts RKE2, so nothing waits for Systems Manager, and replaces RKE2's archives
 * by a list, so nothing is imported. The application's own images are not counted: they add 10 s for each GB.
 */
const copyOf = (servers: number): Step[] =>
  [
    { name: 'its VPC exists', seconds: 3, source: 'estimate: a dozen calls to EC2, one after another' },
    launch,
    boot,
    {
      name: 'etcd’s data is loaded from the snapshot',
      seconds: 1,
      source: 'estimate: 0.1 GB, at the same rate',
    },
    loading(0.6),
    { name: 'API ready', seconds: API_ANSWERS_IMPORTED, source: `${REAL_RKE2}, with imported containers` },
    ...(servers > 1
      ? [{ name: 'etcd elects a leader', seconds: 6.8, source: 'measured: `drills`, with RKE2’s timeouts' }]
      : []),
    { name: 'all nodes are Ready, with a new heartbeat', seconds: 16, source: COPY_TRIAL },
    { name: 'the application answers with its old data', seconds: 11, source: COPY_TRIAL },
  ].map((step, at, all) => ({ ...step, after: all.slice(0, at).map(({ name }) => name) }))

/** 3 + 3 unless it says otherwise, from the first call to AWS until the next step of the job can use `kubectl`. It does not wait for the load balancer. */
export const models: Readonly<Record<string, readonly Step[]>> = {
  'plain image': [
    launch,
    boot,
    registration,
    download,
    configuration(registration.name, download.name),
    firstApi(API_ANSWERS + LARGER_IMAGES, `${REAL_RKE2}, with images of 1 GB`),
    allReady,
    session,
  ],
  'baked image': [
    launch,
    boot,
    registration,
    loading(1),
    configuration(registration.name, loading(1).name),
    firstApi(API_ANSWERS + LARGER_IMAGES, `${REAL_RKE2}, with images of 1 GB`),
    allReady,
    session,
  ],
  // A running server has read 0.6 GB of its programs.
  'baked image with imported containers': [
    launch,
    boot,
    registration,
    loading(0.6),
    configuration(registration.name, loading(0.6).name),
    firstApi(API_ANSWERS_IMPORTED, REAL_RKE2),
    allReady,
    session,
  ],
  'copy of 1 + 1': copyOf(1),
  'copy of 3 + 3': copyOf(3),
}

/** The steps of the cluster in `file`, an ha-report.json, with the seconds that they took. @throws Error if it has no times */
export function modelOf(file: string): { readonly [name: string]: readonly Step[] } {
  const { cluster, startup } = reportSchema.parse(JSON.parse(readFileSync(file, 'utf8')))
  if (!startup) throw new Error(`${file} has no startup: only the run that creates a cluster measures it`)
  const hasDownloaded = startup.nodes.some(({ downloaded }) => downloaded !== undefined)
  const steps = models[hasDownloaded ? 'plain image' : 'baked image'] ?? []
  const measured = steps.map((step): Step => {
    const seconds = step.measured?.(startup)
    return seconds === undefined ? step : { ...step, seconds: Math.max(0, seconds), source: file }
  })
  return { [cluster]: measured }
}

/** The critical path, in order. Each step must be listed after those that it waits for. */
export function criticalPath(steps: readonly Step[]): Step[] {
  const paths = new Map<string, Step[]>()
  for (const step of steps) {
    const before = step.after.map((name) => paths.get(name) ?? []).toSorted((a, b) => total(b) - total(a))
    paths.set(step.name, [...(before[0] ?? []), step])
  }
  return [...paths.values()].toSorted((a, b) => total(b) - total(a))[0] ?? []
}

export const total = (steps: readonly Step[]): number => steps.reduce((sum, { seconds }) => sum + seconds, 0)

type Time = Exclude<keyof StartedNode, 'name'>

/** The median of a step that each node has. */
function between(from: Time, to: Time) {
  return ({ nodes }: Startup) =>
    median(nodes.map((node) => (node[to] === undefined ? undefined : node[to] - (node[from] ?? 0))))
}

function median(values: readonly (number | undefined)[]): number | undefined {
  const sorted = values.filter((value) => value !== undefined).toSorted((a, b) => a - b)
  return sorted[sorted.length >> 1]
}

const firstServer = (nodes: readonly StartedNode[]) =>
  nodes.filter(({ api }) => api !== undefined).toSorted((a, b) => (a.api ?? 0) - (b.api ?? 0))[0]
