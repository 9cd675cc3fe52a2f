import { afterAll, beforeAll, describe, expect, test } from '@jest/globals'
import { models } from '../../../src/simulated-aws/wire/models.ts'
import operations from '../../../src/simulated-aws/wire/operations.json' with { type: 'json' }
import type { Handler, Handlers } from '../../../src/simulated-aws/wire/service.ts'
import { populator } from './populate.ts'
import { type SdkService, sdkSender } from './sdk-clients.ts'
import { startWireServer, type WireServer } from './wire-server.ts'

const services = Object.keys(operations) as SdkService[]

let respond: Handler
let server: WireServer

beforeAll(async () => {
  const everyOperation = (service: SdkService): Record<string, Handler> =>
    Object.fromEntries(operations[service].map((name) => [name, (input, call) => respond(input, call)]))
  const handlers: Handlers = Object.fromEntries(services.map((service) => [service, everyOperation(service)]))
  server = await startWireServer(handlers)
})

afterAll(() => server.close())

describe.each(services)('%s through the SDK', (service) => {
  const model = models[service]
  const populate = populator(model)
  const fill = (shape: string | undefined) => (shape ? populate(shape) : {})

  test.each(operations[service])('%s: input and output survive the round trip', async (operation) => {
    const described = model.operations[operation]
    const [input, output] = [fill(described?.input), fill(described?.output)]
    const seen: unknown[] = []
    respond = (received, call) => {
      seen.push(received, call.service, call.operation)
      return output
    }
    const answered = await sdkSender(service, server.endpoint)(operation, input)
    expect(seen).toEqual([input, service, operation])
    expect(decoded(answered)).toEqual(output)
  })
})

/** The SDK returns IAM's policies URI-encoded, as on the wire, and the price list's JSON as String objects. */
function decoded(value: unknown): unknown {
  if (typeof value === 'string') return value.startsWith('%7B') ? decodeURIComponent(value) : value
  if (value instanceof String) return String(value)
  if (Array.isArray(value)) return value.map(decoded)
  if (!isPlain(value)) return value
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, decoded(inner)]))
}

const isPlain = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype
