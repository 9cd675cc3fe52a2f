import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { Agent } from 'node:https'
import { type AddressInfo, createServer } from 'node:net'
import { createInterface } from 'node:readline'
import { promisify } from 'node:util'
import { EC2Client, StopInstancesCommand } from '@aws-sdk/client-ec2'
import { DescribeSessionsCommand, SSMClient } from '@aws-sdk/client-ssm'
import { ensureTools } from '../local-cloud/src/host/tools/ensure-tools.ts'
import { openTunnel } from '../src/features/api-access/tunnel.ts'
import { silentLog } from '../src/runtime/log.ts'
import { openApi, type SendRequest } from './api-requests.ts'
import { startRealCloud } from './bench-cloud.ts'
import type { Account } from './measure-action.ts'
import { type Job, startJob } from './measure-action.ts'

export interface ApiOptions {
  megabytes: number
  /** 0 for none. */
  watchMinutes: number
  /** With 1, the cluster has no agent, and no server is killed. */
  servers: number
}

const run = promisify(execFile)
const secondsSince = (moment: number) => (performance.now() - moment) / 1000

/** Measures one cluster in the local cloud through the kubeconfig of its job. @returns seconds and counts */
export async function measureApi(dist: string, { megabytes, watchMinutes, servers }: ApiOptions) {
  const { kubectl } = ensureTools(() => {})
  const cloud = await startRealCloud(dist)
  try {
    const job = await startJob(dist, cloud, {
      ...cloud.inputs,
      'cluster-name': 'bench',
      ttl: '4h',
      servers,
      agents: servers > 1 ? 1 : 0,
      wireguard: 'false',
    })
    try {
      await run(kubectl, ['get', 'nodes'], { env: job.env })
      const firstAnswer = secondsSince(job.stepEndedAt)
      const kubeconfig = job.env['KUBECONFIG'] ?? ''
      const send = openApi(kubeconfig)
      await send('POST', CONFIG_MAPS, { body: configMap('large', { text: LARGE }) })
      return {
        firstAnswer,
        // First, so that the figure includes the opening of sessions.
        spread: await download(send),
        single: await withOneSession(cloud, (server) => download(openApi(kubeconfig, server))),
        atOnce: await requestsAtOnce(send),
        transfer: await read(send, megabytes),
        missed: watchMinutes > 0 ? await watch(kubectl, job, send, watchMinutes) : 0,
        moved: servers > 1 ? await killServer(cloud, send) : 0,
      }
    } finally {
      await job.end()
    }
  } finally {
    await cloud.stop()
  }
}

async function requestsAtOnce(send: SendRequest) {
  const started = performance.now()
  const requests = Array.from({ length: 50 }, () => send('GET', '/api/v1/nodes'))
  const failed = (await Promise.allSettled(requests)).filter(({ status }) => status === 'rejected').length
  return { seconds: secondsSince(started), failed }
}

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps'
/** Just below etcd's limit. */
const PIECE = 1_000_000

const configMap = (name: string, data: Record<string, string>) =>
  JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data })

const LARGE = Array.from({ length: PIECE / 10 }, (_, at) => String(at).padStart(10)).join('')

const DOWNLOADS = 8
const MEGABYTES_EACH = 4

/** @returns MB/s of eight downloads at once, and the median seconds of a small request beside a single download */
async function download(send: SendRequest) {
  const inOneConnection = () => {
    const agent = new Agent({ keepAlive: true })
    const reusing: SendRequest = (method, path) => send(method, path, { agent })
    return read(reusing, MEGABYTES_EACH).finally(() => agent.destroy())
  }
  const started = performance.now()
  const results = await Promise.all(Array.from({ length: DOWNLOADS }, inOneConnection))
  const rate = (DOWNLOADS * MEGABYTES_EACH) / secondsSince(started)
  if (results.some(({ wrong }) => wrong)) throw new Error('a download had wrong bytes')
  const large = inOneConnection()
  const times: number[] = []
  for (let at = 0; at < 3; at++) {
    await pause(300)
    const asked = performance.now()
    await send('GET', '/readyz')
    times.push(secondsSince(asked))
  }
  await large
  return { rate, beside: times.sort((a, b) => a - b)[1] }
}

/** The baseline: all connections share one session with the job's server. */
async function withOneSession<Result>(account: Account, use: (server: string) => Promise<Result>) {
  const ssm = new SSMClient(clientOf(account))
  const [instanceId = ''] = await sessionTargets(account)
  const tunnel = await openTunnel({ instanceId, port: 6443, reason: 'bench', ssm: () => ssm, log: silentLog })
  const server = createServer({ pauseOnConnect: true }, tunnel.accept)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  try {
    return await use(`https://127.0.0.1:${(server.address() as AddressInfo).port}`)
  } finally {
    server.close()
    await tunnel.close()
  }
}

const clientOf = ({ endpoint, accessKeyId, secretAccessKey }: Account) => ({
  endpoint,
  region: 'eu-west-1',
  credentials: { accessKeyId, secretAccessKey },
})

async function sessionTargets(account: Account): Promise<string[]> {
  const active = new DescribeSessionsCommand({ State: 'Active' })
  const { Sessions: sessions = [] } = await new SSMClient(clientOf(account)).send(active)
  return [...new Set(sessions.flatMap(({ Target }) => Target ?? []))]
}

/** Reads one object until so many megabytes were transferred. */
async function read(send: SendRequest, megabytes: number) {
  const started = performance.now()
  let wrong = 0
  for (let at = 0; at < megabytes; at++) {
    const found = JSON.parse(String(await send('GET', `${CONFIG_MAPS}/large`))).data.text
    if (found !== LARGE) wrong += PIECE
  }
  return { seconds: secondsSince(started), wrong }
}

/** Makes a change each minute. @returns how many of them `kubectl --watch` missed */
async function watch(kubectl: string, { env }: Job, send: SendRequest, minutes: number): Promise<number> {
  const args = ['get', 'configmaps', '--watch', '--output', 'name']
  const watching = spawn(kubectl, args, { env, stdio: ['ignore', 'pipe', 'inherit'] })
  const seen = new Set<string>()
  createInterface({ input: watching.stdout }).on('line', (line) => seen.add(line))
  const names = Array.from({ length: minutes }, (_, at) => `change-${at}`)
  for (const name of names) {
    await pause(60_000)
    await send('POST', CONFIG_MAPS, { body: configMap(name, {}) })
  }
  await pause(5_000)
  watching.kill()
  return names.filter((name) => !seen.has(`configmap/${name}`)).length
}

/** Cuts the power of the server behind the session. @returns seconds until the API answers again */
async function killServer(account: Account, send: SendRequest) {
  const InstanceIds = await sessionTargets(account)
  const started = performance.now()
  await new EC2Client(clientOf(account)).send(new StopInstancesCommand({ InstanceIds, SkipOsShutdown: true }))
  // Until the machine is off it may still answer.
  await pause(1_000)
  while (!(await answers(send))) await pause(100)
  return secondsSince(started)
}

const answers = (send: SendRequest) =>
  send('GET', '/readyz', { timeoutMs: 2_000 }).then(
    () => true,
    () => false,
  )

const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms))
