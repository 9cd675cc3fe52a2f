import * as z from 'zod'
import { withoutControlCharacters } from '../../runtime/printable-text.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { isTimeout } from '../failures/crash-loop.ts'
import type { ClusterNode } from '../state/nodes.ts'

/** Why containerd can't give a new pod Cilium's network. `file` is the CNI config that it uses, or their directory. */
const cniFault = z.object({
  kind: z.enum(['no-config', 'invalid', 'foreign', 'no-program']),
  file: z.string().transform(withoutControlCharacters),
  plugin: z.string().transform(withoutControlCharacters),
})

/** What cilium-agent.py finds on a node. */
export const agentSchema = z.object({
  /** The state of the node's own endpoint, such as `ready`; empty if there is no agent to ask, as in the simulation. */
  endpoint: z.string(),
  /** Identifies the settings that the agent runs; empty if they are not known, or the node has its own. */
  digest: z.string(),
  /** Why the datapath or the endpoint was not built, from the agent's log. */
  error: z.string().default(''),
  /** VXLAN and Geneve devices of other software. */
  tunnels: z.array(z.object({ device: z.string(), port: z.number() })).default([]),
  cni: cniFault.optional(),
})
export type CiliumAgent = z.output<typeof agentSchema>

export const lacksNetwork = ({ endpoint, cni }: CiliumAgent): boolean =>
  Boolean(cni) || (endpoint !== 'ready' && endpoint !== '')

/** Whether an agent has run on the node, but none runs now. */
export const hasNoAgent = ({ endpoint }: CiliumAgent): boolean => endpoint === 'without an agent'

/** At the edge, agents come and go, so Cilium is rolled out and checked without those that are away. */
export const mayBeOffline = ({ role }: ClusterNode, { network }: Pick<ClusterSpec, 'network'>): boolean =>
  role === 'agent' && network === 'edge'

/** Whether two probes in a row have found the same error. One of a busy machine may pass. */
export const keepsFailing = (earlier: CiliumAgent | undefined, { error, cni }: CiliumAgent): boolean =>
  cni ? earlier?.cni?.kind === cni.kind : Boolean(error) && earlier?.error === error && !isTimeout(error)

/** VXLAN's and Geneve's. No others are open between the nodes. */
const TUNNEL_PORTS = [8472, 6081]

interface Explanation {
  readonly cause: string
  readonly evidence: string
  /** The next step, unless a restart of the agent may help. */
  readonly change?: string
}

/** A new agent writes Cilium's config and its plugin again. */
function explainCni({ kind, file, plugin }: z.output<typeof cniFault>): Explanation {
  const evidence = 'containerd uses only the first CNI config, in the order of their names'
  const change = `move ${file} out of its directory, unless other software on that node needs it`
  return {
    'no-config': {
      cause: `${file} has no CNI config`,
      evidence: 'Cilium writes one, unless its values say otherwise',
    },
    invalid: { cause: `${file} is not a valid CNI config`, evidence, change },
    foreign: { cause: `${file} gives them to the plugin ${plugin}`, evidence, change },
    'no-program': { cause: `${file} needs the plugin ${plugin}, which is not installed`, evidence },
  }[kind]
}

/** Why pods on a node can't get Cilium's network, and the next step if the cause is known. */
export function explainNetwork({ endpoint, error, tunnels, cni }: CiliumAgent): Explanation {
  if (cni) return explainCni(cni)
  const evidence = error || `the node’s own endpoint is ${endpoint}`
  const tunnel = tunnels.find(({ port }) => TUNNEL_PORTS.includes(port))
  if (!tunnel || !error.includes('address already in use')) return { cause: '', evidence }
  return {
    cause: `the device ${tunnel.device} has UDP port ${tunnel.port}, which Cilium needs for its tunnel`,
    evidence,
    change: `stop the software that created ${tunnel.device}, such as an earlier flannel or K3s. If nothing uses the device any more, remove it with ip link delete`,
  }
}

const edit = z.object({ key: z.string(), wanted: z.string().optional(), actual: z.string().optional() })

/** What cilium-drift.py finds. */
export const driftSchema = z.union([
  z.object({
    /** Of the settings that Helm has rendered, as in `agentSchema`. */
    digest: z.string(),
    /** The first keys of cilium-config that differ from those. */
    edits: z.array(edit),
    count: z.number(),
  }),
  z.object({ unknown: z.string() }),
])
export type Drift = z.output<typeof driftSchema>

/** `tunnel-port is "8473", but Cilium’s values don’t set it` */
export const describeEdit = ({ key, wanted, actual }: z.output<typeof edit>): string =>
  `${key} is ${actual === undefined ? 'missing' : JSON.stringify(actual)}, but Cilium’s values ${wanted === undefined ? 'don’t set it' : `make it ${JSON.stringify(wanted)}`}`
