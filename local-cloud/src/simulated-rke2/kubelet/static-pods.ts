import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, watch } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import * as z from 'zod'
import { startGatewayFront } from '../etcd/gateway-front.ts'
import { paths } from '../paths.ts'
import { isStalled, type Stall } from './stalled-kubelet.ts'
import {
  formerOf,
  lastStarted,
  runningPid,
  type StaticProcess,
  startProcess,
  stopProcess,
} from './static-process.ts'

const manifest = z.looseObject({
  metadata: z.looseObject({ name: z.string(), labels: z.record(z.string(), z.string()).optional() }),
  spec: z.looseObject({
    containers: z.array(
      z.looseObject({
        name: z.string(),
        image: z.string(),
        command: z.array(z.string()).default([]),
        args: z.array(z.string()).default([]),
        env: z.array(z.looseObject({ name: z.string(), value: z.string().optional() })).optional(),
      }),
    ),
  }),
})

/** A manifest in agent/pod-manifests with the state of its container. */
export interface StaticPod {
  name: string
  manifest: z.infer<typeof manifest>
  /** Undefined for a component that runs in another's process. */
  process: StaticProcess | undefined
  startedAt: string
  restarts: number
}

export interface StaticPods {
  pods: ReadonlyMap<string, StaticPod>
  stop(): void
}

// The real kubelet uses container events. This interval is short enough to look the same.
const POLL_MS = 500
// Avoids a tight loop for a process that exits immediately.
const RESTART_MS = 2_000

/**
 * Keeps a process running for every manifest with a command, and stops those of deleted manifests.
 * Pods wait for their images. The processes keep running when this is stopped, because containers outlive the kubelet.
 * @param stallMs how long an API server that has lost its etcd keeps the kubelet from starting pods
 */
export function keepStaticPods(
  nodeName: string,
  now: () => Date,
  hasImage: (image: string) => boolean,
  stallMs: number,
): StaticPods {
  const pods = new Map<string, StaticPod>()
  const read = createReader(nodeName)
  let stall: Stall | undefined
  const sync = () => {
    const present = existsSync(paths.podManifests) ? readdirSync(paths.podManifests) : []
    const found = present.filter((file) => file.endsWith('.yaml')).flatMap(read)
    if (stopFormer(pods, found).includes('etcd'))
      stall = { untilMs: now().getTime() + stallMs, apiServerRuns }
    if (isStalled(stall, now().getTime())) return
    stall = undefined
    const startable = found.filter((pod) => pods.has(pod.name) || hasImage(imageOf(pod)))
    for (const pod of startable) track(pods, pod, now)
    stopDeleted(pods, found)
  }
  sync()
  const timer = setInterval(sync, POLL_MS)
  const watcher = watchManifests(sync)
  return {
    pods,
    stop() {
      clearInterval(timer)
      watcher?.close()
    },
  }
}

/** Like the real kubelet, notices a new manifest at once, by inotify. If the host has no watch left, polling finds it. */
function watchManifests(onWritten: () => void) {
  try {
    mkdirSync(paths.podManifests, { recursive: true, mode: 0o700 })
    return watch(paths.podManifests, (_, file) => {
      if (file?.endsWith('.yaml') && existsSync(join(paths.podManifests, file))) onWritten()
    }).on('error', () => undefined)
  } catch {
    return undefined
  }
}

/** Stops the containers whose manifests have changed. @returns their names */
function stopFormer(pods: Map<string, StaticPod>, found: readonly Read[]): string[] {
  const changed = found.flatMap(({ process }) => (process && formerOf(process)) ?? [])
  for (const former of changed) {
    stopProcess(former)
    pods.delete(former.name)
  }
  return changed.map(({ name }) => name)
}

function stopDeleted(pods: Map<string, StaticPod>, found: readonly Read[]): void {
  for (const [name, { process }] of pods) {
    if (found.some((pod) => pod.name === name)) continue
    if (process) stopProcess(process)
    pods.delete(name)
  }
}

function apiServerRuns(): boolean {
  const started = lastStarted('kube-apiserver')
  return started !== undefined && runningPid(started) !== undefined
}

const imageOf = ({ manifest: { spec } }: Read) => spec.containers[0]?.image ?? ''

function track(pods: Map<string, StaticPod>, found: Read, now: () => Date): void {
  const known = pods.get(found.name)
  const runs = found.process === undefined || runningPid(found.process) !== undefined
  if (known && (runs || now().getTime() - Date.parse(known.startedAt) < RESTART_MS)) return
  const pid = !runs && found.process && startProcess(found.process)
  if (pid && found.name === 'etcd') startGatewayFront(pid)
  pods.set(found.name, {
    ...found,
    startedAt: now().toISOString(),
    restarts: known ? known.restarts + 1 : 0,
  })
}

type Read = Pick<StaticPod, 'name' | 'manifest' | 'process'>

/** Parses a manifest again only after it was changed. Skips a file that is no manifest, as one is while `mv` or `cp` writes it. */
function createReader(nodeName: string): (file: string) => Read[] {
  const known = new Map<string, { writtenMs: number; pod: Read }>()
  return (file) => {
    try {
      const writtenMs = statSync(join(paths.podManifests, file)).mtimeMs
      const before = known.get(file)
      if (before?.writtenMs === writtenMs) return [before.pod]
      const pod = readPod(file, nodeName)
      known.set(file, { writtenMs, pod })
      return [pod]
    } catch {
      return []
    }
  }
}

function readPod(file: string, nodeName: string): Read {
  const read = manifest.parse(parse(readFileSync(join(paths.podManifests, file), 'utf8')))
  const { name } = read.metadata
  const container = read.spec.containers[0]
  const command = [...(container?.command ?? []), ...(container?.args ?? [])]
  const directory = join(paths.podLogs, `kube-system_${name}-${nodeName}`)
  const logFile = join(directory, container?.name ?? name, '0.log')
  const fileHash = container?.env?.find((one) => one.name === 'FILE_HASH')?.value ?? ''
  return {
    name,
    manifest: read,
    process: command.length ? { name, image: container?.image ?? '', command, fileHash, logFile } : undefined,
  }
}
