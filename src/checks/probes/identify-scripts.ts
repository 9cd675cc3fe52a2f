import * as z from 'zod'
import { defineScript } from '../../nodes/define-script.ts'
import findNodesBody from '../../nodes/scripts/find-nodes.sh'
import identifyNodeBody from '../../nodes/scripts/identify-node.sh'

const identity = z.object({
  /** Empty on a machine without RKE2. */
  role: z.enum(['server', 'agent', '']),
  /** Its node name in Kubernetes; empty if it has never joined. */
  name: z.string(),
  version: z.string(),
})

/** Reads the role and the node name of a machine. */
export const identifyNode = () =>
  defineScript({ name: 'identify-node', body: identifyNodeBody, answer: identity, timeoutSeconds: 30 })

const nodesFound = z.array(
  z.object({ address: z.string(), name: z.string(), role: z.enum(['server', 'agent']) }),
)

/** Runs on a server. */
export const findNodes = (addresses: readonly string[]) =>
  defineScript({
    name: 'find-nodes',
    body: findNodesBody,
    settings: { ADDRESSES: addresses.join(' ') },
    answer: nodesFound,
    timeoutSeconds: 40,
  })
