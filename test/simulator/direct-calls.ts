import { randomUUID } from 'node:crypto'
import type { WireOptions } from '../../local-cloud/src/simulated-aws/wire/create-wire.ts'
import { models } from '../../local-cloud/src/simulated-aws/wire/models.ts'
import {
  AwsFault,
  type Handlers,
  type ServiceName,
} from '../../local-cloud/src/simulated-aws/wire/service.ts'
import {
  type Reference,
  type ServiceModel,
  type StructureShape,
  shapeOf,
  structureOf,
} from '../../local-cloud/src/simulated-aws/wire/shapes.ts'
import type { World } from '../../local-cloud/src/simulated-aws/world/world.ts'
import { directHandler } from '../../local-cloud/test/simulated-aws/wire/direct-handler.ts'
import { inputFaults, withoutUndefined } from '../platform/aws/model/input-faults.ts'

// Signing, serializing and parsing take nine tenths of a call's time. The sample of test/sequences and local-cloud/test/simulated-aws/wire cover them.

/** By the SDK's ids. */
const SERVICES: Readonly<Record<string, ServiceName>> = {
  EC2: 'ec2',
  'Elastic Load Balancing': 'elb',
  'Elastic Load Balancing v2': 'elbv2',
  IAM: 'iam',
  Pricing: 'pricing',
  'Service Quotas': 'servicequotas',
  SSM: 'ssm',
  STS: 'sts',
}

/** A value as it arrives over the wire: a copy, without what is not set. @throws Error for a member that the model lacks */
function copy(model: ServiceModel, reference: Reference, value) {
  // Most values are text, and only a policy's text is changed.
  if (typeof value !== 'object' && value[0] !== '{') return value
  const shape = shapeOf(model, reference)
  if (shape.type === 'list') return value.map((item) => copy(model, shape.member, item))
  if (shape.type === 'map') return { ...value }
  if (shape.type !== 'structure') return shape.encoding === 'uri' ? encodeURIComponent(value) : value
  const members = {}
  for (const name in value) {
    const member = value[name]
    if (member === undefined || member === null) continue
    if (!shape.members[name]) throw new Error(`${reference} has no member ${name}`)
    members[name] = copy(model, shape.members[name], member)
  }
  return members
}

const errorNames: Record<string, string> = {}

/** As the SDK throws it: with the name of its shape. */
function sdkError(service: ServiceName, { code, message, status = 400 }: AwsFault): Error {
  const { shapes } = models[service]
  errorNames[service + code] ??=
    Object.keys(shapes).find((one) => (shapes[one] as StructureShape).error?.code === code) ?? code
  const name = errorNames[service + code]
  return Object.assign(new Error(message), { name, Code: code, $metadata: { httpStatusCode: status } })
}

const ABSENT = /^(NoSuchEntity|(Parameter|LoadBalancer|TargetGroup)NotFound)$/
/** The SDK drops empty lists and encodes dates. */
const changesOnTheWire = (value): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (value.length === 0 || 'getTime' in value || Object.values(value).some(changesOnTheWire))

export interface DirectCloud {
  readonly world: World
  readonly handlers: Handlers
  readonly authority: WireOptions['authority']
  /** Gets each direct call once it has had its effect. */
  onCall?(operation: string, input: Record<string, unknown>, error?: unknown): void
}

export const operationOf = (command: object): string => command.constructor.name.replace(/Command\d*$/, '')

/** @returns undefined if the wire would change or refuse the call */
async function toCall({ config }, command, { handlers, authority, world }: DirectCloud) {
  const [service, operation] = [SERVICES[config.serviceId], operationOf(command)]
  if (!service || !handlers[service]?.[operation]) return undefined
  const { members } = structureOf(models[service], models[service].operations[operation]?.input)
  // The SDK fills in tokens.
  if ('ClientToken' in members || changesOnTheWire(command.input)) return undefined
  if (inputFaults(service, operation, command.input).length) return undefined
  const { accessKeyId, secretAccessKey } = await config.credentials().catch(() => ({}))
  const key = authority.keyOf(accessKeyId)
  if (!key || key.secretAccessKey !== secretAccessKey || (key.expiresAt ?? Infinity) <= authority.now())
    return undefined
  // The program's middleware must see what is created: it retries while policies don't know the new tags.
  const hasPolicy = world.userPolicy || world.orgPolicy || world.sessions.has(accessKeyId)
  if (hasPolicy && /^Create(?!Tags)/.test(operation)) return undefined
  const region = await config.region()
  return { service, operation, region, accessKeyId, sourceAddress: '127.0.0.1', requestId: randomUUID() }
}

/** An unusual error takes the wire, so that the SDK and the program's middleware parse, retry and explain it. */
function failFirstAttempt(command, failing: Handlers, { authority }: DirectCloud): void {
  let isFirst = true
  const middleware = (next) => (call) => {
    if (!isFirst) return next(call)
    isFirst = false
    return directHandler(failing, { authority }).handle(call.request)
  }
  command.middlewareStack.add(middleware, { step: 'deserialize', priority: 'low' })
}

/** Passes a command of the SDK straight to its handler. @returns undefined if the client has to send it after all */
export async function sendDirectly(
  cloud: DirectCloud,
  client,
  command,
  options,
): Promise<object | undefined> {
  const call = await toCall(client, command, cloud)
  if (!call || options?.abortSignal?.aborted) return undefined
  const { service, operation } = call
  const model = models[service]
  try {
    const output = await cloud.handlers[service][operation](withoutUndefined(command.input), call)
    cloud.onCall?.(operation, command.input)
    const shape = model.operations[operation]?.output
    return { ...(shape && output && copy(model, shape, output)), $metadata: {} }
  } catch (error) {
    cloud.onCall?.(operation, command.input, error instanceof AwsFault ? undefined : error)
    if (error instanceof AwsFault && ABSENT.test(error.code)) throw sdkError(service, error)
    failFirstAttempt(command, { [service]: { [operation]: () => Promise.reject(error) } }, cloud)
    return undefined
  }
}
