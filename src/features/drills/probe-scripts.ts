import * as z from 'zod'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { defineScript, end, pythonFunction, pythonProgram } from '../../platform/nodes/define-script.ts'
import { filePart } from '../../platform/nodes/file-parts.ts'
import type { Script } from '../../platform/nodes/node-runner.ts'
import awaitMachines from './scripts/await-return.py'
import watchServer from './scripts/drill-watch.py'
import recent from './scripts/probe-recent.sh'
import sendProbes from './scripts/probe-requests.py'
import start from './scripts/probe-start.sh'
import countReady from './scripts/ready-nodes.py'
import keep from './scripts/request-keep.sh'
import packLog from './scripts/request-log.sh'
import findAddress from './scripts/service-address.sh'
import { graceFor, KEEP_SECONDS } from './writer-scripts.ts'

const done = z.object({ end })

/** The cluster IP of a Service: `None` if it is headless, empty if there is none. Runs on a server. */
export const serviceAddress = (service: { name: string; namespace: string }) =>
  defineScript({
    name: 'service-address',
    body: findAddress,
    settings: { NAME: service.name, NAMESPACE: service.namespace },
    answer: z.object({ address: z.union([z.ipv4(), z.ipv6(), z.enum(['None', ''])]), end }),
    timeoutSeconds: 40,
  })

/**
 * Starts to request a URL at this address. Answers with the reason if one of the `first` requests fails.
 * @param isDrill then quiet times get fewer requests, which can miss an outage of under half a second
 */
export const startProbe = (
  url: string,
  { host, port }: { host: string; port: number },
  first: number,
  isDrill = false,
) =>
  defineScript({
    name: 'probe-start',
    body: `${pythonFunction('send_probes', sendProbes)}${start}`,
    settings: {
      URL: url,
      ADDRESS: host,
      PORT: String(port),
      FIRST: String(first),
      MAY_REST: isDrill ? 'true' : '',
      KEEP: String(KEEP_SECONDS),
      ...graceFor(!isDrill),
    },
    answer: z.object({ failure: z.string().default(''), end }),
    timeoutSeconds: 40,
  })

/** How long ago a request of this node's probe last failed. */
export const recentProbes = () =>
  defineScript({
    name: 'probe-recent',
    body: recent,
    answer: z.object({ quietMs: z.number(), end }),
    timeoutSeconds: 30,
  })

/** How many of these nodes are Ready. Waits on a server for up to 20 s until they are `wanted`. */
export const readyNodes = (names: readonly string[], wanted = 0) =>
  defineScript({
    name: 'ready-nodes',
    body: pythonProgram(countReady),
    settings: { NODES: names.join(' '), WANTED: String(wanted), WITHIN: '20' },
    answer: z.object({ ready: z.number(), end }),
  })

/** What these machines still lack after a restart; empty if nothing. Waits on another server for up to a minute. */
export const awaitReturn = (machines: readonly ClusterNode[]) =>
  defineScript({
    name: 'await-return',
    body: pythonProgram(awaitMachines),
    settings: {
      ADDRESSES: machines.flatMap(({ role, privateIp }) => (role === 'server' ? privateIp : [])).join(' '),
      NODES: machines.map(({ name }) => name).join(' '),
      WITHIN: '60',
    },
    answer: z.object({ missing: z.string() }),
    timeoutSeconds: 120,
    pollMs: 2_000,
  })

/** Starts to request the API and etcd of this server. Fails with the reason if one of them does not answer now. */
export const startWatch = (isChange = false): Script<unknown> =>
  defineScript({
    name: 'drill-watch',
    body: pythonProgram(watchServer),
    settings: { KEEP: String(KEEP_SECONDS), ...graceFor(isChange) },
    answer: done,
    timeoutSeconds: 60,
  })

/** Who sends requests on a node: the writer, a probe of the application, or the watch of a server. */
export type RequestSource = 'drill' | 'probe' | 'watch'

/** Lets the requests that a node sends continue for `KEEP_SECONDS`. */
export const keepRequests = (): Script<unknown> => ({
  ...requestsFor(['drill', 'probe', 'watch'], KEEP_SECONDS),
  pollMs: 2_000,
})

export const stopRequests = (source: Exclude<RequestSource, 'drill'>) => requestsFor([source], 0)

const requestsFor = (sources: readonly RequestSource[], seconds: number): Script<unknown> =>
  defineScript({
    name: 'request-keep',
    body: keep,
    settings: { SOURCES: sources.join(' '), KEEP: String(seconds) },
    answer: done,
    timeoutSeconds: 30,
  })

/** A part of the packed log of requests. */
export const requestLog = (source: RequestSource, part: number) =>
  defineScript({
    name: 'request-log',
    body: packLog,
    settings: { SOURCE: source, PART: String(part) },
    answer: filePart,
    timeoutSeconds: 60,
  })
