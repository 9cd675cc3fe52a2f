import type { NodeConfig } from '../config/node-config.ts'
import { type ApiClient, ApiError, createApiClient } from '../kubernetes/api-client.ts'
import { collectionPath } from '../kubernetes/resources.ts'
import { type Scale, sleep } from '../timing.ts'
import { type Container, crashLoop, newContainer, runOnce } from './container.ts'
import { hasReadyCondition, type Pod } from './pod.ts'
import type { IssueCredentials } from './pod-credentials.ts'
import { podStatus } from './pod-status.ts'
import type { ContainerContext } from './runner.ts'
import { removeSandbox, type Sandbox } from './sandbox.ts'

/** What a pod needs from its node. */
export interface PodHost {
  node: NodeConfig
  api: ApiClient
  scale: Scale
  images(): ReadonlySet<string>
  /** Connects the pod to the pod network, waiting for it if necessary. */
  attach(pod: Pod): Promise<Sandbox>
  credentials: IssueCredentials
}

export interface PodWorker {
  pod: Pod
  containers: readonly Container[]
  podIp: string | undefined
  /** Posts the status again if the API has a different one. */
  reconcile(current: Pod): void
  /** Stops its containers, removes its network, and deletes the Pod from the API. */
  terminate(): Promise<void>
}

const API = 'https://127.0.0.1:6443'
const RETRY_MS = 500

/** Runs a pod and updates its status in the API until it is terminated. */
export function startPod(pod: Pod, host: PodHost): PodWorker {
  const stop = new AbortController()
  const startTime = new Date().toISOString().replace(/\.\d+Z$/, 'Z')
  const containers = pod.spec.containers.map((spec) => newContainer(pod, spec))
  const path = `${collectionPath('v1', 'Pod', pod.metadata.namespace)}/${pod.metadata.name}`
  let sandbox: Sandbox | undefined
  const worker: PodWorker = { pod, containers, podIp: undefined, reconcile, terminate }
  const post = createPoster(host.api, path, () =>
    podStatus({ pod, hostIp: host.node.nodeIp, podIp: worker.podIp, startTime, containers }),
  )
  const ends = run()

  async function run(): Promise<void> {
    post()
    if (pod.spec.hostNetwork) worker.podIp = host.node.nodeIp
    else {
      sandbox = await host.attach(pod)
      worker.podIp = sandbox.address
    }
    await Promise.all(containers.map((container) => keepRunning(container)))
  }

  function reconcile(current: Pod): void {
    if (hasReadyCondition(current) !== containers.every(({ ready }) => ready)) post()
  }

  async function keepRunning(container: Container): Promise<void> {
    while (!stop.signal.aborted) {
      const seconds = await runOnce(container, host.images(), contextOf, post)
      if (seconds === undefined || stop.signal.aborted) return
      if ('terminated' in container.state) container.state = crashLoop(container, seconds)
      post()
      await pause(host.scale(seconds, 500), stop.signal)
    }
  }

  function contextOf(container: Container, write: (line: string) => void): ContainerContext {
    const credentials = () => host.credentials(pod)
    return {
      id: container.id,
      pod,
      container: container.spec,
      node: host.node,
      sandbox,
      write,
      credentials,
      api: async () => createApiClient({ server: API, ...(await credentials()) }),
      scale: host.scale,
      signal: stop.signal,
    }
  }

  async function terminate(): Promise<void> {
    // Not shortened: it is the time that nodes get to take the pod out of its Services.
    const preStop = Math.max(0, ...containers.map(({ spec }) => spec.lifecycle?.preStop?.sleep?.seconds ?? 0))
    if (preStop) await sleep(preStop * 1000)
    stop.abort()
    await Promise.race([ends.catch(() => undefined), sleep(host.scale(30, 2_000))])
    if (sandbox) await removeSandbox(sandbox.namespace)
    await deletePod(host.api, path, pod.metadata.uid)
  }

  ends.catch(() => undefined)
  return worker
}

function pause(milliseconds: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer)
      signal.removeEventListener('abort', end)
      resolve()
    }
    const timer = setTimeout(end, milliseconds)
    signal.addEventListener('abort', end)
  })
}

/** Posts the latest status, one request at a time, and retries until the API accepts it or the Pod is deleted. */
function createPoster(api: ApiClient, path: string, status: () => Record<string, unknown>): () => void {
  let wanted = false
  let busy = false
  const work = async () => {
    busy = true
    while (wanted) {
      wanted = false
      try {
        await api.request('PATCH', `${path}/status`, { status: status() })
      } catch (error) {
        if (!(error instanceof ApiError)) throw error
        if (error.status === 404) break
        wanted = true
        await sleep(RETRY_MS)
      }
    }
    busy = false
  }
  return () => {
    wanted = true
    if (!busy) void work()
  }
}

async function deletePod(api: ApiClient, path: string, uid: string): Promise<void> {
  for (;;) {
    try {
      await api.request('DELETE', `${path}?gracePeriodSeconds=0`, {
        apiVersion: 'v1',
        kind: 'DeleteOptions',
        gracePeriodSeconds: 0,
        preconditions: { uid },
      })
      return
    } catch (error) {
      if (!(error instanceof ApiError)) throw error
      if (error.status === 404 || error.status === 409) return
    }
    await sleep(RETRY_MS)
  }
}
