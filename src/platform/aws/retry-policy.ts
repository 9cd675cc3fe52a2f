import { retryPause, type Trouble } from '../../decisions/failures/retry-pause.ts'
import { isRead } from '../../decisions/machines/call-rates.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import { type Clock, steadyNow } from '../../runtime/clock.ts'
import { compact } from '../../runtime/compact.ts'
import type { Log } from '../../runtime/log.ts'
import { type CallOptions, callOptions } from './call-options.ts'
import { currentCloud } from './cloud.ts'
import { awsCode, credentialFault, isAnswerOfAws, isThrottled, isTransient } from './errors.ts'
import type { Outages } from './outages.ts'

interface PolicyOptions {
  readonly clock: Clock
  readonly log: Log
  readonly signal?: AbortSignal | undefined
  /** Seconds for which a call waits out throttling or an outage. */
  readonly timeout: number
  readonly outages: Outages
  /** Resolves when the call may be sent without exceeding a rate limit. */
  pace(client: string, operation: string, signal?: AbortSignal): Promise<void>
}

/** One call, through all its attempts. */
interface Call extends CallOptions {
  readonly client: string
  readonly service: string
  readonly operation: string
  readonly isOptional: boolean
  /** When it was first sent, after any wait for its turn. */
  startedAt: number
  /** They end its pauses. A call of the cleanup, which begins after the cancellation, has none. */
  readonly signals: readonly AbortSignal[]
  attempts: number
  host: string
  isSent: boolean
  /** Whether a failed attempt may have had its effect. */
  mayHaveWorked?: boolean
  error?: unknown
  /** Whether `maySkip` has agreed, so that the next failure is the last. */
  isOnLastAttempt?: boolean
}

interface HandlerContext {
  readonly clientName?: string
  readonly commandName?: string
}
type Request = { readonly hostname: string; readonly port?: number }
type Handler = (args: { input: object; request: Request }) => Promise<unknown>
type PolicyMiddleware = (next: Handler, context: HandlerContext) => Handler

interface MiddlewareStack {
  add(middleware: PolicyMiddleware, options: object): void
  addRelativeTo(middleware: PolicyMiddleware, options: object): void
}

// AWS is eventually consistent, and lists what a call has created a little later.
const VISIBLE_MS = 5_000
const WATCH_MS = 5_000
// Shorter delays are everyday throttling, and not worth a line.
const QUIET_SECONDS = 10
const SKIP_AFTER_SECONDS = 30
// For a run that can't afford the usual minute until a silent service counts as failing.
const SHORT_ANSWER_SECONDS = 15

const SERVICES: Readonly<Record<string, string>> = {
  ElasticLoadBalancingClient: 'Elastic Load Balancing',
  ElasticLoadBalancingV2Client: 'Elastic Load Balancing',
  SSMClient: 'Systems Manager',
}

const serviceOf = (client: string): string => SERVICES[client] ?? client.replace(/Client$/, '')

