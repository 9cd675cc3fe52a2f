import { once } from 'node:events'
import { connect } from 'node:net'
import { ciliumTag } from '../helm/images.ts'
import type { ExecResult } from '../kubelet/runner.ts'
import { healthAddressOf } from '../kubelet/sandbox.ts'
import { readVersion } from '../version.ts'
import type { PeerNode } from './datapath.ts'
import { HEALTH_PORT } from './health.ts'

/** The port of Hubble's relay in its pod. */
export const RELAY_PORT = 4245

const TIMEOUT_MS = 5_000

/**
 * `hubble status` and `hubble observe`, with `--server ADDRESS:PORT -o json`: whether the relay's pod accepts connections is real. The one
 * flow is a probe of Cilium's health check, which takes place too (api/v1/observer/observer.proto; 64-bit numbers are text in JSON).
 */
export async function runHubble(args: readonly string[], nodes: readonly PeerNode[]): Promise<ExecResult> {
  const [verb] = args
  const server = args[args.indexOf('--server') + 1] ?? ''
  if (
    !args.includes('--server') ||
    !args.join(' ').includes('-o json') ||
    !['status', 'observe'].includes(verb ?? '')
  )
    return {
      exitCode: 1,
      output: 'the local cloud’s hubble supports status and observe, with --server and -o json\n',
    }
  const fault = await faultOf(server)
  if (fault)
    return { exitCode: 1, output: `failed getting status: rpc error: code = Unavailable desc = ${fault}\n` }
  return { exitCode: 0, output: `${JSON.stringify(verb === 'status' ? statusOf(nodes) : flowTo(nodes))}\n` }
}

const statusOf = (nodes: readonly PeerNode[]) => ({
  num_flows: '1',
  max_flows: String(4095 * nodes.length),
  seen_flows: '1',
  num_connected_nodes: nodes.length,
  num_unavailable_nodes: 0,
  version: `cilium ${ciliumTag(readVersion())} (local cloud)`,
})

function flowTo(nodes: readonly PeerNode[]) {
  const [node] = nodes
  return {
    flow: {
      time: new Date().toISOString(),
      verdict: 'FORWARDED',
      IP: { destination: node ? healthAddressOf(node.podCidr) : '', ipVersion: 'IPv4' },
      l4: { TCP: { destination_port: HEALTH_PORT } },
      node_name: node?.name,
    },
    node_name: node?.name,
  }
}

/** gRPC's error if nothing listens there; undefined if something does. */
async function faultOf(server: string): Promise<string | undefined> {
  const [host = '', port = ''] = server.split(':')
  const socket = connect({ host, port: Number(port) })
  try {
    await once(socket, 'connect', { signal: AbortSignal.timeout(TIMEOUT_MS) })
    return undefined
  } catch (error) {
    return `connection error: desc = "transport: Error while dialing: dial tcp ${server}: ${(error as Error).message}"`
  } finally {
    socket.destroy()
  }
}
