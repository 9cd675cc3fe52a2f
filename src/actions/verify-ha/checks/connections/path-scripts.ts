import * as z from 'zod'
import { compressPython, defineScript, end, pythonProgram } from '../../../../platform/nodes/define-script.ts'
import { rangesOfNames } from '../../../../runtime/name-ranges.ts'
import { PATH_NAMES } from '../../report/paths.ts'
import answerBody from '../scripts/answer-in-pod.py'
import dropsBody from '../scripts/collect-drops.py'
import targetsBody from '../scripts/find-targets.py'
import fromApiBody from '../scripts/probe-from-api.py'
import fromPodBody from '../scripts/probe-from-pod.py'
import watchBody from '../scripts/watch-drops.py'
import { POD_SECONDS, TEST_PORT } from '../test-pods/test-pod-manifests.ts'
import { sampleObjects } from './sample-objects.ts'

const service = z.object({
  /** Empty if there is no such Service. */
  address: z.string(),
  /** The ready ones. */
  endpoints: z.array(z.object({ address: z.string(), port: z.number(), pod: z.string(), node: z.string() })),
})

const targets = z.object({
  api: service,
  dns: service,
  /** Whether a DaemonSet is named like a DNS cache. */
  hasDnsCache: z.boolean(),
  /** The ranges to which Cilium limits NodePorts; empty for none. */
  nodePortAddresses: z.string(),
  /** The user's network policies that may apply to the test pods, or to kube-system. */
  policies: z.array(
    z.object({ name: z.string(), allows: z.boolean(), denies: z.boolean(), isForSystem: z.boolean() }),
  ),
  end,
})
export type Targets = z.output<typeof targets>

/** Runs on a server. */
export const targetsScript = (namespace: string) =>
  defineScript({
    name: 'check-targets',
    body: pythonProgram(targetsBody),
    settings: { NAMESPACE: namespace },
    answer: targets,
  })

/** Runs on nodes, each of which has a test pod with one of these addresses. */
export const answerScript = (namespace: string, addresses: readonly string[]) =>
  defineScript({
    name: 'check-pods-answer',
    body: pythonProgram(answerBody),
    settings: {
      NAMESPACE: namespace,
      ADDRESSES: addresses.join(' '),
      PORT: String(TEST_PORT),
      LIFETIME: String(POD_SECONDS),
    },
    answer: z.object({ mtu: z.int().min(68).max(65_536), hasContainer: z.boolean(), end }),
    timeoutSeconds: 30,
  })

const failure = z.object({
  path: z.enum(PATH_NAMES),
  /** The target's node; empty if it has none, as for a Service. */
  to: z.string(),
  address: z.string(),
  port: z.number(),
  protocol: z.enum(['TCP', 'UDP']),
  why: z.string(),
  /** Of the pod, the object, or what was looked up. */
  name: z.string().optional(),
  /** The size of the packets that were lost, and of the largest that were not. */
  bytes: z.number().optional(),
  passingBytes: z.number().optional(),
  /** Whether the port accepts connections, so that the fault is behind it. */
  isOpen: z.boolean().optional(),
  worksFromNode: z.boolean().optional(),
  /** Whether every connection to a Service fails, and not only some. */
  isTotal: z.boolean().optional(),
})
export type PathFailure = z.output<typeof failure> & {
  readonly from: string
  readonly extension?: Extension
}

/** A webhook or an aggregated API with which something is wrong. */
const extension = z.object({
  kind: z.enum(['admission', 'conversion', 'api']),
  name: z.string(),
  /** `namespace/name`; empty for a URL. */
  service: z.string(),
  /** Why the API server's request has failed; empty if it has not, or if no request needs it. */
  error: z.string(),
  /** What the script has found by itself at the Service, or at the endpoint with `address`. */
  finding: z.string(),
  ...failure.pick({ to: true, address: true, port: true }).shape,
  /** The nodes of its endpoints, if all of them accept connections. */
  nodes: z.array(z.string()).default([]),
  /** Why its Service has no endpoint, if its pods are the reason. */
  pods: z.enum(['none', 'starting', 'unready', 'other']),
})
export type Extension = z.output<typeof extension>

