import * as z from 'zod'
import { NEEDED_PORTS } from '../../../../decisions/network/port-matrix.ts'
import type { ClusterNode } from '../../../../decisions/state/nodes.ts'
import { defineScript, end, pythonFunction } from '../../../../platform/nodes/define-script.ts'
import ranges from '../../../../platform/nodes/lib/names.py'
import { nameRanges, rangesOfNames } from '../../../../runtime/name-ranges.ts'
import certificates from '../scripts/certificates.py'
import report from '../scripts/check-node.py'
import body from '../scripts/check-node.sh'
import ports from '../scripts/ports.py'

const certificateFiles = z.object({
  count: z.number(),
  /** Names of files that hold no readable certificate. */
  broken: z.array(z.string()),
  /** When the newest certificate became valid, in seconds since the epoch. */
  since: z.number(),
  /** The certificate that expires first, and when. */
  next: z.string(),
  until: z.number(),
})
export type CertificateFiles = z.output<typeof certificateFiles>

const nodeProbe = z.object({
  /** Output of `cilium-dbg status --brief`: OK, or the reason. */
  agent: z.string(),
  /** Whether the agent's container is missing. */
  isStopped: z.boolean().optional(),
  /** Why this node could not probe the others; empty if it did. */
  error: z.string(),
  /** Number of other nodes that answered at both of their addresses. */
  reached: z.number(),
  /** The other nodes, by what was probed and why it failed. A node may be in several groups; the smallest may be left out. */
  failed: z.array(
    z.object({
      /** The node's own address, an endpoint on its pod network, or neither because Cilium does not know the node. */
      path: z.enum(['host', 'pod', 'unknown']),
      why: z.string(),
      count: z.number(),
      /** The names of these nodes, or examples if there are many. */
      to: nameRanges,
    }),
  ),
  /** The ports of the port matrix on which this node accepts connections from others. */
  listening: z.array(z.number()),
  /** Other nodes and their TCP ports that this node could not connect to, whether or not they listen there. */
  blocked: z.array(z.object({ ports: z.array(z.number()), why: z.string(), to: nameRanges })),
  slowestMs: z.number(),
  slowestTo: z.string(),
  certificates: z.object({
    /** This node's clock, in seconds since the epoch: it decides what has expired here. */
    now: z.number(),
    own: certificateFiles,
    /** CA certificates, which only servers have. */
    authorities: certificateFiles,
  }),
  /** How far this node's clock is ahead of an API server's; 0 within a second, null if unknown. */
  clockMs: z.number().nullable(),
  /** The fullest of the disks with RKE2's data. */
  disk: z.object({ freePercent: z.number(), path: z.string() }),
  /** How Cilium encrypts pod traffic to other nodes: Disabled, IPsec, Wireguard, or empty if unknown. WireGuard has one peer per node. */
  encryption: z.object({ mode: z.string(), peers: z.number() }),
  end,
})
export type NodeProbe = z.output<typeof nodeProbe>

/** In a larger cluster, each node tries the servers and its next neighbours. */
export const HOST_PEERS = 100

/** Each address has 3 s to answer, twice. */
export const nodeScript = (expected: readonly ClusterNode[]) =>
  defineScript({
    name: 'check-node',
    body: `${pythonFunction('report', ranges, certificates, ports, report)}${body}`,
    settings: {
      EXPECTED: JSON.stringify(rangesOfNames(expected.map(({ name }) => name))),
      SERVERS: JSON.stringify(
        Object.fromEntries(
          expected.filter(({ role }) => role === 'server').map(({ name, privateIp }) => [name, privateIp]),
        ),
      ),
      PEERS: String(HOST_PEERS),
      PORTS: JSON.stringify(NEEDED_PORTS),
    },
    answer: nodeProbe,
    timeoutSeconds: 90,
  })
