import type { YamlObject } from '../values/yaml-object.ts'
import { at } from './cilium-rules.ts'

/**
 * A condition on a value of a chart: `a.b` true or not empty, `!a.b` false or empty, `a.b=text` this text. A trailing `?` means that the chart's default
 * meets the condition, so only a value of the user can break it.
 */
export type ValueCondition = string

/** @param values the user's values merged with ours, without the chart's defaults */
export function isMet(condition: ValueCondition, values: YamlObject): boolean {
  const [, not, path = '', wanted, byDefault] = /^(!?)([^=?]+)(?:=([^?]*))?(\??)$/.exec(condition) ?? []
  const value = at(values, path)
  if (value === undefined) return Boolean(byDefault)
  if (wanted !== undefined) return String(value) === wanted
  const isSet = Array.isArray(value) ? value.length > 0 : Boolean(value)
  return isSet !== Boolean(not)
}
