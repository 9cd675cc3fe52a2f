import * as z from 'zod'
import type { ActionDefinition } from '../../runtime/define-action.ts'
import { inputValue } from '../../runtime/inputs.ts'
import { step } from '../../runtime/next-step.ts'
import { parseJson } from '../../runtime/parse-json.ts'
import { allActions } from '../all-actions.ts'
import { localCloud, reportStatusInputs } from '../other-entry-points.ts'

type Action = Pick<ActionDefinition, 'id' | 'inputs'>

// `plan` and `check-inputs` have the inputs of other actions, and apply none.
const ACTIONS: readonly Action[] = [
  ...allActions.filter(({ id }) => id !== 'plan' && id !== 'check-inputs'),
  localCloud,
  { id: 'report-status', inputs: reportStatusInputs },
]

const outerInputs = z.record(z.string(), z.string().catch('')).catch({})

const nameOf = ({ id }: Action) => step(id === '.' ? 'cluster' : id)

/**
 * A warning for each input of another action that this one was given. The runner passes every key of `with`, declared or not
 * (actions/runner, ActionRunner.cs). Values are left out, as they may be secret.
 */
export function describeMisplacedInputs(action: Action, env: NodeJS.ProcessEnv): string[] {
  const names = new Set(ACTIONS.flatMap(({ inputs }) => Object.keys(inputs.shape)))
  // The composite action `diagnose` passes on all that it was given.
  const outer = outerInputs.parse(parseJson(env['RKE2_ACTION_OUTER_INPUTS'] ?? '{}'))
  const isGiven = (name: string) => (outer[name] ?? inputValue(name, env)).trim()
  // Every action obeys `cloud`.
  return [...names]
    .filter((name) => name !== 'cloud' && !(name in action.inputs.shape) && isGiven(name))
    .map((name) => {
      const others = ACTIONS.filter(({ inputs }) => name in inputs.shape).map(nameOf)
      return `${name} is ignored, because ${nameOf(action)} has no such input. It is an input of ${others.toSorted().join(', ')}`
    })
}
