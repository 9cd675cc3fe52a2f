import * as z from 'zod'
import { defineScript, pythonFunction } from '../../platform/nodes/define-script.ts'
import type { NodeAddress, NodeRunner, Outcome, Script } from '../../platform/nodes/node-runner.ts'
import { unpack } from '../../platform/nodes/node-text.ts'
import { REDACT_IN_PYTHON, redactSecrets, SECRET_PATTERNS } from '../../platform/nodes/redact-secrets.ts'
import { NODE_MARK, nodeLogs } from '../../platform/nodes/scripts.ts'
import { describeError } from '../../runtime/errors.ts'
import { printableText } from '../../runtime/printable-text.ts'
import packLogs from './scripts/pack-logs.sh'
import redactSections from './scripts/redact-sections.py'

/** Logs of one node, without secrets. If the node gave no complete answer, `log` is what it returned. */
export interface NodeLog {
  node: NodeAddress
  log: string
  /** The ends of the logs of the system's pods on this node. */
  pods: string
  /** Why the log is incomplete, or undefined. */
  fault: string | undefined
}

// pack-logs.sh sends at most 400 kB.
const packed = z.object({
  packed: z.base64().transform((text) => printableText(unpack(Buffer.from(text, 'base64'), 1).toString())),
})

const script = (): Script<z.output<typeof packed>> => {
  const { body, settings, ...rest } = nodeLogs()
  return defineScript({
    ...rest,
    settings: { ...settings, SECRETS: SECRET_PATTERNS },
    body: `${pythonFunction('redact_sections', REDACT_IN_PYTHON, redactSections)}${packLogs}`,
    siblings: { 'node-logs': body },
    answer: packed,
  })
}

/** Collects logs and state from every node. A node that can't be reached is a result, never an exception. */
export async function collectLogs(runner: NodeRunner, nodes: readonly NodeAddress[]): Promise<NodeLog[]> {
  if (nodes.length === 0) return []
  return (await runOnEach(runner, script(), nodes)).map(readOutcome)
}

/** Run Command rejects a whole batch because of one unknown machine: then the script runs on each node separately. */
export const runOnEach = <Answer>(
  runner: NodeRunner,
  script: Script<Answer>,
  nodes: readonly NodeAddress[],
): Promise<Outcome<Answer>[]> => runner.run(script, nodes).catch(() => runSeparately(runner, script, nodes))

const runSeparately = <Answer>(runner: NodeRunner, script: Script<Answer>, nodes: readonly NodeAddress[]) =>
  Promise.all(
    nodes.map(async (node): Promise<Outcome<Answer>> => {
      try {
        const [outcome] = await runner.run(script, [node])
        return outcome ?? { node, ok: false, exitCode: -1, reason: 'no answer', output: '' }
      } catch (error) {
        return { node, ok: false, exitCode: -1, reason: describeError(error), output: '' }
      }
    }),
  )

function readOutcome(outcome: Outcome<z.output<typeof packed>>): NodeLog {
  const { node } = outcome
  if (!outcome.ok) return { node, log: redactSecrets(outcome.output), pods: '', fault: outcome.reason }
  const text = outcome.answer.packed
  const at = text.indexOf(`${NODE_MARK}\n`)
  return {
    node,
    log: text.slice(at < 0 ? 0 : at + NODE_MARK.length + 1),
    pods: text.slice(0, Math.max(0, at)).trim(),
    fault: undefined,
  }
}
