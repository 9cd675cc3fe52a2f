import * as z from 'zod'
import { defineScript, STOP_SECONDS } from './define-script.ts'
import labelNodesBody from './scripts/kubernetes/label-nodes.sh'
import otherNodesBody from './scripts/kubernetes/other-nodes.sh'
import registerAgainBody from './scripts/kubernetes/register-again.sh'

/**
 * Sets a label on nodes. Runs on a server. `missing` says why the API was not ready for it; empty on success. `absent` are names without a
 * Node.
 */
export const labelNodes = (options: { names: readonly string[]; label: string }) =>
  defineScript({
    name: 'label-nodes',
    body: labelNodesBody,
    settings: { NAMES: options.names.join(' '), LABEL: options.label },
    answer: z.object({ missing: z.string(), absent: z.array(z.string()) }),
    keepsProbes: true,
  })

/** Lets an agent whose Node was deleted register again. */
export const registerAgain = () =>
  defineScript({
    name: 'register-again',
    body: registerAgainBody,
    answer: z.object({ restarted: z.literal(true) }),
    timeoutSeconds: STOP_SECONDS + 120,
  })

const others = z.object({
  missing: z.string(),
  others: z.array(z.object({ name: z.string(), address: z.string() })),
})
export type OtherNode = z.output<typeof others>['others'][number]

/**
 * Lists Nodes that have none of these names, at most 200. Runs on a server.
 * @param prefix what all names begin with: a command has room for 1,000 without it
 */
export const otherNodes = (prefix: string, names: readonly string[]) =>
  defineScript({
    name: 'other-nodes',
    body: otherNodesBody,
    settings: { PREFIX: prefix, NAMES: names.map((name) => name.slice(prefix.length)).join(' ') },
    answer: others,
  })
