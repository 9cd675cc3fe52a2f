import { randomUUID } from 'node:crypto'
import type { Context, ResolvedContext } from '../../context/context.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { sourceFor } from '../../platform/machines/find-machines.ts'
import { nodeAnswersOf } from '../../platform/nodes/node-failure.ts'
import { redactUserOutput } from '../../platform/nodes/redact-secrets.ts'
import { runForEach } from '../../platform/nodes/run-together.ts'
import {
  MAX_REBOOTS,
  nodeSetup,
  REBOOT_SECONDS,
  type SetupStatus,
} from '../../platform/nodes/user-scripts.ts'
import { batches } from '../../runtime/batches.ts'
import { throwAll, UserError } from '../../runtime/errors.ts'
import { formatNames, groupRemarks } from '../../runtime/name-ranges.ts'
import { step, thisStep } from '../../runtime/next-step.ts'
import { printableText } from '../../runtime/printable-text.ts'
import { waitFor } from '../../runtime/wait-for.ts'
import { HOW_TO_REBOOT } from '../../settings/validate/setup-faults.ts'
import { DEFAULT_GROUP } from '../../settings/values/agent-groups.ts'

// A command must hold the names of its nodes as well as the script.
const NODES_PER_COMMAND = 25
const SHOWN_FAILURES = 3

interface Setup {
  /** What messages call the script. */
  readonly title: string
  readonly input: 'node-setup' | 'node-groups'
  readonly script: string
}

/**
 * Runs `node-setup`, and then each group's own script, on the machines on which RKE2 has not started yet. Sends nothing without a script.
 * No other script may be sent to these machines meanwhile, because they may reboot.
 * @throws UserError with the last lines of a script that has failed
 */
export async function setUpNodes(context: ResolvedContext, nodes: readonly ClusterNode[]): Promise<void> {
  const { copy, spec } = context
  // A copy's disks already have the script's changes.
  if (copy) return
  await runSetup(context, { title: 'node-setup', input: 'node-setup', script: spec.nodeSetup }, nodes)
  await runForEach(context, spec.nodeGroups, (groupContext, { name, 'node-setup': script = '' }) => {
    const setup: Setup = { title: `node-setup of the group ${name}`, input: 'node-groups', script }
    const members = nodes.filter((node) => groupOf(node) === name)
    return runSetup(groupContext, setup, members)
  })
}

const groupOf = ({ role, group }: ClusterNode) => (role === 'agent' ? (group ?? DEFAULT_GROUP) : '')
const namesOf = (nodes: readonly ClusterNode[]) => formatNames(nodes.map(({ name }) => name))

async function runSetup(
  context: ResolvedContext,
  setup: Setup,
  nodes: readonly ClusterNode[],
): Promise<void> {
  if (!setup.script || !nodes.length) return
  const { changes, log, spec } = context
  const statuses = await awaitSetup(context, setup, nodes)
  const namesIn = (state: SetupStatus['state']) =>
    namesOf(nodes.filter(({ name }) => statuses.get(name)?.state === state))
  if (namesIn('done')) log.info(`${setup.title} succeeded on ${namesIn('done')}`)
  const areReplaced =
    changes.appliesAll && changes.ordered.includes('node-setup') && sourceFor(spec).isDisposable
  if (namesIn('too-late') && setup.input in changes.chosen && !areReplaced)
    log.warning(
      `${setup.title} has not run on ${namesIn('too-late')}, because RKE2 has already started there. To run a script there, use ${step('exec')}`,
    )
  const failures = [...statuses].flatMap(([name, status]) =>
    status.state === 'failed' ? { name, what: describeFailure(status, spec.timeout) } : [],
  )
  const hint = `RKE2 was not started on ${namesIn('failed')}. Fix the script and run ${thisStep()} again. For the script’s full output, run ${step('node-logs')}.`
  const errors = groupRemarks(failures)
    .slice(0, SHOWN_FAILURES)
    .map(
      ({ names, what }) =>
        new UserError(`${setup.title} failed on ${names}: ${what}`, { code: 'node-setup-failed', hint }),
    )
  throwAll(errors)
}

/** The last status of each node by its name, once the script has ended on all. */
function awaitSetup(context: Context, { title, input, script }: Setup, nodes: readonly ClusterNode[]) {
  const { log, spec } = context
  const request = {
    id: randomUUID(),
    script,
    timeoutSeconds: spec.timeout,
    isOfGroup: input === 'node-groups',
  }
  const statuses = new Map<string, SetupStatus>()
  const nodesIn = (...states: SetupStatus['state'][]) =>
    nodes.filter(({ name }) => states.some((state) => statuses.get(name)?.state === state))
  const poll = async ({ runner }: Context, batch: readonly ClusterNode[]) => {
    const targets = batch.map((node) => ({ ...node, group: groupOf(node) }))
    const outcomes = await runner.run(nodeSetup(request, targets), targets)
    for (const { node, answer } of nodeAnswersOf(outcomes)) statuses.set(node.name, answer)
  }
  let unfinished = nodes
  return waitFor({
    ...context,
    what: title,
    // Each node ends its script after `timeout`.
    withinSeconds: (MAX_REBOOTS + 1) * (spec.timeout + REBOOT_SECONDS),
    next: `Run ${thisStep()} again to keep waiting.`,
    probe: async () => {
      await runForEach(context, batches(unfinished, NODES_PER_COMMAND), poll)
      const rebooting = nodesIn('rebooting')
      if (rebooting.length) log.info(`${title} requested a reboot of ${namesOf(rebooting)}`)
      unfinished = nodesIn('running', 'rebooting')
      return unfinished.length ? { notYet: namesOf(unfinished) } : { done: statuses }
    },
  })
}

function describeFailure({ ending, code, tail }: SetupStatus & { state: 'failed' }, timeout: number): string {
  const reason = {
    exited:
      code === 194 ? `it requested more than ${MAX_REBOOTS} reboots. ${HOW_TO_REBOOT}` : `exit code ${code}`,
    'timed-out': `it did not finish within the timeout of ${timeout} s`,
    cancelled: 'it was stopped by a run with a different script',
    lost: `the machine went down while it ran. ${HOW_TO_REBOOT}`,
  }[ending]
  const lines = redactUserOutput(printableText(tail))
  return lines ? `${reason}\n${lines.replace(/^/gm, '    ')}` : reason
}