/** Makes a client wait out throttling and outages: `config` goes into its constructor, and `plugin` onto its middleware stack. */
export function retryPolicy({ clock, log, signal, timeout, outages, pace }: PolicyOptions) {
  /** By the SDK's context, and by the error of each attempt, which is all that the SDK tells a strategy. */
  const calls = new WeakMap<object, Call>()
  const disconnected = new Set<Call>()
  const secondsOf = (call: Call) => (steadyNow(clock) - call.startedAt) / 1000

  function troubleOf({ error, host }: Call): Trouble {
    if (isThrottled(error)) return 'throttling'
    if (!currentCloud().recoversFromOutages || isRejected(error) || hasStopped(error, host)) return 'lasting'
    // A host may get its first call while the whole network is down.
    const isKnown = [host, ...[...disconnected].map((other) => other.host)].some((name) =>
      outages.reached.has(name),
    )
    return isKnown ? 'outage' : 'lasting'
  }

  function pauseBeforeRetry(call: Call): number | undefined {
    const [trouble, seconds] = [troubleOf(call), secondsOf(call)]
    const isCancelled = Boolean(signal?.aborted || call.signal?.aborted)
    const ownLimit = Math.min(timeout, call.optionalSeconds ?? timeout)
    const limitSeconds = outages.limitSeconds(call, ownLimit, seconds)
    const failed = { trouble, seconds, limitSeconds, isCancelled, attempts: call.attempts }
    const pause = retryPause(failed, Math.random())
    if (call.isOptional || isCancelled || trouble === 'lasting') return pause
    if (pause === undefined) outages.giveUp(call)
    else outages.startWaiting(call)
    return pause
  }

  /** As `pauseBeforeRetry`, for a call that the run can skip. An attempt after the answer of `maySkip` shows that the service is down alone. */
  async function pauseOrSkip(call: Call, maySkip: () => Promise<boolean>): Promise<number | undefined> {
    if (call.isOnLastAttempt) {
      if (!outages.errorOf(call.service)) log.warning(describeSkip(call))
      outages.skip(call)
      return undefined
    }
    const pause = pauseBeforeRetry(call)
    const patienceMs = (SKIP_AFTER_SECONDS - secondsOf(call)) * 1000
    if (pause !== undefined && patienceMs > 0) return Math.min(pause, patienceMs)
    call.isOnLastAttempt = await maySkip()
    return call.isOnLastAttempt ? 0 : pause
  }

  function nextPause(call: Call): Promise<number | undefined> | number | undefined {
    const { maySkip, isOptional, error } = call
    const isDown = !(isThrottled(error) || isRejected(error))
    return maySkip && isDown && !isOptional ? pauseOrSkip(call, maySkip) : pauseBeforeRetry(call)
  }

  /** A call that can't wait doesn't try a service that is known to be down, because each attempt may take seconds. */
  function assertWorthTrying(call: Call): void {
    const error = outages.errorOf(call.service)
    if (!error || !(call.maySkip || outages.secondsLeft() === 0)) return
    if (call.maySkip) outages.skip({ ...call, error })
    throw error
  }

  const retryToken = (count: number) => ({ getRetryCount: () => count, getRetryDelay: () => 0 })
  const retryStrategy = {
    acquireInitialRetryToken: async () => retryToken(0),
    async refreshRetryTokenForRetry(_: unknown, { error = {} }: { error?: object }) {
      const call = calls.get(error)
      calls.delete(error)
      const pause = call && (await nextPause(call))
      // The SDK then throws the error of the last attempt.
      if (!call || pause === undefined) throw error
      await clock.sleep(mustLook(call) ? Math.max(pause, VISIBLE_MS) : pause, anySignal(...call.signals))
      return retryToken(call.attempts)
    },
    recordSuccess() {},
  }

  function report(call: Call): void {
    const seconds = Math.round(secondsOf(call))
    if (seconds < QUIET_SECONDS || !(call.error || call.isSent)) return
    if (!call.isOptional) outages.startWaiting(call)
    if (outages.takeReport()) log.waiting('AWS', `${describeTrouble(call)}, for ${seconds} s so far`)
  }

  const aroundCall: PolicyMiddleware = (next, context) => async (args) => {
    const options = callOptions(context)
    const call: Call = {
      ...options,
      client: context.clientName ?? '',
      service: serviceOf(context.clientName ?? ''),
      operation: (context.commandName ?? '').replace(/Command$/, ''),
      isOptional: options.optionalSeconds !== undefined,
      startedAt: steadyNow(clock),
      signals: compact([signal, options.signal]).filter(({ aborted }) => !aborted),
      attempts: 0,
      host: '',
      isSent: false,
    }
    assertWorthTrying(call)
    calls.set(context, call)
    // An upload is slow without any trouble.
    const watch = setInterval(() => {
      if (call.error || !('Body' in args.input)) report(call)
    }, WATCH_MS).unref()
    try {
      return await next(args).catch((error: unknown) => {
        // The SDK signs all attempts with the same credentials, although their provider may have newer ones by now.
        if (call.attempts > 1 && credentialFault(error) === 'expired') return next(args)
        throw error
      })
    } catch (error) {
      if (isTransient(error)) anySignal(...call.signals).throwIfAborted()
      throw error
    } finally {
      clearInterval(watch)
      disconnected.delete(call)
      outages.stopWaiting(call)
    }
  }

  async function awaitTurn(call: Call): Promise<void> {
    if (call.attempts) await call.beforeRetry?.()
    await pace(call.client, call.operation, call.signal)
    if (!isRead(call.operation) && !call.writesLease && !call.isOptional)
      for (const guard of outages.guards) await guard()
  }

  function beginAttempt(call: Call, { hostname, port }: Request): void {
    call.host = port ? `${hostname}:${port}` : hostname
    if (!call.attempts) call.startedAt = steadyNow(clock)
    call.attempts++
    call.isSent = true
  }

  function noteFailure(call: Call, error: unknown): void {
    call.error = error
    call.mayHaveWorked = !isThrottled(error)
    if (isAnswerOfAws(error)) outages.reached.add(call.host)
    else disconnected.add(call)
    if (isTransient(error)) calls.set(error as object, call)
  }

  const aroundAttempt: PolicyMiddleware = (next, context) => async (args) => {
    const call = calls.get(context) as Call
    if (mustLook(call) && (await call.afterLostAnswer?.())) return { output: { $metadata: {} } }
    call.mayHaveWorked = false
    await awaitTurn(call)
    beginAttempt(call, args.request)
    try {
      const isHurried = call.maySkip || Number.isFinite(outages.secondsLeft())
      const result = await (isHurried ? withinShortTime(next(args)) : next(args))
      outages.reached.add(call.host)
      outages.noteSuccess(call)
      return result
    } catch (error) {
      noteFailure(call, error)
      throw error
    } finally {
      call.isSent = false
    }
  }

  const plugin = {
    applyToStack(stack: MiddlewareStack) {
      stack.add(aroundCall, { step: 'initialize', priority: 'low', name: 'aroundCall' })
      // Before the request is signed, because a signature expires.
      stack.addRelativeTo(aroundAttempt, {
        relation: 'after',
        toMiddleware: 'retryMiddleware',
        name: 'aroundAttempt',
      })
    },
  }
  return { config: { retryStrategy }, plugin, outages }
}

