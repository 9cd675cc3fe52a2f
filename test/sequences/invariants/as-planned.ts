import { readFileSync } from 'node:fs'
import type { CommandLine } from '../../simulator/command-line.ts'
import type { Result } from '../../simulator/play.ts'
import {
  deletedIn,
  hasSucceeded,
  type Invariant,
  launchedIn,
  namesOf,
  operationOf,
  type Turn,
  terminatedIn,
  type Violation,
} from './turn.ts'

/** The line that shows what this one would do. */
export function dryRunOf(line: CommandLine, commands: readonly string[]): CommandLine | undefined {
  const operation = operationOf(line)
  // `plan` is for machines in EC2.
  if (line.options['dry-run'] || line.options['machines'] === 'own') return undefined
  const options = { ...line.options, ...(line.isAction ? {} : { json: 'true' }) }
  // `plan` changes nothing, so it has no --as-of.
  const { 'as-of': _, ...ofPlan } = options
  if (operation === 'up') return { ...line, command: 'plan', options: ofPlan, program: undefined }
  if (!commands.includes(operation)) return undefined
  return { ...line, options: { ...options, 'dry-run': 'true' }, program: undefined }
}

const messagesOf = ({ text }: Result) =>
  text.split('\n').map((line) => (line.startsWith('{"type":"log"') ? JSON.parse(line).message : line))

const stepsOf = (result: Result): string[] =>
  messagesOf(result).flatMap((line) => /^(?:\s*[\d.]+s\s+[\w-]+\s+)?\d+\. (.*)/.exec(line)?.[1] ?? [])

/** Whether a text names a node, also within `a-agent-1 to a-agent-3`. */
function names(text: string, node: string): boolean {
  const [, prefix, number] = /^(.*-)(\d+)$/.exec(node) ?? []
  const ranges = [...text.matchAll(new RegExp(`${prefix}(\\d+) to ${prefix}(\\d+)`, 'g'))]
  return (
    text.includes(node) ||
    ranges.some(([, from, to]) => Number(from) <= Number(number) && Number(number) <= Number(to))
  )
}

const restartedIn = ({ result, before }: Turn) =>
  before.machines.filter(({ instanceId }) =>
    result.scripts.some(
      (one) => one.instanceId === instanceId && ['upgrade-rke2', 'reset-members'].includes(one.name),
    ),
  )

function* comparePlan(turn: Turn, { outputs }: Result): Iterable<Violation> {
  if (turn.line.options['teardown'] === 'always') return
  const { resources, steps = [] } = JSON.parse(readFileSync(outputs['plan-path'] ?? '', 'utf8'))
  const isNew = ({ id }) => !turn.before.resources.some((one) => one.id === id)
  // Such a plan can't tell the other steps yet.
  if (steps.some((step) => step.startsWith('repair the cluster'))) return
  const unnamed = [...terminatedIn(turn), ...restartedIn(turn)].filter(
    ({ name, node }) => !names(steps.join('\n'), node || name),
  )
  if (hasSucceeded(turn) && unnamed.length)
    yield ['up has removed or restarted a node that plan didn’t name', namesOf(unnamed)]
  for (const kind of ['instance', 'load balancer']) {
    const replaced = kind === 'instance' ? steps.filter((step) => step.startsWith('replace ')).length : 0
    const planned =
      replaced + resources.filter((one) => one.kind.endsWith(kind) && one.change === 'create').length
    const made = turn.after.resources.filter(
      (one) => one.kind === kind.replace(' ', '-') && isNew(one),
    ).length
    if (hasSucceeded(turn) ? made !== planned : made > planned)
      yield ['up has created something else than plan said', `${kind}: ${made}, not ${planned}`]
  }
}

function* compareSteps(turn: Turn, dryRun: Result): Iterable<Violation> {
  const { operation, result } = turn
  const [planned, actual] = [stepsOf(dryRun).join('\n'), stepsOf(result).join('\n')]
  if (hasSucceeded(turn) && planned !== actual)
    yield [`${operation} has other steps than its dry run`, `${actual}\nnot\n${planned}`]
  const unnamed = [...terminatedIn(turn), ...restartedIn(turn)].filter(
    ({ node, name }) => !names(planned, node || name),
  )
  if (unnamed.length)
    yield [`${operation} has removed or restarted a node that its dry run didn’t name`, namesOf(unnamed)]
  const launched = launchedIn(turn)
  if (launched.length && !/create|launch|replace|new |wait for|install RKE2 on/.test(planned))
    yield [`${operation} has launched a machine that its dry run didn’t name`, namesOf(launched)]
}

function* compareDeleted(turn: Turn, { outputs, text }: Result): Iterable<Violation> {
  const images = JSON.parse(outputs['images'] ?? '[]').filter(({ decision }) => decision === 'remove')
  const planned = [...JSON.parse(outputs['swept'] ?? '[]'), ...images.map(({ id }) => id)]
  const isPlanned = ({ saved, cluster, id }) =>
    turn.operation === 'sweep' ? [saved, cluster, id].some((one) => planned.includes(one)) : text.includes(id)
  const costly = deletedIn(turn).filter(({ kind }) =>
    turn.operation === 'sweep' ? kind !== 'snapshot' : kind === 'instance',
  )
  for (const resource of costly.filter((one) => !isPlanned(one) && !turn.expired.has(one.id)))
    if (!(resource.expiresAt > turn.before.now - 2000 && resource.expiresAt <= turn.after.now))
      yield [`${turn.operation} has deleted what its dry run didn’t name`, `${resource.kind} ${resource.id}`]
  for (const { kind, id } of hasSucceeded(turn) && turn.operation === 'sweep'
    ? turn.after.resources.filter(isPlanned)
    : [])
    yield ['sweep has left what its dry run named', `${kind} ${id}`]
}

/** What happened is what the dry run said. */
export const asPlanned: Invariant = function* (turn) {
  const { dryRun, operation } = turn
  // `up` finds invited machines without `machines: own` too.
  if (!dryRun || dryRun.text.includes('plan does not support your own machines')) return
  if (dryRun.exitCode !== 0) {
    const changed = [
      ...launchedIn(turn),
      ...restartedIn(turn),
      ...(operation === 'up' ? [] : terminatedIn(turn)),
    ]
    if (changed.length) yield [`${operation} has done what its dry run refused`, namesOf(changed)]
  } else if (operation === 'up') yield* comparePlan(turn, dryRun)
  else if (operation === 'sweep' || operation === 'down') yield* compareDeleted(turn, dryRun)
  else yield* compareSteps(turn, dryRun)
}
