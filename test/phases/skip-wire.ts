import { randomUUID } from 'node:crypto'
import { afterEach } from '@jest/globals'
import { Client } from '@smithy/core/client'
import type { WireOptions } from '../../local-cloud/src/wire/create-wire.ts'
import { models } from '../../local-cloud/src/wire/models.ts'
import type { Handlers } from '../../local-cloud/src/wire/service.ts'
import { structureOf } from '../../local-cloud/src/wire/shapes.ts'
import { directHandler } from '../../local-cloud/test/wire/direct-handler.ts'
import { inputFaults } from '../platform/aws/model/input-faults.ts'
import { copy, SERVICES } from '../sequences/account/direct-calls.ts'

// Signing, serializing and parsing take nine tenths of a call's time, and test/sequences and local-cloud/test/wire cover them.

interface Cloud extends WireOptions {
  readonly handlers: Handlers
}

const clouds = new Map<string | undefined, Cloud>()
const cloudOfClient = new WeakMap<object, Cloud | undefined>()
const original = Object.getOwnPropertyDescriptor(Client.prototype, 'send') as PropertyDescriptor

afterEach(() => {
  clouds.clear()
  Object.defineProperty(Client.prototype, 'send', original)
})

/**
 * Until the end of the test, the SDK's clients call the handlers of the cloud at `endpoint` directly.
 * @returns a function that ties a client to this cloud, whatever AWS_ENDPOINT_URL is later
 */
export function skipWire(endpoint: string, cloud: Cloud): (client: object) => void {
  clouds.set(endpoint, cloud)
  Object.defineProperty(Client.prototype, 'send', { ...original, get: () => send })
  return (client) => cloudOfClient.set(client, cloud)
}

async function send(this, command, options) {
  const overWire = () => original.get?.call(this).call(this, command, options)
  const ownEndpoint = `AWS_ENDPOINT_URL_${this.config.serviceId.toUpperCase().replaceAll(' ', '_')}`
  if (ownEndpoint in process.env) return overWire()
  if (!cloudOfClient.has(this) && !this.config.isCustomEndpoint)
    cloudOfClient.set(this, clouds.get(process.env['AWS_ENDPOINT_URL']))
  const cloud = cloudOfClient.get(this)
  const call = cloud && (await toCall(this.config, command, cloud))
  if (!call || options?.abortSignal?.aborted) return overWire()
  const { service, operation } = call
  const model = models[service]
  try {
    const output = await cloud.handlers[service][operation](JSON.parse(JSON.stringify(command.input)), call)
    return { ...copy(model, structureOf(model, model.operations[operation]?.output), output), $metadata: {} }
  } catch (error) {
    failFirstAttempt(command, { [service]: { [operation]: () => Promise.reject(error) } }, cloud)
    return overWire()
  }
}

/** The SDK fills in tokens, drops empty lists and encodes dates. */
const CHANGES_ON_THE_WIRE = /\[\]|Z"/

/** @returns undefined if the wire would change or refuse the call */
async function toCall(config, { constructor: type, input }, { handlers, authority }: Cloud) {
  const service = SERVICES[config.serviceId]
  const operation = type.name.replace(/Command$/, '')
  if (!handlers[service]?.[operation] || inputFaults(service, operation, input).length) return undefined
  const { members } = structureOf(models[service], models[service].operations[operation]?.input)
  if ('ClientToken' in members || CHANGES_ON_THE_WIRE.test(JSON.stringify(input))) return undefined
  const { accessKeyId, secretAccessKey } = await config.credentials().catch(() => ({}))
  const key = authority.keyOf(accessKeyId)
  if (!key || key.secretAccessKey !== secretAccessKey || (key.expiresAt ?? Infinity) <= authority.now())
    return undefined
  const region = await config.region()
  return { service, operation, region, accessKeyId, sourceAddress: '127.0.0.1', requestId: randomUUID() }
}

/** An error takes the wire, so that the SDK and the program's middleware parse, retry and explain it. */
function failFirstAttempt(command, failing: Handlers, options: WireOptions): void {
  let isFirst = true
  const middleware = (next) => (call) => {
    if (!isFirst) return next(call)
    isFirst = false
    return directHandler(failing, options).handle(call.request)
  }
  command.middlewareStack.add(middleware, { step: 'deserialize', priority: 'low' })
}
