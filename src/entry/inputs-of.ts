import * as z from 'zod'
import { measurementFaults, verifyFaults } from '../actions/verify-ha/verify-inputs.ts'
import { flag } from '../decisions/values/values.ts'
import { selectionFaults } from '../platform/machines/selection.ts'
import { type InputRules, inputRules } from '../runtime/inputs.ts'
import { isJobFile, textOrFile } from '../runtime/read-text-file.ts'
import type { InputError } from '../settings/table/settings.ts'
import { validateSettings } from '../settings/table/spec.ts'
import { defaultCounts } from '../settings/table/topology.ts'
import { setupFaults } from '../settings/validate/setup-faults.ts'

export const dryRunInput = flag.prefault('false').meta({ shortHelp: 10 })

/** The cluster's name once more, to allow a loss of data. */
export const confirmInput = z.string().optional().meta({ valueName: 'CLUSTER', shortHelp: 11 })

/** For provision-nodes and invite-machines. It is no setting, because a config file must not confirm every later run. */
export const confirmTtlInput = {
  confirm: z
    .string()
    .optional()
    .meta({ valueName: 'CLUSTER' })
    .describe(
      'The cluster’s name, to confirm a `ttl` that ends a running cluster earlier than it is due to expire.',
    ),
}

/** For `up` and `plan`. */
export const confirmChangeInput = {
  confirm: confirmTtlInput.confirm.describe(
    'The cluster’s name, to confirm removing or replacing a node with local volumes or with pods that can’t move, replacing the only server, or a `ttl` that ends a running cluster earlier.',
  ),
}

/**
 * The inputs of an action as one schema that also validates `config` and rules across several inputs, so that all errors are
 * reported at once.
 * @param measuresChange whether the action sends requests while it changes the cluster, and not only during drills
 */
export function inputsOf<Shape extends z.ZodRawShape>(
  shape: Shape,
  { measuresChange = false } = {},
): z.ZodObject<Shape> {
  const rules: InputRules = (value, { typed, invalid }) => [
    ...findFaults(Object.fromEntries(typed.map((name) => [name, value[name]])), {
      invalid: new Set(invalid),
      // An existing cluster has its address, so a missing one is only reported when the stored settings are known.
      assumed: { ...countsIn(shape, value), ...value, 'balancer-address': undefined },
    }),
    ...confirmFaults(value),
    ...verifyFaults(value),
    ...measurementFaults(value, { measuresChange }),
    ...selectionFaults(value, new Set(invalid)),
  ]
  const schema = z.object(shape)
  inputRules.add(schema, { rules })
  return schema
}

const confirmFaults = ({ confirm, 'cluster-name': name }: Record<string, unknown>): InputError[] =>
  confirm === undefined || confirm === name
    ? []
    : [{ input: 'confirm', message: 'must be the name of the cluster' }]

/** Default numbers of machines, for an action that has these inputs: the pod network must have room for all. */
function countsIn(shape: z.ZodRawShape, { topology }: Record<string, unknown>): Record<string, number> {
  const counts = defaultCounts(topology === 'edge' ? { topology } : {})
  return Object.fromEntries(Object.entries(counts).filter(([name]) => name in shape))
}

function findFaults(
  given: Record<string, unknown>,
  options: Parameters<typeof validateSettings>[2],
): InputError[] {
  const { config } = given
  const read = typeof config === 'string' ? textOrFile(config) : { text: undefined }
  if ('fault' in read) return [{ input: 'config', message: read.fault }]
  const { valid, faults } = validateSettings(given, read.text, options)
  return [...faults, ...setupFaults(valid, isJobFile)]
}
