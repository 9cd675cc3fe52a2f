import { createHash } from 'node:crypto'
import { mkdirSync, readFileSync, rmSync } from 'node:fs'
import { createServer, type IncomingMessage } from 'node:http'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { importImages } from '../containerd/named-images.ts'
import { answer } from '../containerd/run-containerd.ts'
import { paths } from '../paths.ts'
import type { Container } from './container.ts'
import type { PodWorker } from './pod-worker.ts'
import type { ExecResult } from './runner.ts'
import type { StaticPods } from './static-pods.ts'
import { runningPid } from './static-process.ts'

interface RunningContainerInfo {
  id: string
  name: string
  image: string
  podName: string
  namespace: string
  state: 'Running' | 'Exited'
  startedAt: string
  attempt: number
  logFile: string
  exec?: ((command: readonly string[]) => Promise<ExecResult>) | undefined
}

/** Serves our crictl on the container runtime's socket. It stops with RKE2, like containerd. */
export function serveRuntime(
  nodeName: string,
  workers: () => ReadonlyMap<string, PodWorker>,
  staticPods: StaticPods,
): void {
  mkdirSync(paths.containerd, { recursive: true })
  const socket = join(paths.containerd, 'containerd.sock')
  rmSync(socket, { force: true })
  const run = async (request: IncomingMessage): Promise<ExecResult> => {
    if (request.url === '/import') return { exitCode: 0, output: await importImages(request) }
    const words = (await text(request)).split('\0').slice(0, -1)
    if (request.url === '/ctr') return { exitCode: 0, output: answer(['ctr', ...words]) }
    if (/^(images|rmi)$/.test(words.find((word) => !word.startsWith('--timeout=')) ?? ''))
      return { exitCode: 0, output: answer(words) }
    return crictl(words, list(nodeName, workers(), staticPods))
  }
  createServer((request, response) =>
    run(request).then(
      ({ exitCode, output }) => response.writeHead(exitCode === 0 ? 200 : 500).end(output),
      (error: Error) => response.writeHead(500).end(error.message),
    ),
  ).listen(socket)
}

function list(
  nodeName: string,
  workers: ReadonlyMap<string, PodWorker>,
  staticPods: StaticPods,
): RunningContainerInfo[] {
  const own = [...workers.values()].flatMap(({ containers }) =>
    containers.filter(({ id }) => id !== '').map(toContainerInfo),
  )
  const fixed = [...staticPods.pods.values()].flatMap(
    ({ name, process, startedAt, restarts, manifest }): RunningContainerInfo[] => {
      const attempt = (number: number, state: RunningContainerInfo['state']) => ({
        id: createHash('sha256').update(`${name}/${nodeName}/${number}`).digest('hex'),
        name,
        image: manifest.spec.containers[0]?.image ?? '',
        podName: `${name}-${nodeName}`,
        namespace: 'kube-system',
        state,
        startedAt,
        attempt: number,
        logFile: process?.logFile ?? '',
      })
      const isRunning = !process || runningPid(process) !== undefined
      // The kubelet keeps the last container that has ended.
      const before = restarts ? [attempt(restarts - 1, 'Exited')] : []
      return [attempt(restarts, isRunning ? 'Running' : 'Exited'), ...before]
    },
  )
  return [...own, ...fixed]
}

function toContainerInfo(container: Container): RunningContainerInfo {
  const { metadata } = container.pod
  return {
    id: container.id,
    name: container.spec.name,
    image: container.spec.image,
    podName: metadata.name,
    namespace: metadata.namespace,
    state: 'running' in container.state ? 'Running' : 'Exited',
    startedAt: container.startedAt.toISOString(),
    attempt: container.restarts,
    logFile: container.logFile,
    exec: container.running?.exec,
  }
}

async function crictl(
  [command = '', ...words]: readonly string[],
  all: readonly RunningContainerInfo[],
): Promise<ExecResult> {
  switch (command) {
    case 'ps':
      return ps(words, all)
    case 'exec':
      return exec(
        words.filter((word, index) => index > 0 || !word.startsWith('-')),
        all,
      )
    case 'logs': {
      const found = byId(words.at(-1) ?? '', all)
      if (!found) return missing(words.at(-1))
      const lines = found.logFile ? readFileSync(found.logFile, 'utf8').split(/(?<=\n)/) : []
      const tail = words.indexOf('--tail')
      return { exitCode: 0, output: (tail < 0 ? lines : lines.slice(-Number(words[tail + 1]))).join('') }
    }
    default:
      return { exitCode: 1, output: `the local cloud's crictl does not support "${command}"\n` }
  }
}

function ps(words: readonly string[], all: readonly RunningContainerInfo[]): ExecResult {
  const flags = words.flatMap((word) => word.split('='))
  const after = (...names: string[]) => {
    const at = words.findIndex((word) => names.includes(word.split('=')[0] ?? ''))
    if (at < 0) return undefined
    const [, inline] = (words[at] ?? '').split(/=(.*)/s)
    return inline ?? words[at + 1]
  }
  const has = (...names: string[]) => names.some((name) => flags.includes(name))
  const [label, value] = (after('--label') ?? '').split('=')
  const name = label === 'io.kubernetes.container.name' ? value : after('--name')
  const state = after('--state', '-s')
  const wanted = all.filter(
    (item) =>
      (has('-a', '--all') || item.state.toLowerCase() === (state ?? 'running').toLowerCase()) &&
      (name === undefined || item.name === name),
  )
  if (after('--output', '-o') === 'json')
    return { exitCode: 0, output: `${JSON.stringify({ containers: wanted.map(toJson) }, null, 2)}\n` }
  if (has('-q', '--quiet')) return { exitCode: 0, output: wanted.map(({ id }) => `${id}\n`).join('') }
  const rows = wanted.map((item) =>
    [
      item.id.slice(0, 13),
      item.image,
      item.startedAt,
      item.state,
      item.name,
      item.attempt,
      item.podName,
      item.namespace,
    ].join('\t'),
  )
  const header = 'CONTAINER\tIMAGE\tCREATED\tSTATE\tNAME\tATTEMPT\tPOD\tNAMESPACE'
  return { exitCode: 0, output: `${[header, ...rows].join('\n')}\n` }
}

/** As the real crictl prints a container, without its sandbox, image reference and annotations. */
const toJson = ({
  id,
  name,
  attempt,
  image,
  state,
  startedAt,
  podName,
  namespace,
}: RunningContainerInfo) => ({
  id,
  metadata: { name, attempt },
  image: { image },
  state: `CONTAINER_${state.toUpperCase()}`,
  createdAt: `${Date.parse(startedAt)}000000`,
  labels: {
    'io.kubernetes.container.name': name,
    'io.kubernetes.pod.name': podName,
    'io.kubernetes.pod.namespace': namespace,
  },
})

async function exec(
  [id = '', ...command]: readonly string[],
  all: readonly RunningContainerInfo[],
): Promise<ExecResult> {
  const found = byId(id, all)
  if (!found) return missing(id)
  if (!found.exec)
    return {
      exitCode: 1,
      output: `the local cloud can't run "${command.join(' ')}" in container ${found.name}\n`,
    }
  return found.exec(command)
}

const byId = (id: string, all: readonly RunningContainerInfo[]) =>
  all.find((item) => id !== '' && item.id.startsWith(id))

const missing = (id = ''): ExecResult => ({
  exitCode: 1,
  output: `FATA[0000] execing command in container: rpc error: code = NotFound desc = an error occurred when try to find container "${id}": not found\n`,
})
