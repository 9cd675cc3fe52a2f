import type { Context } from '../../context/context.ts'
import { awaitWithinTimeout } from '../../context/retry-until-visible.ts'
import { type ClusterNode, nodeNamesOf } from '../../decisions/state/nodes.ts'
import { labelNodes, registerAgain } from '../../platform/nodes/agent-nodes.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import type { Script } from '../../platform/nodes/node-runner.ts'
import { deleteNodes } from '../../platform/nodes/scripts.ts'
import { allOf } from '../../runtime/all-of.ts'
import { batches } from '../../runtime/batches.ts'
import { UserError } from '../../runtime/errors.ts'
import { listNames } from '../../runtime/name-ranges.ts'
import type { Wait } from '../../runtime/wait-for.ts'
import { isDown } from './await-nodes.ts'
import { secondsToProbe } from './probe-pace.ts'

const ROLE_LABEL = 'node-role.kubernetes.io/worker=true'
// kubectl sends two requests for each Node, and a script has two minutes.
const LABELS_AT_ONCE = 100

/**
 * Sets the role label of the agents' Nodes from the server `readyServer`: a kubelet may not label its own Node with a role. An agent whose Node was
 * deleted, while its machine runs on, registers again.
 */
export async function labelAgents(
  context: Context,
  agents: readonly ClusterNode[],
  readyServer: ClusterNode,
): Promise<void> {
  const label = async (nodes: readonly ClusterNode[]) => {
    const answers = await allOf(
      batches(nodeNamesOf(nodes), LABELS_AT_ONCE).map((names) => {
        const what = `role label of ${listNames(names, 4)}`
        return runOnServer(context, () => labelNodes({ names, label: ROLE_LABEL }), { what, readyServer })
      }),
    )
    return answers.flatMap(({ absent }) => absent)
  }
  const absent = await label(agents)
  const deleted = agents.filter(({ name }) => absent.includes(name))
  if (!deleted.length) return
  context.log.warning(
    `${listNames(absent, 4)}: the Node was deleted, but its machine still runs RKE2. Restarting RKE2 and its pods to register the Node again`,
  )
  answersOf(await context.runner.run(registerAgain(), deleted))
  const still = await label(deleted)
  if (still.length)
    throw new UserError(`${listNames(still, 4)} did not register again`, {
      code: 'node-not-registered',
      hint: 'Read journalctl -u rke2-agent there.',
    })
}

// RKE2's own message, in the journal of the node.
const REJECTED = 'Node password rejected'

/** Whether RKE2 is starting on a machine, and no server has rejected it: it may register any moment, so a Node of its name may be its own. */
export const mayRegister = (status: { unit: string; tail: string }): boolean =>
  !isDown(status) && !status.tail.includes(REJECTED)

// This many names fit into one command.
const MAX_NAMES = 500

/**
 * Deletes the Nodes of former machines, as far as they exist: a replacement has the name of the machine it replaces, and RKE2 would reject it
 * because of the former one's node password.
 */
export async function deleteNodesByName(
  context: Context,
  nodeNames: readonly string[],
  readyServer: ClusterNode,
): Promise<void> {
  const done = await allOf(
    batches(nodeNames, MAX_NAMES).map((names) => {
      const what = `the old Nodes of ${listNames(names, 4)} to be deleted`
      return runOnServer(context, () => deleteNodes(names), { what, readyServer })
    }),
  )
  const deleted = done.flatMap((result) => result.deleted)
  if (deleted.length) context.log.info(`deleted the Nodes of former machines: ${listNames(deleted, 4)}`)
}

interface ServerWait<Answer> extends Pick<Wait<Answer>, 'what' | 'timeoutError'> {
  readonly readyServer: ClusterNode
  /** Gets each answer in which something is missing, and throws if waiting is pointless. */
  readonly assertMayFinish?: (answer: Answer) => void
}

/** Runs a script on a server, and retries while something is missing, such as its API server. @param script gets how long it may wait itself */
export function runOnServer<Answer extends { missing: string }>(
  context: Context,
  script: (withinSeconds: number) => Script<Answer>,
  { readyServer, assertMayFinish, ...wait }: ServerWait<Answer>,
): Promise<Answer> {
  return awaitWithinTimeout(context, {
    ...wait,
    next: `Check the API server of ${readyServer.name}: journalctl -u rke2-server.`,
    probe: async (secondsLeft, { runner }) => {
      const [result] = answersOf(await runner.run(script(secondsToProbe(secondsLeft)), [readyServer]))
      if (result?.missing) assertMayFinish?.(result)
      return result && !result.missing ? { done: result } : { notYet: result?.missing ?? 'no answer' }
    },
  })
}
