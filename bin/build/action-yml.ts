import { stringify } from 'yaml'
import * as z from 'zod'
import { mainInputsFirst } from '../../src/entry/input-groups.ts'
import type { ActionDefinition } from '../../src/runtime/define-action.ts'
import { keptNames } from '../../src/settings/stored/kept-settings.ts'
import { settings } from '../../src/settings/table/settings.ts'
import { target } from './esbuild-options.ts'

export interface InputRow {
  name: string
  description: string
  required: boolean
  default: string | undefined
  choices: string[]
}

/** Generates the inputs from the zod schema, the only place where they are described. */
export function inputRows(inputs: z.ZodObject): InputRow[] {
  const schema = z.toJSONSchema(inputs, { io: 'input', unrepresentable: 'any' })
  const required = new Set(schema.required ?? [])
  return Object.entries(schema.properties ?? {}).map(([name, property]) => {
    const { description, default: fallback, enum: choices } = property as z.core.JSONSchema.JSONSchema
    if (!description) throw new Error(`input ${name} has no description`)
    return {
      name,
      description,
      // In a job, a missing name is filled in before the inputs are parsed.
      required: required.has(name) && name !== 'cluster-name',
      default: fallback === undefined ? undefined : String(fallback),
      choices: (choices ?? []).map(String),
    }
  })
}

/** `cloud: local` has other defaults for these; for `profile` in the later steps of its job too. */
const dependsOnCloud = (name: string, inputs: z.ZodRawShape) =>
  name === 'profile' || (name === 'api-access' && 'cloud' in inputs)

/**
 * GitHub passes a default like a value that the user has written, which overrides `config` and what an existing cluster has. So the defaults
 * of such settings are in the description only. So are those that depend on `cloud`. The description of `teardown` has its two defaults already.
 */
function toInput({ name, description, required, default: fallback }: InputRow, inputs: z.ZodRawShape) {
  if (name === 'teardown') return { description, required }
  const overrides = keptNames.includes(name) || ('config' in inputs && name in settings)
  if (overrides || dependsOnCloud(name, inputs))
    return { description: fallback ? `${description} Default: ${fallback}.` : description, required }
  return { description, required, ...(fallback !== undefined && { default: fallback }) }
}

const HEADER = '# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.\n'

/** The text of an action.yml. `entry` is the path of the entry point, relative to the action's folder. */
export function actionYml(action: ActionDefinition, entry: string): string {
  const inputs = Object.fromEntries(
    inputRows(action.inputs)
      .toSorted(mainInputsFirst)
      .map((row) => [row.name, toInput(row, action.inputs.shape)]),
  )
  const outputs = Object.fromEntries(
    Object.entries(action.outputs).map(([name, description]) => [name, { description }]),
  )
  return (
    HEADER +
    stringify(
      {
        name: action.name,
        description: action.description,
        author: 'rke2-action',
        branding: { icon: action.icon, color: 'blue' },
        inputs,
        outputs,
        runs: {
          using: target,
          main: `${entry}/index.js`,
          ...(action.post ? { post: `${entry}/post.js`, 'post-if': 'always()' } : {}),
        },
      },
      { lineWidth: 0 },
    )
  )
}
