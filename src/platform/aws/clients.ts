import { EC2Client } from '@aws-sdk/client-ec2'
import { ElasticLoadBalancingClient } from '@aws-sdk/client-elastic-load-balancing'
import { ElasticLoadBalancingV2Client } from '@aws-sdk/client-elastic-load-balancing-v2'
import { IAMClient } from '@aws-sdk/client-iam'
import { PricingClient } from '@aws-sdk/client-pricing'
import { ServiceQuotasClient } from '@aws-sdk/client-service-quotas'
import { SSMClient } from '@aws-sdk/client-ssm'
import { STSClient } from '@aws-sdk/client-sts'
import { defaultProvider } from '@aws-sdk/credential-provider-node'
import { type Clock, systemClock } from '../../runtime/clock.ts'
import { messageOf, UserError } from '../../runtime/errors.ts'
import { explainTlsError } from '../../runtime/explain-tls-error.ts'
import { type Log, silentLog } from '../../runtime/log.ts'
import { type Credentials, currentAccount, withRenewal } from './account.ts'
import { refreshByAwsTime, useAwsTime } from './aws-time.ts'
import type { CallOptions } from './call-options.ts'
import { explainError } from './explain-error.ts'
import { Outages } from './outages.ts'
import { paceCalls } from './pace-calls.ts'
import { refuseForeignAnswer } from './refuse-foreign-answers.ts'
import { type Destination, proxyOf, type RequestHandler, requestHandler } from './request-handler.ts'
import { type RetryPolicy, retryPolicy } from './retry-policy.ts'
import { type Middleware, retryRefusals } from './retry-refusals.ts'
import { parseStandIns, type StandIn } from './stand-ins.ts'

type SendRequest = (call: {
  request: Destination
}) => Promise<{ response: Parameters<typeof refuseForeignAnswer>[0] }>
/** A middleware of the SDK that wraps each request. */
type RequestMiddleware = (next: SendRequest) => SendRequest

/** One client per service, all for the same region. The SDK reads endpoints from its environment variables, unless `currentAccount` has one. */
export interface AwsClients {
  readonly region: string
  readonly ec2: EC2Client
  readonly elb: ElasticLoadBalancingV2Client
  readonly classicElb: ElasticLoadBalancingClient
  readonly iam: IAMClient
  readonly ssm: SSMClient
  readonly sts: STSClient
  /** For further clients of the run. */
  readonly policy: RetryPolicy
  /** S3's clients are created on first use, and get this option for their calls. */
  readonly maySkipS3?: CallOptions['maySkip']
  /** What is simulated, according to the latest response. Empty on AWS, and before the first call. */
  standIns(): readonly StandIn[]
}

interface ClientOptions {
  readonly clock?: Clock
  readonly log?: Log
  readonly signal?: AbortSignal
  /** Seconds for which a call waits out throttling or an outage. By default it makes only a few quick attempts. */
  readonly timeout?: number
  /** Shared by all clients of a run. */
  readonly outages?: Outages
  /** Whether the run works on many clusters at once. */
  readonly pacesAll?: boolean
  readonly answerSeconds?: number
}

const ANSWER_SECONDS = 60

/** What all clients have in common. Clients with the same result share their connections and credentials. */
export function clientConfig(region: string, seconds = ANSWER_SECONDS, connectSeconds = 5) {
  const { endpoint } = currentAccount()
  const handler = requestHandler(seconds, connectSeconds)
  return {
    region,
    ...(endpoint && { endpoint, useFipsEndpoint: false, useDualstackEndpoint: false }),
    credentials: credentialProvider(handler),
    requestHandler: handler,
    customUserAgent: 'rke2-action',
  }
}

/** Clients for `send(Command)`. The aggregated ones, such as `EC2`, would add every operation to the bundle. */
export function awsClients(region: string, options: ClientOptions = {}): AwsClients {
  const { clock = systemClock, log = silentLog, signal, timeout = 0, outages = new Outages(clock) } = options
  const pace = paceCalls(clock, options.pacesAll ?? false)
  const policy = retryPolicy({ clock, log, signal, timeout, outages, pace })
  const common = { ...clientConfig(region, options.answerSeconds), ...policy.config }
  const clients = {
    ec2: new EC2Client(common),
    elb: new ElasticLoadBalancingV2Client(common),
    classicElb: new ElasticLoadBalancingClient(common),
    iam: new IAMClient(common),
    ssm: new SSMClient(common),
    sts: new STSClient(common),
  }
  for (const client of Object.values(clients)) useAwsTime(client)
  const retrying = retryRefusals(clock, signal)
  let standIns: readonly StandIn[] = []
  const noteStandIns: RequestMiddleware = (next) => async (call) => {
    const result = await next(call)
    standIns = parseStandIns(result.response.headers)
    return result
  }
  const plugin = {
    // The first four wrap the SDK's own retries.
    applyToStack(stack: { add(middleware: Middleware | RequestMiddleware, options: object): void }) {
      stack.add(explainFailures, { step: 'initialize', priority: 'high', name: 'explainFailures' })
      stack.add(nameOperation, { step: 'initialize', name: 'nameOperation' })
      stack.add(renewExpired, { step: 'initialize', name: 'renewExpired' })
      stack.add(retrying, { step: 'initialize', name: 'retryRefusals' })
      stack.add(nameServer, { step: 'deserialize', name: 'nameServer' })
      stack.add(refuseForeignAnswers, { step: 'deserialize', name: 'refuseForeignAnswers' })
      stack.add(noteStandIns, { step: 'deserialize', name: 'noteStandIns' })
      policy.plugin.applyToStack(stack as never)
    },
  }
  for (const { middlewareStack } of Object.values(clients)) middlewareStack.use(plugin as never)
  return { region, ...clients, policy, standIns: () => standIns }
}

