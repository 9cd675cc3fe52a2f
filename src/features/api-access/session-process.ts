import { setMaxListeners } from 'node:events'
import { type ClusterNode, clusterNodes, idsOf } from '../../decisions/state/nodes.ts'
import { latestTime } from '../../decisions/state/tags.ts'
import { type AwsClients, awsClients } from '../../platform/aws/clients.ts'
import { findInstances } from '../../platform/aws/instances.ts'
import { onlineInstances } from '../../platform/aws/managed-nodes.ts'
import { allowRenewalOfCaller } from '../../platform/github/renew-credentials.ts'
import { type Clock, systemClock } from '../../runtime/clock.ts'
import { describeError } from '../../runtime/errors.ts'
import { fileLog } from '../../runtime/file-log.ts'
import type { Log } from '../../runtime/log.ts'
import { surviveLostOutput } from '../../runtime/lost-output.ts'
import { explainSessionError, mayConnectLater } from './explain-session-error.ts'
import { forwardPort } from './forward-port.ts'
import { SESSION_OPTIONS, sessionOptions } from './session-options.ts'
import { createSessionPool, type SessionPool } from './session-pool.ts'
import { openTunnel } from './tunnel.ts'

const API_PORT = 6443
const RETRY_MS = 1_000
const HOUR_MS = 3_600_000
// The lifetime of the process if the cluster has no expiry.
const LONGEST_LIFE_MS = 24 * HOUR_MS
// The post step waits a little longer than this.
const CLOSE_TIMEOUT_MS = 4_000
const CONSEQUENCE =
  'A lost connection to the API can’t be restored. Run configure-aws-credentials and the kubeconfig action again.'

/**
 * Forwards a job's connections to the API of a cluster. Ends when the job's post step stops it, when the cluster expires, or when it has no
 * servers left.
 */
export async function runSession(): Promise<void> {
  // The disk with this process's log may be full.
  surviveLostOutput()
  const { cluster, region, reason, endsWithParent } = sessionOptions.parse(
    JSON.parse(process.env[SESSION_OPTIONS] ?? '{}'),
  )
  // stdout is a file that the steps of the job can read.
  const log = fileLog((line) => void process.stdout.write(line))
  const over = new AbortController()
  const { signal } = over
  setMaxListeners(0, signal)
  const end = (why: string) => {
    if (!signal.aborted) log.info(`the connection to the API of ${cluster} is closed: ${why}`)
    over.abort()
  }
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(name, () => end(name))
  const step = parentStep(endsWithParent, () => end('the process that started it has ended'))

  const aws = awsClients(region)
  const pool = openPool(cluster, { aws, reason, log, end })
  try {
    const renewal = allowRenewalOfCaller(aws, { env: process.env, log, consequence: CONSEQUENCE })
    await Promise.all([connect(pool, signal), renewal])
    const { port } = await forwardPort(pool, { log, signal })
    step.send({ port })
    await waitForExpiry(() => findApiServers(aws, cluster), { clock: systemClock, signal })
    end('the cluster has expired')
  } catch (error) {
    if (signal.aborted) return
    log.error(describeError(error))
    step.send({ failure: describeError(error) })
  } finally {
    over.abort()
    await Promise.race([pool.close(), systemClock.sleep(CLOSE_TIMEOUT_MS)])
  }
}

/** The step of a job disconnects once it knows the port. If it disconnects earlier, it was killed. */
function parentStep(endsWithParent: boolean, onLost: () => void): { send(message: object): void } {
  process.once('disconnect', onLost)
  return {
    send(message) {
      if (!endsWithParent) process.off('disconnect', onLost)
      process.send?.(message)
    },
  }
}

function openPool(
  cluster: string,
  { aws, reason, log, end }: { aws: AwsClients; reason: string; log: Log; end(why: string): void },
): SessionPool {
  return createSessionPool({
    log,
    async targets() {
      const { any, running } = await findApiServers(aws, cluster)
      if (!any) end('the cluster has no servers')
      return running
    },
    open: ({ instanceId, name }, signal) =>
      openTunnel({ instanceId, port: API_PORT, reason, ssm: () => aws.ssm, log, signal }).catch(
        (error: unknown) => {
          throw explainSessionError(error, name)
        },
      ),
  })
}

/** Retries until one server can be reached. @throws the first error, if no retry would help */
async function connect(pool: SessionPool, signal: AbortSignal): Promise<void> {
  for (;;) {
    const failures = await pool.connect().catch((error: unknown) => [error])
    if (!failures.length) return
    if (!failures.some(mayConnectLater)) throw failures[0]
    await systemClock.sleep(RETRY_MS, signal)
  }
}

/** Resolves when the cluster expires, or when `signal` is aborted. The expiry may change in the meantime. */
async function waitForExpiry(
  fetchExpiry: () => Promise<{ expiresAt: number }>,
  { clock, signal }: { clock: Clock; signal: AbortSignal },
): Promise<void> {
  let until = clock.now() + LONGEST_LIFE_MS
  while (!signal.aborted) {
    // If AWS doesn't answer, the last known expiry is used.
    const { expiresAt } = await fetchExpiry().catch(() => ({ expiresAt: Number.NaN }))
    if (!Number.isNaN(expiresAt)) until = expiresAt
    if (until <= clock.now()) return
    await clock.sleep(Math.min(until - clock.now(), HOUR_MS), signal).catch(() => undefined)
  }
}

interface ApiServers {
  /** The running servers. Those with an online SSM agent come first, though that state may be 5 minutes old. */
  readonly running: readonly ClusterNode[]
  /** Whether the cluster has any servers, running or not. */
  readonly any: boolean
  /** When the cluster expires, in milliseconds since the epoch; NaN if unknown. */
  readonly expiresAt: number
}

export async function findApiServers(aws: AwsClients, cluster: string): Promise<ApiServers> {
  const machines = await findInstances(aws.ec2, { cluster })
  const { servers } = clusterNodes(machines.flatMap(({ node }) => node ?? []))
  const running = servers.filter(({ state }) => state === 'running')
  const online = await onlineInstances(aws.ssm, idsOf(running))
  const isOffline = ({ instanceId }: ClusterNode) => Number(!online.has(instanceId))
  return {
    running: running.toSorted((a, b) => isOffline(a) - isOffline(b)),
    any: servers.length > 0,
    expiresAt: servers.map(({ expiresAt }) => expiresAt).reduce(latestTime, Number.NaN),
  }
}