const pathProbe = z.object({
  tried: z.array(z.enum(PATH_NAMES)),
  failed: z.array(failure),
  /** Whether the API lists endpoints for the test's Service. */
  hasEndpoints: z.boolean().optional(),
  extensions: z.array(extension).optional(),
  /** Whether so much has failed that the rest was not tried, or is not listed. */
  isCutShort: z.boolean().optional(),
  end,
})
export type PathProbe = z.output<typeof pathProbe>

/** How many pods, and how many DNS pods, each pod tries. */
export const POD_PEERS = 10

/** What pods try. Without `api` they try neither the API, nor DNS, nor anything outside. */
export interface ProbePlan {
  /** Each tries the next `POD_PEERS`, and after the last one comes the first. */
  readonly pods: readonly { node: string; host: string; address: string; mtu: number }[]
  readonly service?: { address: string; nodePort: number } | undefined
  readonly api?: Targets['api']
  readonly dns?: Targets['dns']['endpoints']
  readonly balancer?: { name: string; addresses: readonly string[] } | undefined
  /** A name outside the cluster that its nodes already use; empty for none. */
  readonly outsideName?: string
}

export const fromPodScript = (namespace: string, plan: ProbePlan) =>
  defineScript({
    name: 'check-paths',
    body: pythonProgram(fromPodBody),
    settings: { NAMESPACE: namespace, PLAN: JSON.stringify({ ...plan, port: TEST_PORT, peers: POD_PEERS }) },
    answer: pathProbe,
  })

/** Runs on every server. @param nodes those whose test pods answer */
export const fromApiScript = (namespace: string, nodes: readonly string[]) =>
  defineScript({
    name: 'check-api-paths',
    body: pythonProgram(compressPython(fromApiBody)),
    settings: {
      NAMESPACE: namespace,
      PORT: String(TEST_PORT),
      NODES: JSON.stringify(rangesOfNames(nodes)),
      SAMPLES: JSON.stringify(sampleObjects(namespace)),
    },
    answer: pathProbe,
    timeoutSeconds: 120 + Math.floor(nodes.length / 5),
  })

const drop = z.object({
  ...failure.pick({ address: true, port: true, protocol: true }).shape,
  /** Otherwise no rule has allowed it. */
  isByDenyRule: z.boolean(),
  sources: z.array(z.string()),
})
export type PathDrop = z.output<typeof drop>

export const HEALTH_PORT = 4240

/** Returns once Cilium's monitor listens. It ends with `dropsScript`, or by itself. @param resolvers the addresses of DNS pods */
export const watchDropsScript = (namespace: string, resolvers: readonly string[]) =>
  defineScript({
    name: 'check-drops-start',
    body: pythonProgram(watchBody),
    settings: {
      NAMESPACE: namespace,
      WITHIN: '180',
      PORTS: `${HEALTH_PORT} ${TEST_PORT}`,
      RESOLVERS: resolvers.join(' '),
    },
    answer: z.object({ end }),
    timeoutSeconds: 40,
  })

/** Ends the watch. `addresses` are the node's own. */
export const dropsScript = (namespace: string) =>
  defineScript({
    name: 'check-drops',
    body: pythonProgram(dropsBody),
    settings: { NAMESPACE: namespace, HEALTH_PORT: String(HEALTH_PORT) },
    answer: z.object({ drops: z.array(drop), addresses: z.array(z.string()), end }),
    timeoutSeconds: 40,
  })

/** Whether a DNS pod lacks a new Service, in the words of probe-from-pod.py. On a busy machine it may only lag behind. */
export const hasLostApi = ({ why }: { why: string }): boolean => why.startsWith('it knows old Services')
