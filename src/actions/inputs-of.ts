import * as z from 'zod'
import type { Fault } from '../cluster/settings/settings.ts'
import { setupFaults } from '../cluster/settings/setup-faults.ts'
import { validateSettings } from '../cluster/settings/spec.ts'
import { defaultCounts } from '../cluster/settings/topology.ts'
import { isObject } from '../cluster/values/yaml-object.ts'
import { isJobFile, textOrFile } from '../kit/read-text-file.ts'
import { selectionFaults } from '../machines/selection.ts'
import { trafficFaults } from '../verify/traffic-inputs.ts'
import { hasDrills, verifyFaults } from '../verify/verify-inputs.ts'

/**
 * The inputs of an action as one schema that also validates `config` and rules across several inputs, so that all errors are
 * reported at once.
 * @param measuresChange whether the action sends requests while it changes the cluster, and not only during drills
 */
export function inputsOf<Shape extends z.ZodRawShape>(
  shape: Shape,
  { measuresChange = false } = {},
): z.ZodObject<Shape> {
  return z.object(shape).superRefine(
    (value, context) => {
      if (!isObject(value)) return
      const invalid = new Set(context.issues.map((issue) => String(issue.path?.[0])))
      const faults = findFaults({ ...countsIn(shape, value), ...value }, invalid)
      for (const { input, message } of [
        ...faults,
        ...verifyFaults(value),
        ...trafficFaults(value, measuresChange || hasDrills(value)),
        ...selectionFaults(value, invalid),
      ])
        context.addIssue({ code: 'custom', path: [input], message })
    },
    { when: () => true },
  )
}

/** Default numbers of machines, for an action that has these inputs: the pod network must have room for all. */
function countsIn(shape: z.ZodRawShape, { topology }: Record<string, unknown>): Record<string, number> {
  const counts = defaultCounts(topology === 'edge' ? { topology } : {})
  return Object.fromEntries(Object.entries(counts).filter(([name]) => name in shape))
}

function findFaults(given: Record<string, unknown>, invalid: ReadonlySet<string>): Fault[] {
  const { config } = given
  const read = typeof config === 'string' ? textOrFile(config) : { text: undefined }
  if ('fault' in read) return [{ input: 'config', message: read.fault }]
  const { valid, faults } = validateSettings(given, read.text, invalid)
  return [...faults, ...setupFaults(valid, isJobFile)]
}
