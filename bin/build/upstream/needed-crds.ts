import { parse } from 'yaml'
import { isMet, type ValueCondition } from '../../../src/decisions/cilium/value-conditions.ts'
import type { YamlObject } from '../../../src/decisions/values/yaml-object.ts'
import { type Part, partsOf } from './template-conditions.ts'

/** API groups of Kubernetes itself that have a dot in their name. Cilium's operator creates the CRDs of cilium.io. */
const PRESENT =
  /^(admissionregistration|apiextensions|authentication|authorization|coordination|discovery|events|networking|node|rbac\.authorization|resource|scheduling|storage)\.k8s\.io$|^cilium\.io$/

export interface NeededCrds {
  /** `monitoring.coreos.com prometheus.enabled …`: an API group of the chart's objects, and the values with which it has them. */
  readonly objects: readonly string[]
  /** API groups that Cilium itself may read. */
  readonly read: readonly string[]
}

/** What a chart needs that a new cluster lacks. @param defaults the chart's values.yaml */
export function neededCrds(templates: string, defaults: string): NeededCrds {
  const values = (parse(defaults) ?? {}) as YamlObject
  const parts = partsOf(templates)
  const isDefault = (one: ValueCondition) =>
    one.startsWith('!') ? !isMet(one.slice(1), values) : isMet(one, values)
  const lists = parts.flatMap((part) =>
    groupsOfObjects(part).flatMap((group) =>
      part.cases.map((conditions) => [group, ...conditions.map((one) => (isDefault(one) ? `${one}?` : one))]),
    ),
  )
  return {
    objects: [...new Set(lists.filter((one) => !isImplied(one, lists)).map((one) => one.join(' ')))],
    read: [...new Set(parts.flatMap(groupsOfRules))],
  }
}

const isMissing = (group: string) => group.includes('.') && !PRESENT.test(group)

const groupsOfObjects = ({ text }: Part): string[] =>
  [...text.matchAll(/^apiVersion: *["']?([\w.-]+)\/v\d/gm)].flatMap(([, group = '']) =>
    isMissing(group) ? group : [],
  )

/** Groups in the rules of roles. */
const groupsOfRules = ({ text }: Part): string[] =>
  [...text.matchAll(/apiGroups:((?:\s*- *\S+)+)/g)]
    .flatMap(([, list = '']) => list.split(/[\s"'-]*\s- */))
    .map((group) => group.replaceAll(/["']/g, ''))
    .filter(isMissing)

/** Another list has only some of its conditions, so that this one says nothing new. */
const isImplied = (list: readonly string[], lists: readonly (readonly string[])[]) =>
  lists.some((other) => other.length < list.length && other.every((one) => list.includes(one)))
