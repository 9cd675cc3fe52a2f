import type { ContainerContext, Runner } from '../kubelet/runner.ts'
import { untilStopped } from '../kubelet/runner.ts'
import {
  createSandbox,
  gatewayOf,
  healthAddressOf,
  namespaceFile,
  unwireSandbox,
} from '../kubelet/sandbox.ts'
import { listenInPod } from '../kubelet/shim.ts'
import type { ApiClient, KubernetesObject } from '../kubernetes/api-client.ts'
import { collectionPath, find } from '../kubernetes/resources.ts'
import { paths } from '../paths.ts'
import { addressOf, isReady, isServer } from '../server/watch-nodes.ts'
import type { PeerNode } from './datapath.ts'
import { type AgentState, execInAgent, newAgentState } from './exec.ts'
import { followPolicies } from './follow-policies.ts'
import { HEALTH_PORT, startProber } from './health.ts'
import { followPeers, joinNetwork, writeCniConfig } from './join-network.ts'
import { followPodServices } from './pod-services.ts'
import { translateServices } from './translate-services.ts'
import { hasWireguard, NO_WIREGUARD } from './wireguard.ts'

/** Runs cilium-agent: waits for the operator, connects this node to all others by VXLAN, and writes the CNI configuration for the kubelet. */
export const runCiliumAgent: Runner = (context) => {
  const view = newAgentState(context.node.nodeName)
  return {
    exited: serveNode(context, view),
    ready: () => view.ready,
    exec: (command) => execInAgent(command, view),
  }
}

async function serveNode(context: ContainerContext, view: AgentState): Promise<number> {
  const { node, scale, signal, write, container } = context
  try {
    const api = await context.api()
    view.settings = await readSettings(api)
    const direct = container.env.some(({ name }) => name === 'KUBERNETES_SERVICE_HOST')
    if (view.settings['kube-proxy-replacement'] === 'true' && !direct) {
      write(
        'level=fatal msg="Unable to contact k8s api-server" error="dial tcp 10.43.0.1:443: i/o timeout" ipAddr="https://10.43.0.1:443"',
      )
      return 1
    }
    if (view.settings['enable-wireguard'] === 'true' && !hasWireguard()) {
      write(NO_WIREGUARD)
      return 1
    }
    const host = { nodeName: node.nodeName, api, write, settings: view.settings, scale, signal }
    const self = await joinNetwork(host)
    await startHealth(self)
    const onPeers = (nodes: PeerNode[]) => {
      view.nodes = nodes
    }
    followPeers(host, self, onPeers, serveApiAddress(self, node.critical.serviceCidr))
    followPolicies(host)
    followPodServices(host, self)
    view.health = startProber({ ...host, known: () => view.nodes })
    writeCniConfig(paths.cniConfig, cniConfig(view.settings['cni-chaining-mode']))
    view.ready = true
    write('level=info msg="Daemon initialization completed"')
    return await untilStopped(signal)
  } catch (error) {
    write(`level=fatal msg="Daemon exited" error=${JSON.stringify((error as Error).message)}`)
    return 1
  }
}

/** Cilium's CNI configuration, optionally chained with portmap. */
const cniConfig = (chained = 'none') => ({
  cniVersion: '0.3.1',
  name: chained === 'portmap' ? 'portmap' : 'cilium',
  plugins: [
    { type: 'cilium-cni' },
    ...(chained === 'portmap' ? [{ type: 'portmap', capabilities: { portMappings: true } }] : []),
  ],
})

async function readSettings(api: ApiClient): Promise<Record<string, string>> {
  const found = await find(api, `${collectionPath('v1', 'ConfigMap', 'kube-system')}/cilium-config`)
  return (found?.['data'] as Record<string, string> | undefined) ?? {}
}

/** Serves health probes on port 4240, on the node itself and on an endpoint in its pod network, so that other nodes can test both paths. */
async function startHealth({ name, podCidr }: PeerNode): Promise<void> {
  // A previous agent's namespace exists as long as its listener, and so does its veth.
  await unwireSandbox('cilium-health')
  const sandbox = await createSandbox('cilium-health', healthAddressOf(podCidr), gatewayOf(podCidr))
  const common = { port: HEALTH_PORT, kind: 'health', hostname: name } as const
  await listenInPod({ ...common, id: 'cilium-health-host', netns: null })
  await listenInPod({ ...common, id: 'cilium-health-endpoint', netns: namespaceFile(sandbox.namespace) })
}

/** The API at its cluster IP, balanced over the ready servers. */
function serveApiAddress({ podCidr }: PeerNode, serviceCidr: string) {
  const address = serviceCidr.replace(/\.\d+\/\d+$/, '.1')
  const servers = new Map<string, string>()
  return async (node: KubernetesObject, deleted: boolean) => {
    const { name } = node.metadata
    const ip = !deleted && isServer(node) && isReady(node) ? addressOf(node) : undefined
    if (servers.get(name) === ip) return
    if (ip === undefined) servers.delete(name)
    else servers.set(name, ip)
    const backends = [...servers.values()].map((server) => ({ address: server, port: 6443 }))
    await translateServices(podCidr, [{ address, protocol: 'tcp', port: 443, backends }])
  }
}
