import { afterEach } from '@jest/globals'
import { Client } from '@smithy/core/client'
import type { ServiceName } from '../../../../local-cloud/src/simulated-aws/wire/service.ts'

// Set-up of every test file: validates each request of an SDK client against AWS's model, before the SDK drops unknown members.
// An invalid request fails the test, even if the code under test handles the error.

const SERVICES: Readonly<Record<string, ServiceName>> = {
  EC2Client: 'ec2',
  ElasticLoadBalancingClient: 'elb',
  ElasticLoadBalancingV2Client: 'elbv2',
  IAMClient: 'iam',
  PricingClient: 'pricing',
  ServiceQuotasClient: 'servicequotas',
  SSMClient: 'ssm',
  STSClient: 'sts',
}

const faults: string[] = []
afterEach(() => {
  const found = [...new Set(faults.splice(0))]
  if (found.length) throw new Error(`requests that AWS's service model does not allow:\n${found.join('\n')}`)
})

/** Loaded on demand, as most test files send no requests. */
let read: Promise<typeof import('./input-faults.ts')> | undefined
function validation() {
  read ??= import('./input-faults.ts')
  return read
}

type Next = (call: { input: unknown }) => Promise<unknown>

const validateRequest = (next: Next, { clientName = '', commandName = '' }) => {
  return async (call: { input: unknown }) => {
    // The SDK makes these requests by itself, to get credentials.
    if (clientName === 'SSOClient') return next(call)
    // The local cloud has no model of S3, and checks its requests as they arrive.
    if (clientName === 'S3Client') return next(call)
    const { inputFaults } = await validation()
    const operation = commandName.replace(/Command$/, '')
    const service = SERVICES[clientName]
    const found = service
      ? inputFaults(service, operation, call.input)
      : [`no model is known for ${clientName}`]
    if (!found.length) return next(call)
    const named = found.map((fault) => `${service ?? clientName}:${operation} ${fault}`)
    faults.push(...named)
    throw new Error(named.join('\n'))
  }
}

/** Test files share the SDK, so its own function is kept beside the replacement. */
const REAL = Symbol.for('rke2-action.real')
const send = Client.prototype.send[REAL] ?? Client.prototype.send

const validating = new WeakSet<object>()

function sendValidated(this: Client<never, never, never, never>, ...call: Parameters<typeof send>) {
  // Tests of the wire protocol send invalid requests on purpose.
  if (!('sendsAnything' in this || validating.has(this))) {
    this.middlewareStack.add(validateRequest as never, { step: 'initialize', name: 'validateRequest' })
    validating.add(this)
  }
  return send.apply(this, call)
}

Object.defineProperty(Client.prototype, 'send', {
  configurable: true,
  get: () => Object.assign(sendValidated, { [REAL]: send }),
  set() {
    throw new Error(
      'a client whose send is replaced escapes the validation of its requests: use test/platform/aws/model/answering.ts',
    )
  },
})
