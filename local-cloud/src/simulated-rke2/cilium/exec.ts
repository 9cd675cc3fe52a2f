import { ciliumTag } from '../helm/images.ts'
import type { ExecResult } from '../kubelet/runner.ts'
import { readVersion } from '../version.ts'
import type { PeerNode } from './datapath.ts'
import { reachable, type startProber } from './health.ts'
import { runHubble } from './hubble.ts'
import { nodeElements, nodeTable } from './node-list.ts'

/** The agent's state that commands in its container can show. */
export interface AgentView {
  readonly nodeName: string
  readonly ready: boolean
  readonly nodes: readonly PeerNode[]
  /** The ConfigMap cilium-config. */
  readonly settings: Readonly<Record<string, string>>
  /** Results of the health prober; undefined until it has started. */
  readonly health: ReturnType<typeof startProber> | undefined
}

/** The agent's own, writable view of its state. */
export interface AgentState extends AgentView {
  ready: boolean
  nodes: readonly PeerNode[]
  settings: Readonly<Record<string, string>>
  health: AgentView['health']
}

/** State of a newly started agent. */
export const newAgentState = (nodeName: string, settings: AgentState['settings'] = {}): AgentState => ({
  nodeName,
  ready: false,
  nodes: [],
  settings,
  health: undefined,
})

const SUPPORTED =
  'cilium-dbg status, cilium-dbg node list, cilium-dbg encrypt status, cilium-health status and hubble'

/** The commands in `SUPPORTED`, with the flags `--brief`, `--verbose`, `--probe` and `-o json` where Cilium has them. */
export async function execInAgent(command: readonly string[], view: AgentView): Promise<ExecResult> {
  const [program = '', verb = '', ...flags] = command
  const name = program.replace(/^.*\//, '')
  const isAgent = name === 'cilium-dbg' || name === 'cilium'
  if (isAgent && verb === 'status') return status(view, flags)
  if (isAgent && verb === 'node' && ['list', 'ls'].includes(flags[0] ?? '')) return listNodes(view, flags)
  if (isAgent && verb === 'encrypt' && flags[0] === 'status') return encryptStatus(view)
  if (name === 'hubble') return runHubble([verb, ...flags], view.nodes)
  if (name === 'cilium-health' && verb === 'status') return health(view, flags)
  return {
    exitCode: 1,
    output: `the local cloud's Cilium does not support "${command.join(' ')}", only ${SUPPORTED}\n`,
  }
}

function status({ ready, settings, nodes }: AgentView, flags: readonly string[]): ExecResult {
  const exitCode = ready ? 0 : 1
  if (flags.includes('--brief')) return { exitCode, output: ready ? 'OK\n' : 'error: daemon not ready\n' }
  const lines = [
    ['KVStore:', 'Disabled'],
    ['Kubernetes:', 'Ok'],
    ['KubeProxyReplacement:', settings['kube-proxy-replacement'] === 'true' ? 'True' : 'False'],
    ['Cilium:', ready ? `Ok   ${ciliumTag(readVersion()).slice(1)} (local cloud)` : 'Failure   not ready'],
    ['Routing:', 'Network: Tunnel [vxlan]   Host: Legacy'],
    ['Masquerading:', settings['enable-bpf-masquerade'] === 'true' ? 'BPF' : 'IPTables [IPv4: Enabled]'],
    ['Cluster health:', `${nodes.length} nodes known`],
    ['Hubble:', settings['enable-hubble'] === 'true' ? 'Ok' : 'Disabled'],
    ['Encryption:', settings['enable-wireguard'] === 'true' ? 'Wireguard (simulated)' : 'Disabled'],
  ]
  const text = lines.map(([label = '', value = '']) => `${label.padEnd(24)} ${value}\n`).join('')
  return { exitCode, output: text.replace(/^Encryption: {13} /m, 'Encryption:       ') }
}

/** As Cilium prints it (cilium-dbg/cmd/encrypt_status.go), and that it is simulated. Each other node is a peer of WireGuard. */
function encryptStatus({ settings, nodes }: AgentView): ExecResult {
  const encrypts = settings['enable-wireguard'] === 'true'
  const mode = `Encryption: ${(encrypts ? 'Wireguard (simulated)' : 'Disabled').padEnd(26)}\n`
  const peers = `Interface: cilium_wg0\n\tPublic key: ${'A'.repeat(43)}=\n\tNumber of peers: ${nodes.length - 1}\n`
  return { exitCode: 0, output: encrypts ? mode + peers : mode }
}

const inJson = (value: unknown): ExecResult => ({
  exitCode: 0,
  output: `${JSON.stringify(value, null, 2)}\n`,
})

const wantsJson = (flags: readonly string[]) =>
  flags.some(
    (flag, index) =>
      /^(-o|--output)=?json$/.test(flag) || (/^(-o|--output)$/.test(flag) && flags[index + 1] === 'json'),
  )

const listNodes = ({ nodeName, nodes }: AgentView, flags: readonly string[]): ExecResult =>
  wantsJson(flags) ? inJson(nodeElements(nodeName, nodes)) : { exitCode: 0, output: nodeTable(nodes) }

/** As in Cilium since 1.17, `--probe` has no effect: the latest results are shown. */
function health({ health: lastResults }: AgentView, flags: readonly string[]): ExecResult {
  const found = lastResults?.()
  if (!found)
    return {
      exitCode: 1,
      output:
        'Error: Cannot get status: dial unix /var/run/cilium/health.sock: connect: no such file or directory\n',
    }
  if (wantsJson(flags)) return inJson(found)
  const nodes = found.nodes ?? []
  const good = nodes.filter(
    (node) =>
      reachable(node.host['primary-address']) && reachable(node['health-endpoint']['primary-address']),
  )
  return {
    exitCode: 0,
    output: `Probe time:   ${found.timestamp}\nNodes:        ${good.length}/${nodes.length} reachable\n`,
  }
}
