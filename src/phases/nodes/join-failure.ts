import type { Context, ResolvedContext } from '../../context/context.ts'
import { findCause } from '../../decisions/failures/causes.ts'
import { type Crash, concernsOfCrash } from '../../decisions/failures/crash-loop.ts'
import type { JoinObstacle } from '../../decisions/failures/join-inspection.ts'
import {
  describeRuledOut,
  findObstacle,
  guessObstacle,
  MIN_EXITS,
} from '../../decisions/failures/join-obstacles.ts'
import type { Concern } from '../../decisions/failures/user-settings.ts'
import { type ClusterNode, nodeNamesOf } from '../../decisions/state/nodes.ts'
import { indent, upperFirst } from '../../platform/nodes/node-failure.ts'
import { redactSecrets } from '../../platform/nodes/redact-secrets.ts'
import { compact } from '../../runtime/compact.ts'
import { UserError } from '../../runtime/errors.ts'
import { EXCERPT } from '../../runtime/events.ts'
import { groupBy } from '../../runtime/group-by.ts'
import { formatNames } from '../../runtime/name-ranges.ts'
import { step, thisStep } from '../../runtime/next-step.ts'
import type { Look, Unjoined } from './inspect-joins.ts'

/** A node that has not joined, with the reason. */
export interface JoinDiagnosis extends Unjoined {
  readonly obstacle: JoinObstacle
  /** The possible causes that were checked and ruled out. */
  readonly ruledOut: string
  /** The part of the control plane that is certain to go on crashing. */
  readonly crashed?: Crash | undefined
}

/** The node with its obstacle, found in the latest inspection or else guessed from the end of its journal. */
export function diagnose({ spec }: Context, unjoined: Unjoined, look: Look | undefined): JoinDiagnosis {
  const { node } = unjoined
  const inspection = look?.inspections.get(node.name)
  if (!look || !inspection) return { ...unjoined, obstacle: guessObstacle(unjoined), ruledOut: '' }
  const route = { servers: look.servers, network: spec.network, isServer: node.role === 'server' }
  const found = findObstacle({ ...unjoined, ...route, inspection })
  const isSilent = !found.cause && !inspection.errors.some(({ isFatal }) => isFatal)
  const useTail = isSilent && (unjoined.restarts >= MIN_EXITS || !found.evidence.length)
  return {
    ...unjoined,
    obstacle: useTail ? guessObstacle(unjoined) : found,
    ruledOut: describeRuledOut(inspection),
  }
}

/** The diagnosis with the crash as its obstacle, unless the machine or its network is already at fault. */
export function withCrash(diagnosis: JoinDiagnosis, crashed: Crash): JoinDiagnosis {
  if (diagnosis.obstacle.isOfMachine) return diagnosis
  const known = findCause(crashed.reason)
  const cause = known?.cause ?? `${crashed.name} keeps crashing`
  const evidence = [
    `${crashed.name} has crashed ${crashed.runs} times for the same reason: ${crashed.reason}`,
  ]
  return { ...diagnosis, crashed, obstacle: { cause, evidence, change: known?.change, patience: 0 } }
}

// Any further causes are likely consequences of the first ones.
const MAX_ERRORS = 3

/**
 * A key that is equal for nodes which can share one error. A cause with a known remedy is specific enough.
 * Otherwise the evidence must match too, apart from words with digits, such as addresses, times and IDs.
 */
function failureKey({ obstacle: { cause, change: remedy, evidence }, lacks }: JoinDiagnosis): string {
  if (remedy) return cause
  return [cause, lacks, evidence[0]?.replaceAll(/\w*\d\w*/g, '0')].join()
}

/**
 * One error for each cause: its nodes, the evidence and the next step. Logs the end of a journal for each.
 * @param what such as `did not register within 600 s`
 * @param othersRun the roles in which at least one other node works
 * @param unasked further nodes that have not joined, and were not inspected
 */
export function joinFailure(
  context: ResolvedContext,
  failed: readonly JoinDiagnosis[],
  {
    what,
    othersRun,
    unasked,
  }: { what: string; othersRun: readonly string[]; unasked: readonly ClusterNode[] },
): Error {
  const groups = [...groupBy(failed, failureKey).values()]
  const errors: UserError[] = []
  for (const group of groups.slice(0, MAX_ERRORS)) {
    const [first] = group
    const names = formatNames(group.map(({ node }) => node.name))
    const tail = first.tail.trim()
    if (tail) context.log.info(`The end of RKE2’s log on ${first.node.name}\n${redactSecrets(tail)}`, EXCERPT)
    errors.push(toError(first, { names, what, concerns: concernsOf(context, first, othersRun) }))
  }
  const more = groups.slice(MAX_ERRORS).flatMap((group) => group.map(({ node }) => node.name))
  if (more.length) errors.push(new UserError(`${formatNames(more)} also ${what}`, { code: 'more-failures' }))
  if (unasked.length)
    errors.push(
      new UserError(`${formatNames(nodeNamesOf(unasked))} did not join so far either`, {
        code: 'more-failures',
      }),
    )
  const [firstError] = errors
  return firstError && errors.length === 1 ? firstError : new AggregateError(errors)
}

function toError(
  { obstacle, lacks, ruledOut, crashed }: JoinDiagnosis,
  { names, what, concerns }: { names: string; what: string; concerns: readonly Concern[] | undefined },
): UserError {
  const { cause, change: remedy } = obstacle
  const evidence = obstacle.evidence.map(redactSecrets)
  const because = cause ? `: ${cause}` : lacks && `, still missing: ${lacks}`
  const lines = compact([...evidence, !remedy && ruledOut && `Ruled out: ${ruledOut}`])
  const details = indent(lines.join('\n') || 'RKE2 has logged no error')
  const rerun = obstacle.isOfMachine ? ` Then run ${thisStep()} again.` : ''
  return new UserError(`${names} ${what}${because}\n${details}`, {
    code: crashed || cause === 'the kubelet keeps exiting' ? 'component-crashes' : 'node-failed',
    brief: remedy ? `${names}: ${cause}` : compact([`${names} ${what}`, evidence[0]]).join(': '),
    hint: remedy ? `${upperFirst(remedy)}${rerun}` : `For all logs, run ${step('node-logs')}.`,
    concerns,
  })
}

/**
 * The components whose settings may have caused the failure.
 * - `undefined`: the machine is at fault, so no setting is a suspect.
 * - `[]`: other nodes run with the same settings, so a setting is only a suspect if the evidence quotes it.
 */
function concernsOf(
  { changes }: ResolvedContext,
  { node, obstacle, crashed }: JoinDiagnosis,
  othersRun: readonly string[],
): Concern[] | undefined {
  if (obstacle.isOfMachine) return undefined
  // While `upgrade` changes settings, the others may still have the former ones.
  const proven = changes.pending.length ? [] : othersRun
  if (proven.includes(node.role)) return []
  if (node.role === 'agent') return proven.length ? ['agents'] : ['agents', 'kubelet', 'containerd']
  if (crashed) return concernsOfCrash(crashed)
  return obstacle.evidence[0]?.startsWith('kubelet: ') ? ['kubelet'] : ['rke2']
}
