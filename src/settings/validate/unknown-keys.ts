import { unknownChartKeys } from '../../decisions/cilium/cilium-chart.ts'
import { unknownSettings } from '../../decisions/rke2/rke2-settings.ts'
import type { InputError } from '../table/settings.ts'
import type { ClusterSpec } from '../table/spec.ts'

/** Keys for RKE2 and Cilium that no release in our tables has. They are faults, unless the cluster's release is newer than the tables. */
export const findUnknownKeys = (spec: ClusterSpec): InputError[] =>
  Object.entries({
    'rke2-config': unknownSettings(spec.rke2Config),
    'rke2-server-config': unknownSettings(spec.rke2ServerConfig),
    'rke2-agent-config': unknownSettings(spec.rke2AgentConfig),
    'cilium-values': unknownChartKeys(spec.ciliumValues),
  }).flatMap(([input, messages]) => messages.map((message) => ({ input, message })))

/** The warning for a newer release, which gets these keys. Undefined if there are none. */
export function unknownKeysWarning(keys: readonly InputError[], version: string): string | undefined {
  if (!keys.length) return undefined
  return [
    `RKE2 ${version} may have settings that rke2-action doesn’t know yet, so these are passed on. If it lacks them too, they have no effect. In earlier releases:`,
    ...keys.map(({ input, message }) => `${input}: ${message}`),
  ].join('\n')
}
