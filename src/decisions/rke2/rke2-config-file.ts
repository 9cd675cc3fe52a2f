import { textOrFile } from '../../runtime/read-text-file.ts'
import type { Role } from '../state/nodes.ts'
import { goScalar } from '../values/go-scalar.ts'
import type { ScalarReader } from '../values/read-yaml.ts'
import { textOrMapping } from '../values/values.ts'
import { isObject, yamlObject } from '../values/yaml-object.ts'
import {
  isRedundant,
  keyOf,
  type Rke2Settings,
  rke2Keys,
  rke2SettingFaults,
  splitItems,
  withoutPlus,
} from './rke2-settings.ts'

// The configuration travels in a command, which also needs room for the script.
const MAX_BYTES = 8192

interface ConfigLine {
  readonly key: string
  readonly value: unknown
  /** `line 3: `, or empty if the settings are part of another file. */
  readonly place: string
}

/** Flags and numbers are read as RKE2 does, so `yes` is true. But `010` would be 8, which is never intended. */
export const rke2Scalar: ScalarReader = (source, [key]) => {
  const type = rke2Keys.get(withoutPlus(String(key)))?.type
  return type === 'flag' || (type === 'number' && !/^0\d/.test(source)) ? goScalar(source) : source
}

function readLines(text: string): ConfigLine[] | { fault: string } {
  if (Buffer.byteLength(text) > MAX_BYTES)
    return { fault: `has ${Buffer.byteLength(text)} bytes, but the limit is ${MAX_BYTES}: remove comments` }
  const read = yamlObject(text, rke2Scalar)
  if ('fault' in read) return read
  return Object.entries(read.value).map(([key, value]) => ({ key, value, place: read.placeOf([key]) }))
}

/** RKE2 splits these settings at commas, but some releases do so only in part of the code that reads them (rancher/rke2#11194). */
const SPLIT = ['cni', 'disable', 'ingress-controller']

const convertValue = (key: string, value: unknown): Rke2Settings[string] => {
  const type = keyOf(key, value)?.type
  if (type === 'list') {
    const items = (Array.isArray(value) ? value : [value]).map(String)
    return SPLIT.includes(withoutPlus(key)) ? items.flatMap(splitItems) : items
  }
  if (type === 'flag') return /^true$/i.test(String(value))
  return type === 'number' ? Number(value) : String(value)
}

function readFile(given: string) {
  const file = given ? textOrFile(given) : { text: '' }
  return 'fault' in file ? file : readLines(file.text)
}

/**
 * A config.yaml of RKE2: the path of a file, YAML, or a mapping in a config file. Every fault is reported, with its line.
 * @param role whose file it is; undefined for all nodes
 */
export const rke2ConfigFile = (role?: Role) =>
  textOrMapping('must be an RKE2 config.yaml, or its path').transform((given, context): Rke2Settings => {
    const lines = isObject(given)
      ? Object.entries(given).map(([key, value]) => ({ key, value, place: '' }))
      : readFile(given)
    if ('fault' in lines) {
      context.addIssue(lines.fault)
      return {}
    }
    const needed = lines.filter(({ key, value }) => !isRedundant(key, value))
    for (const { key, value, place } of needed)
      for (const fault of rke2SettingFaults(key, value, role)) context.addIssue(`${place}${fault}`)
    return Object.fromEntries(needed.map(({ key, value }) => [key, convertValue(key, value)]))
  })
