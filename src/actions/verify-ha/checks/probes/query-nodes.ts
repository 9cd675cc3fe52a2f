import type { ClusterNode } from '../../../../decisions/state/nodes.ts'
import { isDenied, throwIfAwsTrouble } from '../../../../platform/aws/aws-trouble.ts'
import type { Script } from '../../../../platform/nodes/node-runner.ts'
import { describeFailure } from '../../../../platform/nodes/outcome.ts'
import { firstLineOf, UserError } from '../../../../runtime/errors.ts'
import { groupedEvidence, type Remark } from '../../../../runtime/name-ranges.ts'
import type { CheckContext } from './check-context.ts'

/** The answer of a node, or why there is none. */
export type NodeAnswer<Answer> =
  | { readonly node: ClusterNode; readonly answer: Answer }
  | { readonly node: ClusterNode; readonly reason: string }

/**
 * Runs a script on nodes. There is a result for each node, in the order given, also for machines that do not run: Run Command
 * refuses a whole batch because of one stopped machine.
 * @throws trouble of AWS, which is no node's fault
 */
export async function queryNodes<Answer>(
  context: CheckContext,
  script: Script<Answer>,
  nodes: readonly ClusterNode[],
): Promise<NodeAnswer<Answer>[]> {
  const running = nodes.filter((node) => node.state === 'running')
  const results = await queryRunning(context, script, running)
  const byName = new Map(results.map((result) => [result.node.name, result]))
  return nodes.map((node) => byName.get(node.name) ?? { node, reason: `the machine is ${node.state}` })
}

async function queryRunning<Answer>(
  context: CheckContext,
  script: Script<Answer>,
  nodes: readonly ClusterNode[],
): Promise<NodeAnswer<Answer>[]> {
  if (!nodes.length) return []
  try {
    const outcomes = await context.runner.run(script, nodes)
    return outcomes.flatMap((outcome, at) => {
      const node = nodes[at]
      if (!node) return []
      return outcome.ok ? { node, answer: outcome.answer } : { node, reason: describeFailure(outcome) }
    })
  } catch (error) {
    context.signal.throwIfAborted()
    // A role may be limited to some of the selected machines.
    if (!(context.isForeign && isDenied(error))) throwIfAwsTrouble(error)
    if (nodes.length === 1 && nodes[0]) return [{ node: nodes[0], reason: firstLineOf(error) }]
    return (await Promise.all(nodes.map((node) => queryRunning(context, script, [node])))).flat()
  }
}

/** The nodes that answered, with their answers. */
export const answers = <Answer>(
  results: readonly NodeAnswer<Answer>[],
): { node: ClusterNode; answer: Answer }[] =>
  results.flatMap((result) => ('answer' in result ? [result] : []))

/** The nodes that did not answer, and why. */
export const missingAnswers = (results: readonly NodeAnswer<unknown>[]): Remark[] =>
  results.flatMap((result) => ('reason' in result ? { name: result.node.name, what: result.reason } : []))

/**
 * The first answer, trying one node after another, or every node's reason if none answers.
 * @param isWorthTrying asked of each node after the first one
 */
async function firstAnswer<Answer>(
  context: CheckContext,
  script: Script<Answer>,
  nodes: readonly ClusterNode[],
  isWorthTrying?: (node: ClusterNode) => Promise<boolean>,
): Promise<{ readonly answer: Answer } | { readonly reasons: readonly Remark[] }> {
  const reasons: Remark[] = []
  for (const node of nodes) {
    if (reasons.length && isWorthTrying && !(await isWorthTrying(node))) continue
    const [result] = await queryNodes(context, script, [node])
    if (result && 'answer' in result) return result
    if (result) reasons.push({ name: node.name, what: result.reason })
  }
  return { reasons }
}

/** No node could answer. A deeper fault of these nodes may explain the error. */
export class NoAnswerError extends UserError {
  readonly nodes: readonly string[]

  constructor(message: string, nodes: readonly ClusterNode[], hint: string) {
    super(message, { code: 'no-answer', hint })
    this.nodes = nodes.map(({ name }) => name)
  }
}

/** The first answer of any node, like {@link firstAnswer}. @throws NoAnswerError with every node's reason if none answers */
export async function queryAnyNode<Answer>(
  context: CheckContext,
  script: Script<Answer>,
  nodes: readonly ClusterNode[],
): Promise<Answer> {
  const result = await firstAnswer(context, script, nodes)
  if ('answer' in result) return result.answer
  const why = groupedEvidence(result.reasons).join('; ') || 'there are no nodes'
  throw new NoAnswerError(
    `no node responded to ${script.name} (${why})`,
    nodes,
    'Start with the first reason. Either Run Command can’t reach the node, or its API server does not respond.',
  )
}

/**
 * Runs a script that reads the Kubernetes API on the first server, or on another one whose API server is ready. Without a quorum none is ready, and each
 * attempt would take long.
 * @throws NoAnswerError with the reason of each server that was tried
 */
export async function readCluster<Answer>(
  context: CheckContext,
  script: Script<Answer>,
  servers: readonly ClusterNode[],
  isReady: (server: ClusterNode) => Promise<boolean>,
): Promise<Answer> {
  const result = await firstAnswer(context, script, servers, isReady)
  if ('answer' in result) return result.answer
  throw new NoAnswerError(
    `no API server responded (${groupedEvidence(result.reasons).join('; ') || 'there are no servers'})`,
    servers,
    'See the machines, etcd and api checks.',
  )
}
