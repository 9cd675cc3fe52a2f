import { mkdirSync, renameSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import type { ApiClient, KubernetesObject } from '../kubernetes/api-client.ts'
import { ApiError } from '../kubernetes/api-client.ts'
import { follow } from '../kubernetes/follow.ts'
import { collectionPath, find } from '../kubernetes/resources.ts'
import { addressOf } from '../server/watch-nodes.ts'
import { type Scale, sleep, stretch } from '../timing.ts'
import { awaitedDefinitions } from './custom-resources.ts'
import { addPeer, createTunnel, type PeerNode, removePeer } from './datapath.ts'

/** Context of an agent, which runs in our kubelet or in a container of RKE2's own chart. */
export interface AgentHost {
  nodeName: string
  api: ApiClient
  /** A line of its log. */
  write(line: string): void
  /** The ConfigMap cilium-config. */
  settings: Readonly<Record<string, string>>
  scale: Scale
  /** Aborted when the agent is to stop. */
  signal: AbortSignal
}

const POLL_MS = 250
/** Without a value, Cilium takes that of the network interface. */
const ETHERNET_MTU = 1500
const REMIND_SECONDS = 5

/** Waits for the operator and for the node's podCIDR, then creates this node's end of the tunnel. */
export async function joinNetwork(host: AgentHost): Promise<PeerNode> {
  await waitForDefinitions(host)
  const self = await waitForPodCidr(host)
  const mtu = Number(host.settings['mtu'] || ETHERNET_MTU)
  await createTunnel(self, host.settings['enable-wireguard'] === 'true', mtu)
  return self
}

async function waitForDefinitions({ api, write, scale, signal }: AgentHost): Promise<void> {
  const path = collectionPath('apiextensions.k8s.io/v1', 'CustomResourceDefinition')
  const remindMs = scale(REMIND_SECONDS, 500)
  let lastLogAt = 0
  while (!signal.aborted) {
    const missing: string[] = []
    for (const name of awaitedDefinitions)
      if (!(await findOrUndefined(api, `${path}/${name}`))) missing.push(name)
    if (!missing.length) return
    if (performance.now() - lastLogAt > remindMs) {
      lastLogAt = performance.now()
      write(
        `level=info msg="Still waiting for Cilium Operator to register CRDs" CRDs="[crd:${missing.join(' crd:')}]"`,
      )
    }
    await sleep(stretch(POLL_MS))
  }
}

async function findOrUndefined(api: ApiClient, path: string): Promise<KubernetesObject | undefined> {
  try {
    return await find(api, path)
  } catch (error) {
    if (error instanceof ApiError) return undefined
    throw error
  }
}

async function waitForPodCidr({ api, nodeName, signal }: AgentHost): Promise<PeerNode> {
  while (!signal.aborted) {
    const node = await findOrUndefined(api, `${collectionPath('v1', 'Node')}/${nodeName}`)
    const self = node && peerOf(node)
    if (self) return self
    await sleep(stretch(POLL_MS))
  }
  throw new Error('stopped while waiting for a podCIDR')
}

/** Undefined while the node has no address or no podCIDR yet. */
function peerOf(node: KubernetesObject): PeerNode | undefined {
  const ip = addressOf(node)
  const podCidr = (node['spec'] as { podCIDR?: string } | undefined)?.podCIDR
  return ip !== undefined && podCidr !== undefined ? { name: node.metadata.name, ip, podCidr } : undefined
}

/** Called for every change of a Node, including this one, one at a time. */
type NodeListener = (node: KubernetesObject, deleted: boolean) => Promise<void>

/** Keeps the routes to all other nodes up to date. `onPeers` is called with the known nodes after each change. */
export function followPeers(
  { api, write, signal }: AgentHost,
  self: PeerNode,
  onPeers: (nodes: PeerNode[]) => void,
  also: NodeListener = async () => undefined,
): void {
  const known = new Map<string, PeerNode>([[self.name, self]])
  let queue = Promise.resolve()
  const applyNode = async (node: KubernetesObject, deleted: boolean) => {
    await also(node, deleted)
    const { name } = node.metadata
    const now = deleted ? undefined : peerOf(node)
    const before = known.get(name)
    if (name === self.name || (before && now && before.ip === now.ip && before.podCidr === now.podCidr))
      return
    if (before) await removePeer(before)
    known.delete(name)
    if (now) {
      await addPeer(now)
      known.set(name, now)
    }
    onPeers([...known.values()])
  }
  const change = (node: KubernetesObject, deleted: boolean) => {
    queue = queue
      .then(() => applyNode(node, deleted))
      .catch((error: Error) =>
        write(`level=error msg="Unable to update node" error=${JSON.stringify(error.message)}`),
      )
  }
  onPeers([self])
  follow(api, collectionPath('v1', 'Node'), '', change, signal)
}

/** The kubelet reports the pod network as ready once this file exists, so it is renamed into place when complete. */
export function writeCniConfig(file: string, config: object): void {
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(`${file}.new`, `${JSON.stringify(config, null, 2)}\n`)
  renameSync(`${file}.new`, file)
}
