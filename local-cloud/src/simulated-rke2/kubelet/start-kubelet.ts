import { appendFileSync, existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { NodeConfig } from '../config/node-config.ts'
import type { ApiClient } from '../kubernetes/api-client.ts'
import { log } from '../log.ts'
import { paths } from '../paths.ts'
import type { Scale } from '../timing.ts'
import { forbiddenLabels } from './forbidden-labels.ts'
import { type ArchivedImages, followArchives, holdsImage, importArchives, pullFailure } from './images.ts'
import { mirrorPods, type PostedStatuses, reconcileMirror } from './mirror-pods.ts'
import type { Pod } from './pod.ts'
import type { IssueCredentials } from './pod-credentials.ts'
import { heartbeat, registerNode } from './register-node.ts'
import { runPods } from './run-pods.ts'
import { serveKubelet } from './serve-kubelet.ts'
import { serveRuntime } from './serve-runtime.ts'
import { STALL_SECONDS } from './stalled-kubelet.ts'
import { keepStaticPods, type StaticPods } from './static-pods.ts'

type Workers = ReturnType<typeof runPods>

export interface Kubelet {
  /** Registers the node and runs its pods. Resolves when the Node exists. */
  register(api: ApiClient, credentials: IssueCredentials): Promise<void>
}

// RKE2 restarts an exited kubelet every 5 s (as observed on v1.35.0+rke2r1).
const RESTART_SECONDS = 5

/** Starts the kubelet: static pods immediately, everything else after `register`. With an invalid flag it exits repeatedly. */
export function startKubelet(
  config: NodeConfig,
  version: string,
  scale: Scale,
  signal: AbortSignal,
): Kubelet {
  const flagError = forbiddenLabels(Object.keys(config.labels))
  mkdirSync(dirname(paths.kubeletLog), { recursive: true })
  if (flagError !== undefined) return crashRepeatedly(flagError, scale)
  kubeletLog(`I "Kubelet version" kubeletVersion="${version}"`)
  const archived = importArchives(paths.images, version)
  const images = { ...archived, all: followArchives(archived.all, signal, { release: version }) }
  const staticPods = keepStaticPods(
    config.nodeName,
    () => new Date(),
    trackImages(images, scale),
    scale(STALL_SECONDS),
  )
  signal.addEventListener('abort', () => staticPods.stop())
  let workers: Workers = new Map()
  // As containerd, it answers before there is an API server.
  serveRuntime(config.nodeName, () => workers, staticPods)
  return {
    async register(api, credentials) {
      workers = await register({ api, credentials, images, config, version, staticPods, scale, signal })
    },
  }
}

// Time until etcd starts when its image is imported last (as observed on v1.35.0+rke2r1): its pull fails and is retried with back-off.
const LATE_IMAGE_SECONDS = 110

/** Whether an image is available: those of the last archive are imported late at a node's first start. containerd keeps imported images. */
function trackImages({ late }: ArchivedImages, scale: Scale): (image: string) => boolean {
  const kept = join(paths.agent, 'containerd/imported')
  let whole = existsSync(kept)
  const failed = new Set<string>()
  if (!whole)
    setTimeout(() => {
      whole = true
      mkdirSync(dirname(kept), { recursive: true })
      writeFileSync(kept, '')
    }, scale(LATE_IMAGE_SECONDS))
  return (image) => {
    if (whole || !holdsImage(late, image)) return true
    if (!failed.has(image)) kubeletLog(`E ${pullFailure(image)}`)
    failed.add(image)
    return false
  }
}

function crashRepeatedly(reason: string, scale: Scale): Kubelet {
  const exit = () => {
    kubeletLog(`E ${reason}`)
    log.error('Kubelet exited: exit status 1')
  }
  exit()
  setInterval(exit, scale(RESTART_SECONDS, 1_000))
  return { register: () => new Promise(() => undefined) }
}

function kubeletLog(line: string): void {
  appendFileSync(paths.kubeletLog, `${new Date().toISOString()} ${line}\n`)
}

interface Registration {
  api: ApiClient
  credentials: IssueCredentials
  images: ArchivedImages
  config: NodeConfig
  version: string
  staticPods: StaticPods
  scale: Scale
  signal: AbortSignal
}

async function register(registration: Registration): Promise<Workers> {
  const { api, credentials, images, config, version, staticPods, scale, signal } = registration
  await registerNode(api, config, version)
  void heartbeat(api, config.nodeName, () => existsSync(paths.cniConfig), scale, signal)
  const posted: PostedStatuses = new Map()
  void mirrorPods(api, config, staticPods, posted, signal)
  const mirrored = (current: Pod) => reconcileMirror(current, config.nodeName, posted)
  const workers = runPods(api, config, scale, credentials, images.all, mirrored, signal)
  serveKubelet(config.nodeName, workers, staticPods)
  return workers
}
