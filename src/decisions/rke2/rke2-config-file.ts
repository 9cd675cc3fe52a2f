import { isMap, isScalar, LineCounter, parseDocument, type Scalar } from 'yaml'
import * as z from 'zod'
import { textOrFile } from '../../runtime/read-text-file.ts'
import type { Role } from '../state/nodes.ts'
import { isObject, yamlObject } from '../values/yaml-object.ts'
import { type Rke2Settings, rke2Keys, rke2SettingFaults, splitItems, withoutPlus } from './rke2-settings.ts'

// The configuration travels in a command, which also needs room for the script.
const MAX_BYTES = 8192

interface Line {
  readonly key: string
  readonly value: unknown
  /** `line 3: `, or empty if the settings are part of another file. */
  readonly place: string
}

const YAML_OF_RKE2 = { version: '1.1' } as const

function readLines(text: string): Line[] | { fault: string } {
  if (Buffer.byteLength(text) > MAX_BYTES)
    return { fault: `has ${Buffer.byteLength(text)} bytes, but the limit is ${MAX_BYTES}: remove comments` }
  const checked = yamlObject(text)
  if ('fault' in checked) return checked
  const lineCounter = new LineCounter()
  const document = parseDocument(text, { lineCounter, ...YAML_OF_RKE2 })
  if (!isMap(document.contents)) return []
  const values = document.toJS() as Record<string, unknown>
  return document.contents.items.map(({ key, value }) => ({
    key: String(key),
    value: isScalar(value) && isOctal(value) ? value.source : values[String(key)],
    place: `line ${lineCounter.linePos((isScalar(key) && key.range?.[0]) || 0).line}: `,
  }))
}

/** In YAML 1.1, 0644 without quotes is the number 420, which is never intended. */
const isOctal = ({ value, source = '' }: Scalar) => typeof value === 'number' && /^0\d/.test(source)

/** RKE2 splits these settings at commas, but some releases do so only in part of the code that reads them (rancher/rke2#11194). */
const SPLIT = ['cni', 'disable', 'ingress-controller']

const convertValue = (key: string, value: unknown): Rke2Settings[string] => {
  const type = rke2Keys.get(withoutPlus(key))?.type
  if (type === 'list') {
    const items = (Array.isArray(value) ? value : [value]).map(String)
    return SPLIT.includes(withoutPlus(key)) ? items.flatMap(splitItems) : items
  }
  if (type === 'flag') return /^true$/i.test(String(value))
  return type === 'number' ? Number(value) : String(value)
}

/**
 * A config.yaml of RKE2: the path of a file, YAML, or a mapping in a config file. Every fault is reported, with its line.
 * @param role whose file it is; undefined for all nodes
 */
export const rke2ConfigFile = (role?: Role) =>
  z
    .union([z.string(), z.record(z.string(), z.unknown())], {
      error: 'must be an RKE2 config.yaml, or its path',
    })
    .transform((given, context): Rke2Settings => {
      const file = typeof given === 'string' && given ? textOrFile(given) : { text: '' }
      if ('fault' in file) {
        context.addIssue(file.fault)
        return {}
      }
      const lines = isObject(given)
        ? Object.entries(given).map(([key, value]) => ({ key, value, place: '' }))
        : readLines(file.text)
      if ('fault' in lines) {
        context.addIssue(lines.fault)
        return {}
      }
      for (const { key, value, place } of lines)
        for (const fault of rke2SettingFaults(key, value, role)) context.addIssue(`${place}${fault}`)
      return Object.fromEntries(lines.map(({ key, value }) => [key, convertValue(key, value)]))
    })
