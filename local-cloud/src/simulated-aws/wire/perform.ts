import type { Protocol, Reply } from './protocol.ts'
import type { Call, Handlers } from './service.ts'
import { type ServiceModel, structureOf } from './shapes.ts'
import { validate } from './validate.ts'
import type { Violation } from './violation.ts'

interface Performance {
  handlers: Handlers
  call: Call
  body: string
  model: ServiceModel
  protocol: Protocol
}

/**
 * Parses the input, calls the operation's handler, and serializes the response.
 * @throws AwsFault  for an unknown operation, invalid input, and errors of the handler; Error for a response that the
 *   model doesn't allow
 */
export async function perform({ handlers, call, body, model, protocol }: Performance): Promise<Reply> {
  const { service, operation, requestId } = call
  const described = Object.hasOwn(model.operations, operation) ? model.operations[operation] : undefined
  const handler = handlers[service]?.[operation]
  if (!described || !handler) throw protocol.unknownOperation(`${service}:${operation}`)
  const input = readInput(model, protocol, described.input, body)
  const output = (await handler(input, call)) ?? {}
  const shape = described.output === undefined ? undefined : structureOf(model, described.output)
  return protocol.succeed({ model, operation, shape, output, requestId })
}

/** Like AWS, reports unknown members and wrong types before it checks constraints. */
function readInput(model: ServiceModel, protocol: Protocol, name: string | undefined, body: string) {
  const violations: Violation[] = []
  const report = (violation: Violation) => violations.push(violation)
  const shape = structureOf(model, name)
  const input = protocol.read(model, shape, body, report)
  if (violations.length === 0) validate({ model, style: protocol.paths, path: '', report }, shape, input)
  if (violations.length > 0) throw protocol.toAwsFault(violations)
  return input
}
