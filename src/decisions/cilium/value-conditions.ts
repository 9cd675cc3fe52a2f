import type { YamlObject } from '../values/yaml-object.ts'
import { at } from './cilium-rules.ts'

/**
 * What a value of a chart must be: `a.b` true or not empty, `!a.b` false or empty, `a.b=text` this text. With `?` at its end the chart's own
 * value is so, and only the user can change it.
 */
export type Condition = string

/** @param values the user's and ours, without the chart's own */
export function isMet(condition: Condition, values: YamlObject): boolean {
  const [, not, path = '', wanted, byDefault] = /^(!?)([^=?]+)(?:=([^?]*))?(\??)$/.exec(condition) ?? []
  const value = at(values, path)
  if (value === undefined) return Boolean(byDefault)
  if (wanted !== undefined) return String(value) === wanted
  const isSet = Array.isArray(value) ? value.length > 0 : Boolean(value)
  return isSet !== Boolean(not)
}
