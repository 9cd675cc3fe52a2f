import type { Context } from '../../context/context.ts'
import { awaitWithinTimeout } from '../../context/retry-until-visible.ts'
import {
  type CiliumAgent,
  explainNetwork,
  hasNoAgent,
  keepsFailing,
  lacksNetwork,
  mayBeOffline,
} from '../../decisions/cilium/cilium-agents.ts'
import { findCrashingAgent } from '../../decisions/failures/components.ts'
import { allNodes, type ClusterNode } from '../../decisions/state/nodes.ts'
import { ciliumAgent, replaceAgents } from '../../platform/nodes/cilium-scripts.ts'
import { answersOf, componentFailure, indent, upperFirst } from '../../platform/nodes/node-failure.ts'
import { redactSecrets } from '../../platform/nodes/redact-secrets.ts'
import { componentsScript } from '../../platform/nodes/system-scripts.ts'
import { compact } from '../../runtime/compact.ts'
import { UserError } from '../../runtime/errors.ts'
import { groupBy } from '../../runtime/group-by.ts'
import { formatNames, listNodes } from '../../runtime/name-ranges.ts'
import { step, thisStep } from '../../runtime/next-step.ts'

/** A node with the answer of its agent. */
export interface AskedAgent extends CiliumAgent {
  readonly node: ClusterNode
}

const PROBE_SECONDS = 12
/** If more agents than this fail, it is not by chance, so restarting them would not help. */
const MAX_REPLACED = 10

/** The answers of those nodes that give one. */
export async function askAgents(
  { runner }: Context,
  nodes: readonly ClusterNode[],
  withinSeconds: number,
): Promise<AskedAgent[]> {
  const outcomes = await runner.run(ciliumAgent({ withinSeconds }), nodes)
  return nodes.flatMap((node, at) => (outcomes[at]?.ok ? { ...outcomes[at].answer, node } : []))
}

export const runningNodes = async (context: Context): Promise<ClusterNode[]> =>
  allNodes(await context.nodes()).filter(({ state }) => state === 'running')

/**
 * Waits until the Cilium agent of each node has loaded its datapath and gets the node's new pods, which its ready pod doesn't show.
 * @param server if given, it restarts a failed agent once if the cause is unknown or has gone, because an agent only loads its datapath at its start
 * @returns the last answer of each node
 * @throws UserError with the cause, or AggregateError for several: as soon as an agent repeats its error or crash, or a node is silent twice, else at the deadline
 */
export async function awaitDatapaths(context: Context, server?: ClusterNode): Promise<AskedAgent[]> {
  const answers = new Map<string, AskedAgent>()
  const all = allNodes(await context.nodes())
  let missing: AskedAgent[] = []
  let silent: readonly ClusterNode[] = []
  let pending = all.filter(({ state }) => state === 'running')
  const stopped = all.filter(({ state }) => state !== 'running')
  const unchecked = stopped.filter((node) => !mayBeOffline(node, context.spec))
  if (unchecked.length) throw uncheckedFailure(unchecked)
  const replaced = new Set<string>()
  async function replaceOrFail(failed: readonly AskedAgent[], { runner, log }: Context) {
    const names = failed.map(({ node }) => node.name)
    const isPointless = failed.some((one) => replaced.has(one.node.name) || explainNetwork(one).change)
    if (!server || isPointless || names.length > MAX_REPLACED) throw datapathFailure(failed, all.length)
    log.warning(
      `restarting Cilium’s agent on ${formatNames(names)}: ${datapathFailure(failed.slice(0, 1), all.length).message}`,
    )
    answersOf(await runner.run(replaceAgents(names), [server]))
    for (const name of names) {
      replaced.add(name)
      answers.delete(name)
    }
  }
  const checked = await awaitWithinTimeout(context, {
    what: 'Cilium’s datapath',
    timeoutError: () => (missing.length ? datapathFailure(missing, all.length) : uncheckedFailure(pending)),
    async probe(secondsLeft, own) {
      const seconds = Math.min(PROBE_SECONDS, Math.ceil(secondsLeft))
      const asked = await askAgents(own, pending, seconds)
      const answered = new Set(asked.map(({ node }) => node))
      // A busy machine may miss one probe.
      const unanswered = pending.filter((node) => !answered.has(node) && !mayBeOffline(node, context.spec))
      if (unanswered.some((node) => silent.includes(node))) throw uncheckedFailure(unanswered)
      silent = unanswered
      missing = asked.filter(lacksNetwork)
      const failed = missing.filter((one) => keepsFailing(answers.get(one.node.name), one))
      for (const one of asked) answers.set(one.node.name, one)
      if (failed.length) await replaceOrFail(failed, own)
      if (server && missing.some(hasNoAgent)) await assertNoCrashLoop(own, server)
      pending = [...missing.map(({ node }) => node), ...silent]
      if (!pending.length) return { done: [...answers.values()].filter((one) => !lacksNetwork(one)) }
      const error = missing.find((one) => one.error)?.error
      return { notYet: compact([listNodes(pending), error]).join(': ') }
    },
  })
  const names = new Set(checked.map(({ node }) => node.name))
  const offline = all.filter(({ name }) => !names.has(name))
  if (offline.length) context.log.warning(describeSilent(offline))
  return checked
}

/** An agent's pod is ready before it compiles its datapath, so the rollout may have missed its crashes. */
async function assertNoCrashLoop({ runner }: Context, server: ClusterNode): Promise<void> {
  const [outcome] = await runner.run(componentsScript([]), [server])
  const crashing = outcome?.ok && findCrashingAgent(outcome.answer)
  if (crashing) throw componentFailure(crashing)
}

const describeSilent = (nodes: readonly ClusterNode[]) =>
  `${listNodes(nodes)} did not answer, so it is not known whether Cilium works there`

const uncheckedFailure = (nodes: readonly ClusterNode[]) =>
  new UserError(describeSilent(nodes), {
    code: 'cilium-unchecked',
    hint: `Check that the machine and its SSM agent run. Then run ${thisStep()} again.`,
    concerns: [],
  })

function datapathFailure(failed: readonly AskedAgent[], nodeCount: number): Error {
  const groups = [...groupBy(failed, (one) => explainNetwork(one).cause).values()]
  const errors = groups.map((group) => {
    const { cause, evidence, change } = explainNetwork(group[0])
    // If other agents work with the same values, those are only suspects when the evidence names them.
    const suspects = failed.length < nodeCount ? [] : ['rke2-cilium']
    const names = formatNames(group.map(({ node }) => node.name))
    const title = group[0].cni
      ? `pods on ${names} can’t get Cilium’s network`
      : `Cilium has no datapath on ${names}, so pods can’t start there`
    return new UserError(`${compact([title, cause]).join(': ')}\n${indent(redactSecrets(evidence))}`, {
      code: group[0].cni ? 'pod-network-missing' : 'cilium-datapath-missing',
      hint: change
        ? `${upperFirst(change)} Then run ${thisStep()} again.`
        : `For the agent’s whole log, run ${step('node-logs')}.`,
      concerns: change ? undefined : suspects,
    })
  })
  const [only, second] = errors
  return only && !second ? only : new AggregateError(errors)
}
