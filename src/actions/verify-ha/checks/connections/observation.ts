import type { PathKind } from '../../report/paths.ts'
import type { NodeProbe } from '../probes/node-script.ts'
import type { NodeAnswer } from '../probes/query-nodes.ts'
import type { CheckProblem } from '../verdict/check.ts'
import type { PathFailure } from './path-scripts.ts'
import type { PodNetwork } from './pod-network.ts'
import type { TriedPaths } from './try-paths.ts'
import type { Unreached } from './unreached.ts'

/** A host's request to Cilium's health check on another node. */
type HealthPath = `health-${Unreached['path']}`

/** What must work before a path can be tried. `check` is the check as a whole. */
type SetupStep = 'test-pod' | 'test-service' | 'probe' | 'check'

/** One thing that the connectivity check has seen. Its verdict, and every excuse, derive from a list of these. */
export interface Observation {
  /** Names of nodes. Empty if there is none, as for a Service, or for all targets that have passed. */
  readonly from: string
  readonly to: string
  readonly path: PathKind | HealthPath | SetupStep | 'dns-replicas'
  /**
   * - passed: at least one target of this path has answered
   * - failed: a request that applications depend on has failed
   * - degraded: something is wrong, but no such request has failed
   * - denied: a network policy has dropped the request
   * - untried: something that is no fault has prevented it
   */
  readonly outcome: 'passed' | 'failed' | 'degraded' | 'denied' | 'untried'
  readonly why: string
  /** The request of a pod or an API server, if it has failed. */
  readonly request?: PathFailure
  /** The number of targets, if there are too many to name them. */
  readonly unnamed?: number
  /** The policies that may have dropped it. */
  readonly deniedBy?: string
  /** What the user can do so that an untried path is tried. */
  readonly wayOut?: string
  /** Whether a pass would mean too little without this untried path. */
  readonly isEssential?: boolean
}

/** One round of the check. Only `observations` decide; the rest gives the diagnosis its details. */
export interface Observed {
  readonly observations: readonly Observation[]
  readonly hosts: readonly NodeAnswer<NodeProbe>[]
  readonly network: PodNetwork
  readonly tried?: TriedPaths | undefined
  /** Why the check could not run. */
  readonly error?: CheckProblem | undefined
}

export const isFailed = ({ outcome }: Observation): boolean => outcome === 'failed'

/** Whether it is a request as most applications send it: UDP for DNS, and TCP for the rest. */
export const usesMainProtocol = ({ path, request }: Observation): boolean =>
  request?.protocol === (path === 'dns' ? 'UDP' : 'TCP')

const HEALTH_PATHS: Partial<Record<Observation['path'], Unreached['path']>> = {
  'health-host': 'host',
  'health-pod': 'pod',
  'health-unknown': 'unknown',
}

/** The name of a health check's path in reports and patterns; undefined for any other observation. */
export const healthPathOf = ({ path }: Observation) => HEALTH_PATHS[path]

/** Whether it says what has failed. Nothing can excuse an observation that doesn't. */
export const isSpecific = ({ path, unnamed }: Observation): boolean => path !== 'check' && !unnamed

/** The node, object or address that was not reached. */
export const targetOf = ({ path, to, request }: Observation): string =>
  (path === 'extension' ? request?.name : to) || (request?.address ?? '')

/** `pr-42-agent-2 (pod): no answer` */
export const describeTarget = (one: Observation): string =>
  `${targetOf(one)} (${healthPathOf(one) ?? one.path}): ${one.why}`

/** The text that `known-failures` matches. Users' patterns depend on it. */
export function describeObservation(one: Observation): string {
  if (one.path === 'probe') return `the paths could not be tried on ${one.from}: ${one.why}`
  return targetOf(one) ? `${one.from} → ${describeTarget(one)}` : one.why
}

/**
 * Whether lost packets can explain the failure, unlike a refusal or a wrong answer. The pattern matches the
 * messages of probes.py, the kernel, Go, and RKE2's tunnel, which gives no reason.
 */
export const isUnanswered = ({ why }: Pick<Observation, 'why'>): boolean =>
  /no answer|time(d )?out|deadline|no route|unreachable|while dialing/i.test(why)

type EndpointPair = Pick<Observation, 'from' | 'to'>

/** A key for a pair of nodes, which is the same for both directions. */
export const pairKey = ({ from, to }: EndpointPair): string => (from < to ? `${from} ${to}` : `${to} ${from}`)

/** The one node that is an end of all these connections; undefined if there is none, or there are two. */
export function commonNode(pairs: readonly EndpointPair[]): string | undefined {
  const ends = pairs.slice(0, 1).flatMap(({ from, to }) => [from, to])
  const common = ends.filter((name) => pairs.every(({ from, to }) => from === name || to === name))
  return common.length === 1 ? common[0] : undefined
}
