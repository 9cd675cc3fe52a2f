import type { Components } from '../../../../decisions/failures/components.ts'
import {
  allNodes,
  type ClusterNode,
  type ClusterNodes,
  type MachineCounts,
  type ServerPart,
  wantedOf,
} from '../../../../decisions/state/nodes.ts'
import { withRoundedLabels } from '../../../../migrations/rounded-labels.ts'
import type { BalancerState } from '../../../../platform/balancer/balancer.ts'
import type { Script } from '../../../../platform/nodes/node-runner.ts'
import { componentsScript } from '../../../../platform/nodes/system-scripts.ts'
import { expectedNodes } from '../../../../settings/values/labels-and-taints.ts'
import { type Targets, targetsScript } from '../connections/path-scripts.ts'
import { deploymentScript, type TriedDeployment } from '../test-pods/deployment-script.ts'
import { type TestPods, testNamespace } from '../test-pods/test-pods.ts'
import { type BalancerProbe, balancerScript } from './balancer-script.ts'
import type { CheckContext } from './check-context.ts'
import { type ClusterProbe, clusterScript } from './cluster-script.ts'
import { type NodeProbe, nodeScript } from './node-script.ts'
import { answers, type NodeAnswer, queryAnyNode, queryNodes, readCluster } from './query-nodes.ts'
import { type ServedPort, servedPortsScript } from './served-ports-script.ts'
import { serversWith } from './server-parts.ts'
import { type ServerProbe, serverScript } from './server-script.ts'

/** Facts about a cluster for all checks. Each is fetched once per round, when the first check needs it. */
export interface Facts {
  readonly context: CheckContext
  nodes(): Promise<ClusterNodes>
  /** How many machines there should be; undefined if unknown, as for machines whose tags don't say. */
  wanted(): Promise<MachineCounts | undefined>
  /** Each server's own etcd member and own API server. @param part leaves out the servers that aren't meant to run it */
  servers(part?: ServerPart): Promise<NodeAnswer<ServerProbe>[]>
  /** Each node's own Cilium agent. */
  network(): Promise<NodeAnswer<NodeProbe>[]>
  /** Nodes, leases and Cilium's rollout, from the Kubernetes API. @throws UserError if no server answers */
  cluster(): Promise<ClusterProbe>
  /** Nodes and Cilium's rollout without leases and Hubble, for tests that take long and should not start late. */
  clusterAtOnce(): Promise<Omit<ClusterProbe, 'leases'>>
  /** The namespace of the test pods. */
  readonly namespace: string
  /** Starts a pod on every node. Only a check that settles may ask, as the pods are deleted after those. @throws UserError if no server answers */
  testPods(): Promise<TestPods>
  /** Tries one Deployment, after the test pods. @param tolerated keys of taints. @throws UserError if no server answers */
  deployment(tolerated?: readonly string[]): Promise<TriedDeployment>
  /** What is missing of kube-system and of the user's manifests, and why. @throws UserError if no server answers */
  components(): Promise<Components>
  /** Those of these ports that are the NodePort of a Service with a ready pod. @throws UserError if no server answers */
  servedPorts(ports: readonly number[]): Promise<ServedPort[]>
  /** The endpoints of the API and of DNS, and the user's network policies. @throws UserError if no server answers */
  targets(): Promise<Targets>
  balancer(): Promise<BalancerState | undefined>
  /** The load balancer as seen from a node of the cluster. @throws UserError if no node answers */
  throughBalancer(balancer: BalancerState): Promise<BalancerProbe>
}

// With 10 connections per server, a balancer that spreads evenly misses one of three servers once in 60,000 runs.
const CONNECTIONS_PER_SERVER = 10

/** @param atOnce for polling during a drill: without clocks, renewals of leases and Hubble, which wait for a machine that is off */
export function gatherFacts(
  context: CheckContext,
  { atOnce = false, namespace = testNamespace(context) } = {},
): Facts {
  const nodes = once(() => context.nodes())
  const servers = once(async () => queryNodes(context, serverScript({ atOnce }), (await nodes()).servers))
  const isReady = async ({ name }: ClusterNode) =>
    answers(await servers()).some(({ node, answer }) => node.name === name && answer.api.ready)
  const askApi = async <Answer>(script: Script<Answer>) =>
    readCluster(context, script, serversWith('apiserver', await nodes()), isReady)
  const cluster = async (options: { atOnce: boolean }) =>
    askApi(
      clusterScript(expectedNodes(context.labelsAndTaints, await nodes()).map(withRoundedLabels), options),
    )
  return {
    context,
    nodes,
    wanted: async () => context.wanted ?? wantedOf(await nodes()),
    servers: async (part) => (await servers()).filter(({ node }) => !part || node.lacks !== part),
    network: once(async () => {
      const all = allNodes(await nodes())
      return queryNodes(context, nodeScript(all), all)
    }),
    cluster: once(() => cluster({ atOnce })),
    clusterAtOnce: once(() => cluster({ atOnce: true })),
    namespace: namespace.name,
    testPods: once(async () => namespace.start(await nodes(), askApi)),
    deployment: (tolerated) => askApi(deploymentScript(namespace.name, tolerated)),
    components: once(() => askApi(componentsScript(context.configured ?? []))),
    servedPorts: async (ports) => (await askApi(servedPortsScript(ports))).served,
    targets: once(() => askApi(targetsScript(namespace.name))),
    balancer: once(() => context.balancer()),
    throughBalancer: async (state) => {
      const servers = serversWith('apiserver', await nodes())
      const { agents } = await nodes()
      const script = balancerScript(state, {
        servers: servers.length,
        connections: servers.length * CONNECTIONS_PER_SERVER,
      })
      // Agents first: a server is a target itself, and a connection that comes back to its sender proves less.
      return queryAnyNode(context, script, [...agents.slice(0, 2), ...servers])
    },
  }
}

function once<T>(fetch: () => Promise<T>): () => Promise<T> {
  let result: Promise<T> | undefined
  return () => {
    result ??= fetch()
    return result
  }
}
