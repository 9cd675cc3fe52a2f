import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import * as z from 'zod'
import type { NodeConfig } from '../config/node-config.ts'
import { installBinaries } from '../kubelet/install-binaries.ts'
import { type IssueCredentials, requestTokens } from '../kubelet/pod-credentials.ts'
import { startKubelet } from '../kubelet/start-kubelet.ts'
import { type ApiClient, createApiClient, readCredentials } from '../kubernetes/api-client.ts'
import { FatalError, log } from '../log.ts'
import { notifyReady } from '../notify-ready.ts'
import { paths } from '../paths.ts'
import { readNodePassword } from '../server/node-password.ts'
import { connectSupervisor, type Supervisor } from '../supervisor/supervisor-client.ts'
import { type Scale, scaleBy, sleep } from '../timing.ts'
import { startLoadBalancer } from './load-balancer.ts'

const keyPair = z.object({ certificate: z.string(), key: z.string() })
const kubeletCertificates = z.object({ serving: keyPair, client: keyPair, controlPlane: z.string() })
const apiServers = z.array(z.string())

// An agent retries every 2 s for the CA, every 6 s for its configuration (as observed on v1.35.0+rke2r1).
const CONNECT_RETRY_SECONDS = 2
const CONFIG_RETRY_SECONDS = 6
const SERVERS_REFRESH_SECONDS = 10

/** Runs `rke2 agent`. Failed requests to a server are retried forever; only missing settings are fatal. */
export async function runAgent(config: NodeConfig, version: string, speed: number): Promise<void> {
  const { server, token } = config
  if (!server) throw new FatalError('Error: --server is required')
  if (!token) throw new FatalError('Error: --token is required')
  log.info(`Starting rke2 agent ${version}`)
  const scale = scaleBy(speed)
  const { signal } = new AbortController()
  const host = new URL(server).host
  const supervisorRelay = startLoadBalancer('rke2-agent-load-balancer', 6444, host)
  const apiRelay = startLoadBalancer(
    'rke2-api-server-agent-load-balancer',
    6443,
    host.replace(/:\d+$/, ':6443'),
  )

  const local = await connectWithRetry(server, token, scale, supervisorRelay.isRestored)
  const { servers, controlPlane } = await configure(local, config, scale)
  const refresh = (addresses: readonly string[]) => {
    apiRelay.setServers(addresses)
    supervisorRelay.setServers(addresses.map((address) => address.replace(/:\d+$/, ':9345')))
  }
  refresh(servers)
  await installBinaries(version)
  const kubelet = startKubelet(config, version, scale, signal)
  const node = kubeletApi()
  await kubelet.register(node, controlPlane === 'upstream' ? requestTokens(node, local.ca) : issueFrom(local))
  void followServers(local, refresh, scale)
  log.info('rke2 agent is up and running')
  notifyReady()
}

/**
 * Connects to the supervisor at `server:`. Once its CA is verified, requests go through the local load balancer, so that any server can respond.
 * @param knowsOthers whether that has a list of servers already: then `server:` may be gone
 */
async function connectWithRetry(
  server: string,
  token: string,
  scale: Scale,
  knowsOthers: boolean,
): Promise<Supervisor> {
  for (;;) {
    try {
      if (!knowsOthers) await connectSupervisor(server, token, 'node', scale(10, 4_000), log.warning)
      return await connectSupervisor(
        'https://127.0.0.1:6444',
        token,
        'node',
        scale(10, 4_000),
        () => undefined,
      )
    } catch (error) {
      log.error(`Failed to validate connection to cluster at ${server}: ${(error as Error).message}`)
    }
    await sleep(scale(CONNECT_RETRY_SECONDS, 250))
  }
}

/** Fetches a node's configuration and certificates, and stores them. Returns the known API servers, and the cluster's control plane. */
async function configure(
  supervisor: Supervisor,
  config: NodeConfig,
  scale: Scale,
): Promise<{ servers: string[]; controlPlane: string }> {
  const waiting = 'Waiting to retrieve agent configuration; server is not ready'
  let fault = 'context canceled'
  const stop = () => {
    log.fatal(`Error: failed to retrieve agent configuration: ${fault}`)
    process.exit(1)
  }
  process.once('SIGTERM', stop)
  for (;;) {
    try {
      await withContext('failed to retrieve configuration from server', () =>
        supervisor.get('/v1-rke2/config'),
      )
      const controlPlane = await withContext(join(paths.agent, 'serving-kubelet.crt'), () =>
        fetchCertificates(supervisor, config),
      )
      log.info('Getting list of apiserver endpoints from server')
      const servers = await readServers(supervisor)
      process.off('SIGTERM', stop)
      return { servers, controlPlane }
    } catch (error) {
      fault = (error as Error).message
      log.info(`${waiting}: ${fault}`)
    }
    await sleep(scale(CONFIG_RETRY_SECONDS, 300))
  }
}

async function withContext<T>(what: string, request: () => Promise<T>): Promise<T> {
  try {
    return await request()
  } catch (error) {
    throw new Error(`${what}: ${(error as Error).message}`)
  }
}

async function fetchCertificates(supervisor: Supervisor, config: NodeConfig): Promise<string> {
  const answer = await supervisor.get('/v1-rke2/kubelet-certificates', {
    'rke2-node-name': config.nodeName,
    'rke2-node-password': readNodePassword(),
    'rke2-node-ip': config.nodeIp,
  })
  const { serving, client, controlPlane } = kubeletCertificates.parse(answer)
  mkdirSync(paths.agent, { recursive: true, mode: 0o700 })
  const write = (name: string, text: string) => writeFileSync(join(paths.agent, name), text, { mode: 0o600 })
  write('server-ca.crt', supervisor.ca)
  write('client-ca.crt', await supervisor.getText('/v1-rke2/client-ca.crt'))
  for (const [name, { certificate, key }] of Object.entries({ serving, client })) {
    write(`${name}-kubelet.crt`, certificate)
    write(`${name}-kubelet.key`, key)
  }
  return controlPlane
}

async function readServers(supervisor: Supervisor): Promise<string[]> {
  return apiServers.parse(await supervisor.get('/v1-rke2/apiservers'))
}

async function followServers(
  supervisor: Supervisor,
  refresh: (addresses: readonly string[]) => void,
  scale: Scale,
): Promise<never> {
  for (;;) {
    try {
      refresh(await readServers(supervisor))
    } catch {
      // The load balancer keeps the servers it knows.
    }
    await sleep(scale(SERVERS_REFRESH_SECONDS, 3_000))
  }
}

const issueFrom =
  (supervisor: Supervisor): IssueCredentials =>
  async ({ spec: { serviceAccountName: serviceAccount } }) => {
    const answer = await supervisor.get('/v1-rke2/pod-certificate', {
      'rke2-service-account': serviceAccount,
    })
    return { ...keyPair.parse(answer), ca: supervisor.ca }
  }

function kubeletApi(): ApiClient {
  const file = (name: string) => join(paths.agent, name)
  const own = [file('client-kubelet.crt'), file('client-kubelet.key')] as const
  return createApiClient(readCredentials('https://127.0.0.1:6443', file('server-ca.crt'), ...own))
}