export type RetryPolicy = ReturnType<typeof retryPolicy>

const mustLook = ({ mayHaveWorked, afterLostAnswer }: Call) => Boolean(mayHaveWorked && afterLostAnswer)

/** The SDK repeats some requests that AWS has rejected, such as one with a wrong time. If that doesn't help at once, it never will. */
function isRejected(error: unknown): boolean {
  const status = (error as { $metadata?: { httpStatusCode?: number } }).$metadata?.httpStatusCode ?? 0
  return status >= 400 && status < 500
}

/** Whether nothing listens on this machine any more, as after the end of a local cloud. */
const hasStopped = (error: unknown, host: string): boolean =>
  (error as { code?: unknown }).code === 'ECONNREFUSED' &&
  /^(localhost|127\.[\d.]+|\[?::1\]?)(:\d+)?$/.test(host)

/** Fails an attempt as the SDK does after its own timeout, which can't be changed for one call. */
function withinShortTime<Result>(attempt: Promise<Result>): Promise<Result> {
  const { promise: silence, reject } = Promise.withResolvers<never>()
  const timer = setTimeout(() => {
    reject(Object.assign(new Error(`no answer within ${SHORT_ANSWER_SECONDS} s`), { name: 'TimeoutError' }))
  }, SHORT_ANSWER_SECONDS * 1000)
  return Promise.race([attempt, silence]).finally(() => clearTimeout(timer))
}

const causeOf = (error: unknown): string =>
  isAnswerOfAws(error) ? awsCode(error) : ((error as { code?: string }).code ?? awsCode(error))

function describeTrouble({ operation, error }: Call): string {
  if (isThrottled(error)) return `${operation} is throttled, and is being retried`
  if (!error) return `${operation} has no answer`
  return `${operation} fails with ${causeOf(error)}, and is being retried`
}

const describeSkip = ({ service, operation, error }: Call): string =>
  `${service} is unavailable: ${operation} keeps failing with ${causeOf(error)}. The run goes on without it, as far as it can`
