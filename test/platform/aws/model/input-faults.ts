import { models } from '../../../../local-cloud/src/simulated-aws/wire/models.ts'
import type { ServiceName } from '../../../../local-cloud/src/simulated-aws/wire/service.ts'
import {
  type Reference,
  type ServiceModel,
  type Shape,
  shapeOf,
  structureOf,
} from '../../../../local-cloud/src/simulated-aws/wire/shapes.ts'
import { validate } from '../../../../local-cloud/src/simulated-aws/wire/validate.ts'
import {
  type PathStyle,
  type Report,
  unknownParameter,
  type Violation,
  wrongType,
} from '../../../../local-cloud/src/simulated-aws/wire/violation.ts'

const style: PathStyle = {
  member: (path, name) => (path ? `${path}.${name}` : name),
  item: (path, index) => `${path}[${index}]`,
  entry: (path, key) => `${path}[${JSON.stringify(key)}]`,
}

interface Reading {
  model: ServiceModel
  report: Report
}

/**
 * Validates the input of an SDK command against AWS's model: unknown and missing members, wrong types, and values outside of an
 * enum, range or pattern. The SDK silently drops unknown members and sends most of the others.
 */
export function inputFaults(service: ServiceName, operation: string, input: unknown): string[] {
  const model = models[service]
  const described = model.operations[operation]
  if (!described)
    return [`is not in local-cloud/src/simulated-aws/wire/operations.json, so it can't be validated`]
  const violations: Violation[] = []
  const report: Report = (violation) => violations.push(violation)
  const shape = structureOf(model, described.input)
  readValue({ model, report }, shape, input, '')
  if (!violations.length) validate({ model, style, path: '', report }, shape, input)
  const named = violations.map(
    ({ path, demand, value }) => `${path}: ${demand}${value ? `, not ${value}` : ''}`,
  )
  return [...named, ...(operation === 'DescribeNetworkInterfaces' ? unnarrowed(input as Narrowing) : [])]
}

interface Narrowing {
  MaxResults?: number
  NetworkInterfaceIds?: string[]
  Filters?: { Name: string }[]
}

const NARROW = ['group-id', 'mac-address', 'private-dns-name', 'private-ip-address', 'subnet-id', 'vpc-id']

/** A rule of DescribeNetworkInterfaces that is in the API reference, but not in the model. */
function unnarrowed({
  MaxResults: page,
  NetworkInterfaceIds: ids,
  Filters: filters = [],
}: Narrowing): string[] {
  if (page || ids || filters.some(({ Name }) => NARROW.includes(Name))) return []
  return [`fails in an account with many interfaces: give MaxResults, or filter by ${NARROW.join(', ')}`]
}

/** Reports members that the model does not have, and values of another type. */
function readValue(reading: Reading, shape: Shape, value: unknown, path: string): void {
  if (!isOfType(shape, value)) {
    reading.report(wrongType(path, shape, JSON.stringify(value)))
    return
  }
  for (const [place, reference, item] of partsOf(shape, value, path))
    if (reference === undefined) reading.report(unknownParameter(place))
    else readValue(reading, shapeOf(reading.model, reference), item, place)
}

type Part = [place: string, reference: Reference | undefined, value: unknown]

function partsOf(shape: Shape, value: unknown, path: string): Part[] {
  if (shape.type === 'list')
    return (value as unknown[]).map((item, index) => [style.item(path, index), shape.member, item])
  if (shape.type === 'map')
    return Object.entries(value as object).map(([key, item]) => [style.entry(path, key), shape.value, item])
  if (shape.type !== 'structure') return []
  const given = Object.entries(value as object).filter(([, member]) => member !== undefined)
  return given.map(([name, member]) => [style.member(path, name, ''), shape.members[name], member])
}

function isOfType({ type }: Shape, value: unknown): boolean {
  switch (type) {
    case 'structure':
    case 'map':
      return typeof value === 'object' && value !== null && !Array.isArray(value)
    case 'list':
      return Array.isArray(value)
    case 'integer':
    case 'long':
      return Number.isInteger(value)
    case 'float':
    case 'double':
      return typeof value === 'number'
    case 'timestamp':
      return value instanceof Date
    case 'blob':
      return value instanceof Uint8Array
    default:
      return typeof value === type
  }
}

/** `undefined` is how an optional member is left out. */
export function withoutUndefined(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutUndefined)
  if (typeof value !== 'object' || value === null || value instanceof Date || value instanceof Uint8Array)
    return value
  const members = {}
  for (const name in value) if (value[name] !== undefined) members[name] = withoutUndefined(value[name])
  return members
}
