import { listExistingResources } from '../../local-cloud/src/simulated-aws/world/existing-resources.ts'
import { copyOf, loadCopy } from '../simulator/account/copy-account.ts'
import { type Play, play } from '../simulator/play.ts'
import { current, type Request } from '../simulator/process/current.ts'
import { loadProgram } from '../simulator/process/load-program.ts'
import { slowDown } from './many-expired.ts'

const UP = 'up shop --servers 3 --agents 1 --checks api --ttl 1d'

/** Each command, and what runs before it. */
export const COMMANDS = {
  up: [UP],
  upgrade: [`${UP} --rke2-version v1.35`, 'upgrade shop --rke2-version v1.36 --checks api'],
  scale: [UP, 'scale shop --servers 5 --agents 2'],
  down: [UP, 'down shop'],
} as const

const JOB =
  'shop --servers 1 --agents 1 --min-zones 1 --ttl 1d --load-balancer internet-facing --allowed-cidrs runner --address-url http://mock.test/address/198.51.100.7'

/** Jobs of several steps, and what runs before them. */
export const JOBS = {
  'root action': [`uses cluster ${JOB} --checks api --api-access none --teardown always`],
  'six actions': [`uses chain ${JOB} --verify-ha:checks api --teardown always`],
  'kept cluster': [`uses cluster ${JOB} --checks api --api-access none`],
} as const

const WITH_BACKUPS = `${UP} --backup-to s3://acme/shop`

/** Commands after what runs before them, and the services that they can do without. */
export const INDEPENDENT = [
  { lines: [UP, 'list'], services: ['elasticloadbalancing', 'iam', 's3', 'ssm', 'sts'] },
  { lines: [UP, 'sweep'], services: ['s3', 'sts'] },
  { lines: [WITH_BACKUPS, 'backup shop'], services: ['elasticloadbalancing', 'iam', 'sts'] },
  { lines: [UP, 'load shop ./first.tar'], services: ['elasticloadbalancing', 'iam'] },
  { lines: [UP, 'save shop --as golden'], services: ['elasticloadbalancing', 'iam', 's3', 'sts'] },
  { lines: [UP, 'upgrade shop --restart --checks api'], services: ['iam', 's3', 'sts'] },
  { lines: [UP, 'verify shop --checks api'], services: ['elasticloadbalancing', 'iam', 's3', 'sts'] },
  { lines: [UP, 'exec shop --on all -- true'], services: ['elasticloadbalancing', 'iam', 's3', 'sts'] },
  { lines: [UP, 'logs shop'], services: ['elasticloadbalancing', 'iam', 's3', 'sts'] },
] as const

/** The names with which requests are signed. */
export const SERVICES = ['ec2', 'elasticloadbalancing', 'iam', 's3', 'ssm', 'sts'] as const

export interface Outage {
  /**
   * The first call of this kind has its effect, but loses its answer: `RunInstances`, `SendCommand join-agent`. With a number, the
   * outage begins before the first call of that step of a job, counted from 0 through the post steps.
   */
  readonly at: string | number
  /** For so long all further calls fail, in turn with status 500 and with a reset connection. */
  readonly seconds: number
  /** Only this service is down. */
  readonly service?: (typeof SERVICES)[number] | undefined
  /** Makes all calls fail in one way. `silence` never answers. */
  readonly failure?: 'status' | 'reset' | 'silence' | undefined
}

const reset = () => Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' })

const operationIn = ({ headers, body }: Request): string =>
  headers['x-amz-target']?.split('.')[1] ?? new URLSearchParams(String(body)).get('Action') ?? ''

const serviceIn = ({ headers }: Request) => /\/(\w+)\/aws4_request/.exec(headers['authorization'] ?? '')?.[1]

// The timeout of the SDK, which a simulated request doesn't have.
const SILENCE_MS = 60_000

/** Only calls that are sent as requests meet the outage. */
export function injectOutage({ account, time }: Play, { at, seconds, service, failure }: Outage) {
  const { serve } = account
  let start: number | undefined
  const end = () => (start === undefined ? undefined : start + seconds * 1000)
  /** The operations that have failed from its first second on. */
  const stalled = new Set<string>()
  /** The processes that have called AWS. */
  const steps = new Set<unknown>()
  /** When AWS has first agreed to delete each kind of resource that costs money. */
  const deletedAt: { machines?: number; balancer?: number } = {}
  for (const [kind, handlers, operation] of [
    ['machines', account.handlers.ec2, 'TerminateInstances'],
    ['balancer', account.handlers.elbv2, 'DeleteLoadBalancer'],
  ] as const) {
    const handle = handlers[operation]
    handlers[operation] = async (input, call) => {
      const answer = await handle(input, call)
      deletedAt[kind] ??= time.now()
      return answer
    }
  }
  let failures = 0
  const isHit = (request: Request) =>
    Boolean(serviceIn(request)) && (service ?? serviceIn(request)) === serviceIn(request)
  async function fail(request: Request) {
    if (time.now() < start + 1000) stalled.add(operationIn(request))
    if (failure === 'silence') await time.sleep(SILENCE_MS)
    if (failure ? failure !== 'status' : failures % 2) throw reset()
    return { status: 500, headers: { 'x-amzn-requestid': String(failures) } }
  }
  account.serve = async (request, onCall) => {
    if (serviceIn(request) && steps.add(current.running).size - 1 === at) start ??= time.now()
    if (isHit(request) && time.now() < (end() ?? 0)) {
      const answer = fail(request)
      failures++
      return answer
    }
    let isLost = false
    const response = await serve(request, (call) => {
      onCall(call)
      if (start !== undefined || call !== at) return
      start = time.now()
      isLost = isHit(request)
    })
    if (isLost) throw reset()
    return response
  }
  /** Seconds from the start of the outage; infinite if it has not happened. */
  const secondsUntil = (kind: keyof typeof deletedAt) => ((deletedAt[kind] ?? Infinity) - start) / 1000
  return { stalled, end, secondsUntil }
}

/** How many resources of each kind exist. */
export function countResources({ world }: Play): Record<string, number> {
  const counts: Record<string, number> = {}
  for (const { kind } of listExistingResources(world)) counts[kind] = (counts[kind] ?? 0) + 1
  return counts
}

/**
 * Prepares the account for the last of `lines`, once.
 * @returns a function that runs that command in a copy, at AWS's pace and under its rate limits
 */
export async function prepare(lines: readonly string[], source?: string) {
  const program = await loadProgram(source)
  const first = await play({ program })
  for (const line of lines.slice(0, -1)) await first.run(line)
  const copy = copyOf(first.account)
  return async (outage?: Outage) => {
    // Requests take ten times as long as direct calls, so only those around the outage are sent.
    const sendsAll = (operation: string) =>
      typeof outage?.at === 'number' ||
      operation === outage?.at.split(' ')[0] ||
      user.time.now() < (injected?.end() ?? 0) + 25_000
    const user = await play({ program, sendsAll })
    await loadCopy(user.account, user.time, copy)
    slowDown(user)
    const injected = outage && injectOutage(user, outage)
    const result = await user.run(lines.at(-1) ?? '')
    // Until terminated machines have released their volumes.
    await user.wait('2m')
    // A lease is a parameter, and an address that stays open is a rule.
    const rules = [...user.world.securityGroups.values()].flatMap((group) => group.rules).length
    const resources = { ...countResources(user), rules }
    user.close()
    return { ...result, resources, outage: injected?.end() === undefined ? undefined : injected }
  }
}
