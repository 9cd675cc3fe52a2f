import { isObject, type YamlObject, yamlValue } from '../../decisions/values/yaml-object.ts'
import { distinct } from '../../runtime/distinct.ts'
import type { Settings } from '../../settings/table/settings.ts'
import { localFaults, MACHINE_KEYS, OF_ACCESS, OF_ACCOUNT, OF_SIZE } from './local-settings.ts'

/** These size and place machines, or say who reaches them and for how long. Workloads can't tell that they are missing. */
const OF_MACHINES: readonly string[] = [
  ...OF_SIZE,
  ...OF_ACCOUNT,
  ...OF_ACCESS,
  'api-access',
  'teardown',
  'hold-on-failure',
] satisfies (keyof Settings)[]

const without = (object: YamlObject, keys: readonly string[]) =>
  Object.fromEntries(Object.entries(object).filter(([key]) => !keys.includes(key)))

/** A valid config for AWS, made fit for `cloud: local`. What would change the cluster itself, such as `storage: ebs`, stays and is refused there. */
export function configForRunner(config: YamlObject): { kept: YamlObject; leftOut: string[] } {
  const refused = localFaults(config, { isEmpty: true }).map(({ input }) => input)
  const keys = Object.keys(config).filter((key) => OF_MACHINES.includes(key) && refused.includes(key))
  const groups = groupsIn(config['node-groups'])
  const groupKeys = distinct(groups.flatMap(Object.keys)).filter((key) => MACHINE_KEYS.includes(key))
  return {
    kept: {
      ...without(config, keys),
      ...(groupKeys.length > 0 && { 'node-groups': groups.map((group) => without(group, groupKeys)) }),
    },
    leftOut: [...keys, ...groupKeys.map((key) => `${key} of node-groups`)],
  }
}

function groupsIn(value: unknown): YamlObject[] {
  const read = typeof value === 'string' ? yamlValue(value) : { value }
  return 'value' in read && Array.isArray(read.value) ? read.value.filter(isObject) : []
}
