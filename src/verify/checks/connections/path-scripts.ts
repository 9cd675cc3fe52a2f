import * as z from 'zod'
import { defineScript, end, pythonProgram } from '../../../platform/nodes/define-script.ts'
import { rangesOfNames } from '../../../runtime/name-ranges.ts'
import { PATH_NAMES } from '../../report/paths.ts'
import answerBody from '../scripts/answer-in-pod.py'
import targetsBody from '../scripts/find-targets.py'
import fromApiBody from '../scripts/probe-from-api.py'
import fromPodBody from '../scripts/probe-from-pod.py'
import dropsBody from '../scripts/watch-drops.py'
import { POD_SECONDS, TEST_PORT } from '../test-pods/test-pod-manifests.ts'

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
})
export type PathFailure = z.output<typeof failure> & { readonly from: string }

const pathProbe = z.object({
  tried: z.array(z.enum(PATH_NAMES)),
  failed: z.array(failure),
  /** Whether the API lists endpoints for the test's Service. */
  hasEndpoints: z.boolean().optional(),
  /** Webhooks and aggregated APIs whose pods are not ready. */
  down: z.array(z.string()).optional(),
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
    body: pythonProgram(fromApiBody),
    settings: { NAMESPACE: namespace, PORT: String(TEST_PORT), NODES: JSON.stringify(rangesOfNames(nodes)) },
    answer: pathProbe,
    timeoutSeconds: 120 + Math.floor(nodes.length / 5),
  })

const drop = z.object({
  ...failure.pick({ address: true, port: true, protocol: true }).shape,
  /** Otherwise no rule has allowed it. */
  isByDenyRule: z.boolean(),
  /** Whether a DNS pod sent it to its upstream. */
  isForwarded: z.boolean(),
})
export type Drop = z.output<typeof drop>

export const HEALTH_PORT = 4240

/** Watches for about as long as a failing probe is retried. @param resolvers the addresses of DNS pods */
export const dropsScript = (resolvers: readonly string[]) =>
  defineScript({
    name: 'check-drops',
    body: pythonProgram(dropsBody),
    settings: { WITHIN: '7', PORTS: `${HEALTH_PORT} ${TEST_PORT}`, RESOLVERS: resolvers.join(' ') },
    answer: z.object({ drops: z.array(drop), end }),
    timeoutSeconds: 40,
  })
