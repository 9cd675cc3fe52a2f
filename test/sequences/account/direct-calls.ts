import { randomUUID } from 'node:crypto'
import { models } from '../../../local-cloud/src/wire/models.ts'
import { AwsFault, type ServiceName } from '../../../local-cloud/src/wire/service.ts'
import {
  type ServiceModel,
  type Shape,
  type StructureShape,
  shapeOf,
  structureOf,
} from '../../../local-cloud/src/wire/shapes.ts'
import type { SdkCall } from '../process/current.ts'
import type { Account } from './open-account.ts'

/** By the SDK's ids. */
export const SERVICES: Readonly<Record<string, ServiceName>> = {
  EC2: 'ec2',
  'Elastic Load Balancing': 'elb',
  'Elastic Load Balancing v2': 'elbv2',
  IAM: 'iam',
  Pricing: 'pricing',
  'Service Quotas': 'servicequotas',
  SSM: 'ssm',
  STS: 'sts',
}

/** A value as it arrives over the wire: a copy, without what is not set. */
export function copy(model: ServiceModel, shape: Shape, value) {
  if (shape.type === 'list') return value.map((item) => copy(model, shapeOf(model, shape.member), item))
  if (shape.type === 'map') return { ...value }
  if (shape.type !== 'structure') return shape.encoding === 'uri' ? encodeURIComponent(value) : value
  const members = {}
  for (const name in value)
    if (value[name] !== undefined && value[name] !== null)
      members[name] = copy(model, shapeOf(model, shape.members[name] ?? name), value[name])
  return members
}

export const nameOfCall = (operation: string, comment?: string): string =>
  operation === 'SendCommand' ? `${operation} ${comment?.replace('rke2-action ', '')}` : operation

/** As the SDK throws it: with the name of its shape. */
function sdkError({ shapes }: ServiceModel, { code, message, status = 400 }: AwsFault): Error {
  const name = Object.keys(shapes).find((one) => (shapes[one] as StructureShape).error?.code === code) ?? code
  return Object.assign(new Error(message), { name, Code: code, $metadata: { httpStatusCode: status } })
}

const QUESTION = /^(Describe|Get|List|Simulate|SendCommand)/
const ABSENT = /^(NoSuchEntity|(Parameter|LoadBalancer|TargetGroup)NotFound)$/

/** Passes a question or a script straight to its handler. Changes take the wire, and so does a second attempt after an unusual error. */
export async function answerDirectly(
  { world, handlers }: Account,
  { serviceId, region, operation, input }: SdkCall,
  onCall: (call: string) => void,
): Promise<object | undefined> {
  const service = SERVICES[serviceId]
  const handler = service && handlers[service]?.[operation]
  if (!service || !handler || !QUESTION.test(operation)) return undefined
  // The SDK's retries have to meet each fault.
  if (world.faults.mayTrigger('throttle') || world.faults.pending().length) return undefined
  const model = models[service]
  const shapes = model.operations[operation]
  const call = {
    service,
    operation,
    region,
    accessKeyId: world.userKey.accessKeyId,
    sourceAddress: '127.0.0.1',
  }
  try {
    const given = copy(model, structureOf(model, shapes?.input), input)
    const output = await handler(given, { ...call, requestId: randomUUID() })
    onCall(nameOfCall(operation, given.Comment))
    return { ...copy(model, structureOf(model, shapes?.output), output), $metadata: {} }
  } catch (error) {
    if (!(error instanceof AwsFault && ABSENT.test(error.code))) return undefined
    onCall(operation)
    throw sdkError(model, error)
  }
}
