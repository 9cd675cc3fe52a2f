import { join } from 'node:path'
import { statesOf } from '../../actions/join-servers/join-servers.ts'
import type { Context, ResolvedContext } from '../../context/context.ts'
import { openContext } from '../../context/open-context.ts'
import { joinPlan } from '../../decisions/machines/join-plan.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { numbered, planOperation } from '../../operations/operation.ts'
import type { CostOutput } from '../../operations/outputs.ts'
import { changesExisting, startPlanner, type UpPlan } from '../../operations/plan-start.ts'
import { findUnregistered } from '../../phases/nodes/await-agents.ts'
import { findLostMembers } from '../../phases/nodes/lost-machines.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { runningNodes } from '../../platform/nodes/running-nodes.ts'
import { compact } from '../../runtime/compact.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { firstLineOf, hintOf, messageOf, UserError } from '../../runtime/errors.ts'
import { OUTCOME } from '../../runtime/events.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import { silentLog } from '../../runtime/log.ts'
import { plain } from '../../runtime/markdown-table.ts'
import { formatNames } from '../../runtime/name-ranges.ts'
import { writeTextFile } from '../../runtime/write-fault.ts'
import { readRequest } from '../../settings/read-request.ts'
import { describeUnapplied } from '../../settings/resolve/desired-settings.ts'
import { previewChanges } from '../changes/apply-changes.ts'
import { planCluster } from './plan-cluster.ts'
import { headlineOf, obstaclesOf, planMarkdown } from './plan-markdown.ts'
import { reportCost } from './report-cost.ts'
import { createsUnboundedRoles } from './simulate-rights.ts'

export async function runPlan(
  inputs: Parsed,
  io: ActionIo<'plan-path' | 'changes' | 'obstacles' | CostOutput>,
): Promise<void> {
  const log = io.log.scoped('plan')
  const { spec, requested } = readRequest(inputs.given, io.log)
  const opened = openContext(spec, { ...io, log })
  const { context, plan } = await planOperation(startPlanner, opened, { options: {}, requested })
  const { refusal, ...work } = await planSteps({ ...context, log: silentLog }, plan)
  const planned = { ...(await planCluster(context)), steps: work.steps, ...(refusal && { refusal }) }
  const commands = work.steps.length || work.fault ? [{ command: 'up', ...work }] : []
  const { unapplied, expiresAt, formerExpiry } = context.changes
  const movesEnd = expiresAt !== undefined && expiresAt !== formerExpiry && planned.exists
  const path = join(io.tempDirectory, `plan-${planned.cluster}.json`)
  await writeTextFile(path, `${JSON.stringify({ ...planned, unapplied, movesEnd, commands }, null, 2)}\n`)
  io.output('plan-path', path)
  io.output(
    'changes',
    String(planned.resources.filter(({ change }) => change === 'create').length + work.steps.length),
  )
  io.output('obstacles', JSON.stringify(obstaclesOf(planned)))
  await io.summary(planMarkdown(planned))
  if (unapplied.length) await io.summary(plain(describeUnapplied(spec.clusterName, unapplied)))
  for (const { kind, name, change, detail } of planned.resources)
    log.info(`${change.padEnd(6)} ${kind} ${name}: ${detail}`, { type: 'plan' })
  for (const lines of commands.map(describePlanned)) {
    for (const line of lines) log.info(line, { type: 'plan' })
    await io.summary(lines.map((line) => plain(line)).join('\n'))
  }
  reportCost(planned.cost, { ...io, log })
  for (const obstacle of obstaclesOf(planned)) log.warning(obstacle)
  if (await createsUnboundedRoles(context))
    log.warning(
      'these credentials can create roles without a permissions boundary, so anyone who has them can become an administrator of the account. For CI, use the roles from rke2-action setup',
    )
  log.info(headlineOf(planned), OUTCOME)
}

/** What `up` would do to the machines that exist. */
interface PlannedSteps {
  readonly steps: readonly string[]
  readonly notes: readonly string[]
  /** Why some steps are unknown: a role that only plans may not run commands on nodes. */
  readonly fault?: string
}

const oneLine = (error: unknown) => messageOf(error).replace(/\s+/g, ' ') || firstLineOf(error)

/** @returns also why `up` would refuse the change */
async function planSteps(
  context: ResolvedContext,
  start: UpPlan,
): Promise<PlannedSteps & { refusal?: string }> {
  if (!(await context.nodes()).servers.length) return { steps: [], notes: [] }
  const none = { steps: [], notes: [] }
  const [repairs, changes] = await Promise.allSettled([
    planRepairs(context),
    // The notes name what needs confirmation.
    changesExisting(context, start) ? previewChanges(context, { confirm: context.spec.clusterName }) : none,
  ])
  context.signal.throwIfAborted()
  const { steps, notes } = changes.status === 'fulfilled' ? changes.value : none
  const isRefused =
    changes.status === 'rejected' &&
    (repairs.status === 'fulfilled' || oneLine(changes.reason) !== oneLine(repairs.reason))
  return {
    steps: [...(repairs.status === 'fulfilled' ? repairs.value : []), ...steps],
    notes,
    ...(repairs.status === 'rejected' && { fault: oneLine(repairs.reason) }),
    ...(isRefused && { refusal: compact([oneLine(changes.reason), hintOf(changes.reason)]).join(' → ') }),
  }
}

const describePlanned = ({ steps, notes, fault }: PlannedSteps): string[] => [
  ...(fault ? [`No plan for repairs: ${fault}`] : []),
  ...(steps.length ? ['Plan for up:', ...notes, ...numbered(steps)] : []),
]

/**
 * What `up` would repair on the machines that exist, as text. Changes nothing.
 * @throws UserError if nodes don't answer, or no server could join
 */
async function planRepairs(context: Context): Promise<string[]> {
  const nodes = await context.nodes()
  const servers = nodes.servers.filter(({ leaving }) => !leaving)
  const agents = nodes.agents.filter(({ leaving, state }) => !leaving && state === 'running')
  const states = await statesOf(context, servers)
  const plan = joinPlan(
    states,
    servers.filter(({ state }) => state !== 'running'),
    context.spec.join,
  )
  if ('error' in plan) throw new UserError(plan.error, { code: 'servers-cannot-join' })
  const lost = await findLostMembers(context, plan.remove, { servers, states })
  const joining = (await findUnregistered(context, agents, 0)).map(({ node }) => node)
  const [running] = answersOf(await context.runner.run(runningNodes(), [plan.readyServer]))
  const registered = running?.groups.flatMap(({ names }) => names) ?? []
  const deleted = agents.filter((agent) => !joining.includes(agent) && !registered.includes(agent.name))
  return [
    ...step(
      'finish the removal of',
      [...nodes.agents, ...nodes.servers].filter(({ leaving }) => leaving),
    ),
    ...step('start RKE2 on', plan.start),
    ...lost.map(
      ({ name, address }) => `remove ${name || address} from etcd, because its data no longer exists`,
    ),
    ...step('join', [...plan.waves.flat(), ...joining]),
    ...step('restart RKE2 to re-register the deleted Node on', deleted),
  ]
}

const step = (what: string, nodes: readonly ClusterNode[]) =>
  nodes.length ? [`${what} ${formatNames(nodes.map(({ name }) => name))}`] : []
