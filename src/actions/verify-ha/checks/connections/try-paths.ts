import { isIP } from 'node:net'
import { type ComponentProblem, findLasting, isDns } from '../../../../decisions/failures/components.ts'
import type { ClusterNode } from '../../../../decisions/state/nodes.ts'
import { BATCH } from '../../../../platform/nodes/node-runner.ts'
import { batches } from '../../../../runtime/batches.ts'
import { compact } from '../../../../runtime/compact.ts'
import type { Facts } from '../probes/facts.ts'
import { answers, type NodeAnswer, queryNodes } from '../probes/query-nodes.ts'
import { serversWith } from '../probes/server-parts.ts'
import { queryPods, type TestPod, type TestPods } from '../test-pods/test-pods.ts'
import {
  answerScript,
  fromApiScript,
  fromPodScript,
  hasLostApi,
  type PathProbe,
  POD_PEERS,
  type ProbePlan,
  type Targets,
} from './path-scripts.ts'

/** What pods and API servers have tried. */
export interface TriedPaths {
  readonly pods: TestPods
  readonly targets: Targets
  /** A server has two results: one from its test pod, and one from its API server. */
  readonly results: readonly NodeAnswer<PathProbe>[]
  /** Whether RKE2 or Cilium is a stand-in, which can only show the paths between pods. */
  readonly isSimulated: boolean
  /** Nodes that lack the pod's container, and so its resolv.conf and token, although no simulation was announced. */
  readonly withoutContainer: readonly string[]
  /** Why DNS has no ready pod, or has lost the API, if that is known. */
  readonly dnsTrouble?: (ComponentProblem & { readonly isLasting: boolean }) | undefined
}

type AnsweringPod = TestPod & { readonly mtu: number }

/** Tries all paths from the test pods and the API servers. @throws NoAnswerError if no API server answers */
export async function tryPaths(facts: Facts): Promise<TriedPaths & { tryAgain(): Promise<unknown> }> {
  const { context, namespace } = facts
  // If another read fails first, the pods must not be left starting.
  await Promise.allSettled([facts.testPods(), facts.targets()])
  const [pods, targets, machines, outside] = await Promise.all([
    facts.testPods(),
    facts.targets(),
    facts.nodes(),
    findOutside(facts),
  ])
  const servers = serversWith('apiserver', machines)
  // A command of its own, because Run Command starts a script on some nodes seconds later than on others.
  const listening = await queryPods(context, pods.running, (addresses) => answerScript(namespace, addresses))
  const answering = pods.running.flatMap((pod, index) => {
    const result = listening[index]
    return result && 'answer' in result ? { ...pod, mtu: result.answer.mtu } : []
  })
  const isStandIn = Boolean(context.standIns?.().includes('Cilium'))
  const bare = answers(listening).flatMap(({ node, answer }) => (answer.hasContainer ? [] : node.name))
  const isSimulated = isStandIn || (bare.length > 0 && bare.length === answering.length)
  const names = answering.map(({ node }) => node.name)
  const api = withServers(targets.api, servers)
  const plan = isSimulated
    ? {}
    : {
        ...outside,
        service: serviceOf(pods, targets, names),
        api,
        dns: targets.dns.endpoints,
      }
  const tryAgain = () =>
    Promise.all([
      ...batchesWithPeers(answering).map(({ nodes, pods: some }) =>
        queryNodes(context, fromPodScript(namespace, { ...plan, pods: some }), nodes),
      ),
      queryNodes(context, fromApiScript(namespace, names), isSimulated ? [] : servers),
    ])
  const results = [...listening.filter((one) => 'reason' in one), ...(await tryAgain()).flat()]
  return {
    pods,
    targets: { ...targets, api },
    results,
    isSimulated,
    withoutContainer: isStandIn || context.standIns?.().includes('RKE2') ? [] : bare,
    dnsTrouble: isSimulated ? undefined : await findDnsTrouble(facts, targets, results),
    tryAgain,
  }
}

async function findDnsTrouble(
  facts: Facts,
  { dns }: Targets,
  results: TriedPaths['results'],
): Promise<TriedPaths['dnsTrouble']> {
  const isStale = answers(results).some(({ answer }) => answer.failed.some(hasLostApi))
  if (dns.endpoints.length && !isStale) return undefined
  // The components check reports an error.
  const components = await facts.components().catch(() => undefined)
  // CoreDNS stays ready if a policy comes after its start, but the pods beside it show the drops.
  const trouble = components?.troubles.find((one) =>
    isStale ? one.state === 'denied' : isDns(one) && one.state !== 'starting',
  )
  return components && trouble && { ...trouble, isLasting: findLasting(components).includes(trouble) }
}

/** Batches of nodes, each with only its own pods and the next ones that they try, so that a command's size does not grow with the cluster. */
function batchesWithPeers(all: readonly AnsweringPod[]) {
  const ring = [...all, ...all.slice(0, POD_PEERS)]
  return batches(all, BATCH).map((batch, index) => ({
    nodes: batch.map(({ node }) => node),
    pods: ring
      .slice(index * BATCH, index * BATCH + Math.min(batch.length + POD_PEERS, all.length))
      .map(({ node, address, mtu }) => ({ node: node.name, host: node.privateIp, address, mtu })),
  }))
}

/** The test's Service; undefined if one of its pods doesn't answer, as it would fail through no fault of its own. */
function serviceOf(
  { service }: TestPods,
  targets: Targets,
  answering: readonly string[],
): ProbePlan['service'] {
  if (!service?.address || !service.backends.length) return undefined
  if (!service.backends.every((name) => answering.includes(name))) return undefined
  return { address: service.address, nodePort: targets.nodePortAddresses ? 0 : service.nodePort }
}

/**
 * Adds the server's name to each endpoint of the API, which has only an address. If a single server advertises
 * another address than its own, it gets the endpoint that matches no server.
 */
function withServers(
  { address, endpoints }: Targets['api'],
  servers: readonly ClusterNode[],
): Targets['api'] {
  const unlisted = servers.filter(({ privateIp }) => !endpoints.some((one) => one.address === privateIp))
  const spare = unlisted.length === 1 && endpoints.length === servers.length ? unlisted[0] : undefined
  const nameAt = (ip: string) => (servers.find(({ privateIp }) => privateIp === ip) ?? spare)?.name ?? ''
  return { address, endpoints: endpoints.map((one) => ({ ...one, node: nameAt(one.address) })) }
}

/** Targets outside the cluster, and only those that nodes already use: the load balancer, or else the name of Systems Manager, which is only looked up. */
async function findOutside(facts: Facts): Promise<Pick<ProbePlan, 'balancer' | 'outsideName'>> {
  // The balancer check reports an error.
  const state = await facts.balancer().catch(() => undefined)
  // A new load balancer may begin to answer between a pod's attempt and that of its node.
  const found = state?.targets?.every((target) => target.state === 'initial') ? undefined : state
  const { region, standIns } = facts.context
  const name = found?.dnsName ?? ''
  const [outsideName = ''] = compact([
    !isIP(name) && name,
    !standIns?.().length && `ssm.${region}.amazonaws.com`,
  ])
  return { balancer: found && { name, addresses: isIP(name) ? [name] : found.addresses }, outsideName }
}