/** Adds an explanation to every failed call, wherever it is made. */
const explainFailures: Middleware =
  (next, { commandName = '' }) =>
  (input) =>
    next(input).catch((error: unknown) => {
      throw explainError(error, commandName.replace(/Command$/, ''))
    })

/** Adds the operation's name to an error, for messages. Callers recognize errors by their class and fields, so the error stays the same object. */
const nameOperation: Middleware =
  (next, { commandName = '' }) =>
  (input) =>
    next(input).catch((error: unknown) => {
      if (error instanceof Error) Object.assign(error, { operation: commandName.replace(/Command$/, '') })
      throw error
    })

// The renewal itself must not wait for a renewal.
const renewExpired: Middleware = (next, { commandName }) =>
  commandName === 'AssumeRoleWithWebIdentityCommand' ? next : (call) => withRenewal(() => next(call))

/** Explains a rejected certificate where the request, and so the server's name, is known. */
const nameServer: RequestMiddleware = (next) => (call) =>
  next(call).catch((error: unknown) => {
    const { hostname, port } = call.request
    throw explainTlsError(error, port ? `${hostname}:${port}` : hostname)
  })

const refuseForeignAnswers: RequestMiddleware = (next) => async (call) => {
  const result = await next(call)
  await refuseForeignAnswer(result.response, proxyOf(call.request))
  return result
}

// A run can do without these services. So they get short timeouts and no retry policy: if the network blocks them, they must not delay it.
const optionalClientConfig = (region: string) => ({ ...clientConfig(region, 10, 3), maxAttempts: 2 })

export function withOperationNames<Client extends { middlewareStack: unknown }>(client: Client): Client {
  const stack = client.middlewareStack as { add(middleware: Middleware, options: object): void }
  stack.add(nameOperation, { step: 'initialize', name: 'nameOperation' })
  return client
}

/** Only a few regions have an endpoint for the price list. */
export const priceListClient = (region: string) =>
  withOperationNames(useAwsTime(new PricingClient(optionalClientConfig(region))))

export const quotasClient = (region: string) =>
  withOperationNames(useAwsTime(new ServiceQuotasClient(optionalClientConfig(region))))

type Properties = Parameters<ReturnType<typeof defaultProvider>>[0]
type FoundCredentials = Credentials & { expiration?: Date }

/** The credentials of `currentAccount`, or those that the SDK finds. The SDK's own clients for SSO would ignore the proxy and AWS_CA_BUNDLE. */
function credentialProvider(handler: RequestHandler) {
  // The SDK reports a rejected certificate as missing credentials.
  let tlsError: UserError | undefined
  const handle: RequestHandler['handle'] = (request, options) =>
    handler.handle(request, options).catch((error: unknown) => {
      const explained = explainTlsError(
        error,
        request.port ? `${request.hostname}:${request.port}` : request.hostname,
      )
      if (explained instanceof UserError) tlsError = explained
      throw error
    })
  const find = refreshByAwsTime(defaultProvider({ clientConfig: { requestHandler: { handle } } }))

  const explain = (error: unknown) => Promise.reject(tlsError ?? explainMfa(error))

  return async (properties?: Properties) => {
    const found = (currentAccount().credentials ??
      (await find(properties).catch(explain))) as FoundCredentials
    // A client asks again for each call if its credentials are about to expire. So it gets renewed ones.
    const expiration = (found.expiration || found.sessionToken) && new Date(Date.now() + 60_000)
    return { ...found, ...(expiration && { expiration }) }
  }
}

/** Explains a profile that needs MFA. Prompting for the code would not work, because background processes need credentials too. */
function explainMfa(error: unknown): unknown {
  const [, profile] = /^Profile (.+) requires multi-factor authentication/.exec(messageOf(error)) ?? []
  if (!profile) return error
  return new UserError(`the AWS profile ${profile} needs an MFA code (mfa_serial)`, {
    code: 'mfa-required',
    hint: 'Let the AWS CLI ask for the code: eval "$(aws configure export-credentials --format env)"; unset AWS_PROFILE',
    cause: error,
  })
}
