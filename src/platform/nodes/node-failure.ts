import { stripVTControlCharacters } from 'node:util'
import { type Cause, findCause } from '../../decisions/failures/causes.ts'
import {
  type ComponentProblem,
  concernsOf,
  describeTrouble,
  remedyOf,
} from '../../decisions/failures/components.ts'
import {
  type Crash,
  concernsOfCrash,
  describeCrash,
  settingsOf,
} from '../../decisions/failures/crash-loop.ts'
import type { Concern } from '../../decisions/failures/user-settings.ts'
import { throwAll, UserError } from '../../runtime/errors.ts'
import { groupBy } from '../../runtime/group-by.ts'
import { formatNames } from '../../runtime/name-ranges.ts'
import { step } from '../../runtime/next-step.ts'
import type { NodeAddress, Outcome } from './node-runner.ts'
import { redactSecrets } from './redact-secrets.ts'

/** An error that names the node and shows the end of its log, the likely cause, and what to change. */
export function nodeFailure(failure: {
  node: string
  what: string
  log: string
  code?: string | undefined
  cause?: unknown
  concerns?: readonly Concern[]
}): UserError {
  const known: Cause | undefined = findCause(failure.log)
  const because = known ? `: ${known.cause}` : ''
  // The name of a file may contain a terminal's control sequences.
  const log = stripVTControlCharacters(failure.log).trim() || '(its log is empty)'
  return new UserError(`${failure.node} ${failure.what}${because}\n${indent(log)}`, {
    code: failure.code ?? 'node-failed',
    brief: known
      ? `${failure.node}: ${known.cause}`
      : `${failure.node} ${failure.what}: ${log.split('\n').at(-1)}`,
    hint: known
      ? upperFirst(known.change)
      : `The end of the node’s log is above. For all logs, run ${step('node-logs')}.`,
    cause: failure.cause,
    concerns: failure.concerns,
  })
}

/** The error for a component that is certain to go on crashing. */
export function crashFailure(crash: Crash, node?: string): UserError {
  const found = findCause(crash.reason)
  // Advice about RKE2's arguments doesn't fit the pods of a chart.
  const known =
    found?.message && settingsOf(crash) === 'cilium-values' && !crash.name.startsWith('helm-')
      ? undefined
      : found
  return new UserError(stripVTControlCharacters(`${node ? `${node}: ` : ''}${describeCrash(crash)}`), {
    code: 'component-crashes',
    concerns: concernsOfCrash(crash),
    brief: stripVTControlCharacters(`${crash.name} crashes: ${crash.reason}`),
    hint: known
      ? upperFirst(`${known.cause}: ${known.change}`)
      : `Check ${settingsOf(crash)}. For all logs, run ${step('node-logs')}.`,
  })
}

/** The error for a part of kube-system that won't get ready. */
export const componentFailure = (trouble: ComponentProblem): UserError =>
  new UserError(redactSecrets(describeTrouble(trouble)), {
    code: 'component-missing',
    hint: remedyOf(trouble),
    concerns: concernsOf(trouble),
  })

export const indent = (log: string) => log.replace(/^/gm, '    ')
/** As a sentence. */
export const upperFirst = (text: string) => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`

/** The answers of all nodes. @throws UserError for the nodes that failed, or AggregateError when they did in several ways. */
export const answersOf = <Answer>(outcomes: readonly Outcome<Answer>[]): Answer[] =>
  nodeAnswersOf(outcomes).map(({ answer }) => answer)

/** Like `answersOf`, with the node that gave each answer. */
export function nodeAnswersOf<Answer>(
  outcomes: readonly Outcome<Answer>[],
): { node: NodeAddress; answer: Answer }[] {
  const failed = outcomes.flatMap((outcome) => (outcome.ok ? [] : outcome))
  const alike = [...groupBy(failed, ({ reason, output }) => `${reason}\n${output}`).values()]
  throwAll(
    alike.flatMap((group) =>
      failureOf({
        ...group[0],
        node: { ...group[0].node, name: formatNames(group.map(({ node }) => node.name)) },
      }),
    ),
  )
  return outcomes.filter((outcome) => outcome.ok)
}

export const failureOf = (outcome: Outcome<unknown>): UserError[] =>
  outcome.ok
    ? []
    : [nodeFailure({ node: outcome.node.name, what: `failed (${outcome.reason})`, log: outcome.output })]
