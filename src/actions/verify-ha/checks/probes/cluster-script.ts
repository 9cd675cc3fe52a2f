import * as z from 'zod'
import { podTroubles } from '../../../../decisions/failures/crash-loop.ts'
import { compressPython, defineScript, end, pythonProgram } from '../../../../platform/nodes/define-script.ts'
import troubles from '../../../../platform/nodes/scripts/shared/pod-troubles.py'
import { nameRanges, rangesOfNames } from '../../../../runtime/name-ranges.ts'
import type { ExpectedNodes, LabelsAndTaints } from '../../../../settings/values/labels-and-taints.ts'
import report from '../scripts/check-cluster.py'
import fetchCluster from '../scripts/fetch-cluster.py'

const nodeGroup = z.object({
  /** Nodes that have all of the following in common. */
  names: nameRanges,
  ready: z.string(),
  version: z.string(),
  roles: z.array(z.string()),
  /** The expected labels and taints that are missing, as indexes into the labels and then the taints that the script got. */
  lacks: z.array(z.number()),
  /** Status of the condition EtcdIsVoter; empty if the node has none. */
  voter: z.string(),
  /** Conditions that should be False and are True. A node that does not report has Unknown conditions, which are not listed. */
  problems: z.array(z.string()),
  cordoned: z.boolean(),
  /** Whether the kubelet's lease has expired. It shows a dead kubelet sooner than Ready, which stays True for 50 s. */
  stale: z.boolean(),
})
export type ProbedNodeGroup = z.output<typeof nodeGroup>

const leaseReading = z.object({ holder: z.string(), renewed: z.number(), transitions: z.number() })
const leaseProbe = z.object({
  name: z.string(),
  duration: z.number(),
  first: leaseReading,
  second: leaseReading.nullable(),
})
export type LeaseProbe = z.output<typeof leaseProbe>

const clusterProbe = z.object({
  nodes: z.array(nodeGroup),
  /** Whether servers run with RKE2's `profile: cis`. */
  hardened: z.boolean().optional(),
  /** Whether there is an ingress controller, or RKE2 installs one. */
  ingress: z.boolean().optional(),
  /** Keys of taints that keep pods away: each distinct set that a node has, including the empty set. */
  taints: z.array(z.array(z.string())),
  /** How many nodes have each of these sets. */
  taintCounts: z.array(z.number()),
  leases: z.object({
    /** Clock of the server that read them, at each reading, in ms since the epoch. */
    firstAt: z.number(),
    secondAt: z.number(),
    list: z.array(leaseProbe),
    /** By lease, the servers on which a setting turns that component off. */
    disabled: z.record(z.string(), z.array(z.string())).optional(),
    /** Host names of API servers that have renewed their identity lease in the last minute. */
    apiServers: z.array(z.string()),
  }),
  cilium: z.object({
    daemonset: z.object({ desired: z.number(), updated: z.number(), available: z.number() }).nullable(),
    operator: z.object({ desired: z.number(), updated: z.number(), available: z.number() }).nullable(),
    /** Why agent or operator pods are not ready, one line per reason: `cilium-operator-x on no node: Unschedulable …`. */
    unready: podTroubles,
    /** Whether agents encrypt, which decides which port carries the pod network. */
    wireguard: z.boolean(),
    ipsec: z.boolean(),
    /** `vxlan`, `geneve` or `native`, and the tunnel's port; 0 for the usual one. */
    routing: z.string().optional(),
    tunnelPort: z.number().optional(),
    /** Whether network policies have an effect. */
    enforces: z.boolean(),
    hubble: z.object({
      enabled: z.boolean(),
      /** Whether there is a relay, on which nodes its pods are, and why they are not ready. */
      relay: z.boolean(),
      nodes: z.array(z.string()),
      unready: podTroubles,
      answers: z.boolean(),
      /** Number of flows that the relay can show. */
      flows: z.number(),
      /** Number of nodes whose flows the relay gets, and the names of at most ten that it can't reach. */
      connected: z.number(),
      unavailable: z.array(z.string()),
      error: z.string(),
    }),
  }),
  end,
})
export type ClusterProbe = z.output<typeof clusterProbe>

/** The leader leases of the essential components. */
export const EXPECTED_LEASES = ['kube-scheduler', 'kube-controller-manager', 'rke2-cloud-controller-manager']

/** The script doesn't wait for the renewal of a longer lease. */
export const LONGEST_LEASE_SECONDS = 60

/** The expected labels and taints as text, in the order that the script uses. */
export const describeLabelsAndTaints = ({ labels, taints }: LabelsAndTaints): string[] => [
  ...labels.map((label) => `the label ${label}`),
  ...taints.map((taint) => `the taint ${taint}`),
]

// Compressed, as the expected labels and taints get the rest of this command.
const PROGRAM = `${pythonProgram(compressPython([fetchCluster, troubles, report]))} >&3`

/** @param atOnce leaves out what takes seconds: whether leaders renew their leases, and Hubble's relay */
export const clusterScript = (
  expected: readonly ExpectedNodes[],
  { atOnce = false }: { atOnce?: boolean } = {},
) =>
  defineScript({
    name: 'check-cluster',
    body: PROGRAM,
    settings: {
      LEASES: EXPECTED_LEASES.join(' '),
      LONGEST_LEASE: String(LONGEST_LEASE_SECONDS),
      AT_ONCE: atOnce ? 'true' : '',
      EXPECTED: JSON.stringify(
        expected.map(({ names, labels, taints }) => ({ labels, taints, names: rangesOfNames(names) })),
      ),
    },
    answer: clusterProbe,
    timeoutSeconds: 60,
  })
