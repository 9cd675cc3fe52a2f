import { type Rke2Settings, settingsOf, withoutPlus } from '../../decisions/rke2/rke2-settings.ts'
import type { Role } from '../../decisions/state/nodes.ts'
import type { InputError, Settings } from '../table/settings.ts'

const FILES = {
  'rke2-config': ['server', 'agent'],
  'rke2-server-config': ['server'],
  'rke2-agent-config': ['agent'],
} as const satisfies Partial<Record<keyof Settings, readonly Role[]>>

/** The inputs for settings that a config.yaml of RKE2 may also have. */
const INPUTS = {
  'tls-san': { server: 'tls-san' },
  'node-label': { server: 'server-labels', agent: 'agent-labels' },
  'node-taint': { server: 'server-taints', agent: 'agent-taints' },
  'cluster-cidr': { server: 'cluster-cidr' },
  'service-cidr': { server: 'service-cidr' },
} as const satisfies Record<string, Partial<Record<Role, keyof Settings>>>

type MovedValues = Partial<Settings>

/**
 * Moves settings of RKE2 for which there is an input to that input, so that all rules for it apply: lists are joined, an empty
 * one removes the default, and a single value replaces it. It must not contradict a value that the user set.
 */
export function moveRke2Settings(
  given: MovedValues,
  defaults: MovedValues,
): { moved: MovedValues; faults: InputError[] } {
  const moved: Record<string, unknown> = { ...given }
  const faults: InputError[] = []
  for (const { file, key, input, items } of inputsIn(given)) {
    const current = moved[input] ?? defaults[input]
    const isDefault = !(input in given) && JSON.stringify(current) === JSON.stringify(defaults[input])
    if (Array.isArray(current)) moved[input] = mergeLists(current, items, isDefault)
    else if (isDefault) moved[input] = items[0]
    else if (current !== items[0])
      faults.push({
        input: file,
        message: `"${key}" is ${items[0]}, but the ${input} setting is ${current}. Remove one of them`,
      })
  }
  for (const file of files) if (given[file]) moved[file] = withoutInputs(given[file])
  return { moved: moved as MovedValues, faults }
}

const mergeLists = (current: readonly string[], items: readonly string[], isDefault: boolean) =>
  isDefault && !items.length ? [] : [...new Set([...current, ...items])]

const files = Object.keys(FILES) as (keyof typeof FILES)[]

const inputsIn = (given: MovedValues) =>
  files.flatMap((file) =>
    FILES[file].flatMap((role) =>
      Object.entries(settingsOf(role, given[file] ?? {})).flatMap(([key, value]) => {
        const input = inputFor(key, role)
        const items = [value].flat().flatMap((item) => String(item).split(','))
        return input ? { file, key, input, items } : []
      }),
    ),
  )

const inputFor = (key: string, role: Role): keyof Settings | undefined =>
  (INPUTS as Record<string, Partial<Record<Role, keyof Settings>>>)[withoutPlus(key)]?.[role]

const withoutInputs = (settings: Rke2Settings): Rke2Settings =>
  Object.fromEntries(Object.entries(settings).filter(([key]) => !Object.hasOwn(INPUTS, withoutPlus(key))))
