import { models } from '../wire/models.ts'
import { AwsFault, type Call, type Handler, LostAnswer, type ServiceName } from '../wire/service.ts'
import type { World } from '../world/world.ts'
import { authorize } from './authorize.ts'
import { findCallFault } from './call-fault.ts'
import type { Cloud, Operation } from './cloud.ts'
import type { Consistency } from './consistency/consistency.ts'
import type { AccountBuckets } from './throttling/account-buckets.ts'
import { tokenDemands } from './throttling/token-demands.ts'

/** Wraps an operation with the common checks: region, supported parameters, authorization, throttling and injected faults. */
export function wrapOperation(
  cloud: Cloud,
  operation: Operation,
  { consistency, buckets }: SharedState,
): Handler {
  const handle = operation.handle(cloud)
  const { world } = cloud
  return async (input: Record<string, unknown>, call) => {
    count(world, call)
    checkRegion(world, call)
    const injected = findCallFault(world, consistency, call, input)
    const demands = tokenDemands(call, input)
    if (injected.kind === 'throttle' || buckets?.take(demands, modelledSeconds(world)))
      throw throttlingError(call.service)
    if (injected.kind === 'error-before') throw internalError(call.service)
    const work = async () => {
      authorize(consistency.policyView(), call, input)
      checkParameters(operation, input, call)
      const refusal = world.faults.nextRefusal(call.operation, { isDryRun: input['DryRun'] === true })
      if (refusal) throw new AwsFault(refusal.code, refusal.message)
      if (injected.kind === 'not-found') throw injected.unknown
      if (injected.kind === 'stale')
        return operation.handle({ ...cloud, world: injected.earlier })(input, call)
      return consistency.record(call, async () => handle(input, call))
    }
    const answer = await work().catch((error: unknown) => {
      buckets?.refund(demands)
      throw error
    })
    if (injected.kind === 'error-after') throw internalError(call.service)
    if (injected.kind === 'lose-answer') throw new LostAnswer()
    return answer
  }
}

/** Shared state of all operations. */
export interface SharedState {
  consistency: Consistency
  /** Undefined when throttling is off. */
  buckets: AccountBuckets | undefined
}

/** The time for refilling buckets, which runs `speed` times as fast. */
const modelledSeconds = ({ clock, speed }: World) => (clock.now() / 1000) * speed

function count({ calls }: World, { service, operation }: Call): void {
  const name = `${service}:${operation}`
  calls.set(name, (calls.get(name) ?? 0) + 1)
}

/** Services with regional endpoints. IAM is global, STS works in any region, and the price list has its own regions. */
const REGIONAL: readonly ServiceName[] = [
  'ec2',
  'elb',
  'elbv2',
  'ssm',
  'ec2messages',
  'ssmmessages',
  'servicequotas',
]

function checkRegion({ region }: World, call: Call): void {
  if (!REGIONAL.includes(call.service) || call.region === region) return
  throw new AwsFault(
    'OptInRequired',
    `the local cloud has only the region ${region}; ${call.service}:${call.operation} was signed for ${call.region}`,
    { status: 403 },
  )
}

function throttlingError(service: ServiceName): AwsFault {
  if (service === 'ec2')
    return new AwsFault('RequestLimitExceeded', 'Request limit exceeded.', { status: 503 })
  const json = models[service].protocol === 'json'
  return new AwsFault(json ? 'ThrottlingException' : 'Throttling', 'Rate exceeded', { status: 400 })
}

/** "Common Errors" of each API reference, and SSM's modelled error. */
function internalError(service: ServiceName): AwsFault {
  const json = models[service].protocol === 'json'
  const ofOthers = service === 'ec2' ? 'InternalError' : 'InternalFailure'
  return new AwsFault(json ? 'InternalServerError' : ofOthers, 'An internal error has occurred', {
    status: 500,
  })
}

function checkParameters(
  { parameters }: Operation,
  input: Record<string, unknown>,
  { service, operation }: Call,
): void {
  const unknown = Object.keys(input).filter((name) => input[name] !== undefined && !parameters.includes(name))
  if (unknown.length === 0) return
  throw new AwsFault(
    service === 'ssm' ? 'ValidationException' : 'UnsupportedOperation',
    `the local cloud does not support ${unknown.join(', ')} of ${service}:${operation}`,
  )
}
