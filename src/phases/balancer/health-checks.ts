import type { Context, ResolvedContext } from '../../context/context.ts'
import { ownerTags } from '../../context/ownership.ts'
import { healthProtocol } from '../../decisions/balancer/health-protocol.ts'
import type { TargetHealth } from '../../decisions/balancer/target-health.ts'
import { TARGETS_HEALTHY_SECONDS } from '../../decisions/failures/expected-time.ts'
import { isBalanced } from '../../decisions/network/port-matrix.ts'
import { names } from '../../decisions/state/names.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import { canFallBack, describeFailedCall, warnOfFallback } from '../../platform/aws/fallback.ts'
import { readSecret, writeSecret } from '../../platform/aws/parameters.ts'
import type { Balancer } from '../../platform/balancer/balancer.ts'
import { setHealthProtocol } from '../../platform/balancer/target-groups.ts'
import { DETAIL } from '../../runtime/events.ts'
import { formatNames } from '../../runtime/name-ranges.ts'
import { readyServers } from '../nodes/await-nodes.ts'
import { awaitRegistration, readTargets, waitForTargets } from './await-registration.ts'

// Nobody has seen AWS's checker talk to RKE2, whose certificates have only ECDSA keys. So HTTPS checks are on trial.

const TCP_ONLY = 'TCP health checks, which pass even if a server accepts connections but never responds'

// Two checks at 10 s change a verdict, and the last one may take its timeout of 10 s.
const VERDICT_SECONDS = 35
// Twice as long, so that a server which has only just become ready is not taken for failing.
const FAILING_SECONDS = 2 * VERDICT_SECONDS

/** For each run, keyed by its AWS clients: when it switched to HTTPS, and the targets that were healthy by TCP then. */
const switches = new WeakMap<object, { at: number; healthy: readonly string[] }>()

const keyOf = ({ instanceId, port }: TargetHealth) => `${instanceId}:${port}`
const isHealthy = ({ state }: TargetHealth) => state === 'healthy'
const isFailing = ({ state, reason }: TargetHealth) =>
  state === 'unhealthy' && reason === 'Target.FailedHealthChecks'

const apiGroupsOf = (balancer: Balancer | undefined) => (balancer?.targetGroups ?? []).filter(isBalanced)

/** The servers' target groups that are checked with HTTPS. */
const groupsOnTrial = (balancer: Balancer | undefined) =>
  apiGroupsOf(balancer).filter(({ healthProtocol }) => healthProtocol === 'HTTPS')

const readApiTargets = async (context: Context, balancer: Balancer): Promise<TargetHealth[]> =>
  (await Promise.all(apiGroupsOf(balancer).map((group) => readTargets(context, group)))).flat()

/** Records a switch to HTTPS, because for a while the verdicts are still those of TCP. */
async function noteSwitch(context: Context, balancer: Balancer): Promise<void> {
  const healthy = (await readApiTargets(context, balancer)).filter(isHealthy).map(keyOf)
  switches.set(context.aws, { at: context.clock.now(), healthy })
}

/**
 * Waits for the verdict of HTTPS checks on the servers whose API is ready. If a server fails them but passes TCP checks, the load balancer keeps TCP for good.
 * Any other unhealthy target is left to the check `balancer`.
 * @throws the error of AWS if a check can't go back to TCP
 */
export async function watchHealthChecks(context: ResolvedContext): Promise<void> {
  const balancer = await context.balancer()
  const groups = groupsOnTrial(balancer)
  if (!balancer || !groups.length) return
  const targets = await awaitRegistration(context, groups)
  if (!targets.some(isFailing) && !areFromTcp(context, targets)) return
  const failing = await findFailing(context, balancer)
  const [first] = failing
  if (!first) return
  for (const { arn } of groups) await setHealthProtocol(context.aws.elb, arn, 'TCP')
  const servers = formatNames([...new Set(failing.map(({ server }) => server.name))])
  if (!(await awaitHealthy(context, balancer, failing)))
    return context.log.info(`the load balancer reaches ${servers} neither with HTTPS nor with TCP`)
  warnOfFallback(
    context,
    `the load balancer has returned to ${TCP_ONLY}${await storeDecision(context)}`,
    `the API of ${servers} is ready, but has failed HTTPS checks for ${FAILING_SECONDS} s (${first.reason}: ${first.description})`,
  )
}

/** Waits until the load balancer has checked its servers for the first time. Changes nothing. */
export async function awaitFirstChecks(context: Context): Promise<void> {
  await awaitRegistration(context, apiGroupsOf(await context.balancer()))
}

type Failing = TargetHealth & { readonly server: ClusterNode }

/** The targets that keep failing although their API is ready. Empty once all others are healthy, or if AWS gives no verdict. */
async function findFailing(context: Context, balancer: Balancer): Promise<Failing[]> {
  const { clock } = context
  const ofReady = async (targets: readonly TargetHealth[]) => {
    if (!targets.length) return []
    const { servers } = await context.nodes()
    const targetsOf = (server: ClusterNode) => targets.filter((one) => one.instanceId === server.instanceId)
    const ready = await readyServers(
      context,
      servers.filter((server) => targetsOf(server).length),
    )
    return ready.flatMap((server) => targetsOf(server).map((target) => ({ ...target, server })))
  }
  /** When each target was first seen failing. Infinity if its API was not ready then, so that it never counts. */
  let since = new Map<string, number>()
  return waitForTargets<Failing[]>({
    ...context,
    what: 'the load balancer’s HTTPS health checks',
    withinSeconds: TARGETS_HEALTHY_SECONDS[1],
    next: '',
    probe: async (secondsLeft) => {
      const targets = await readApiTargets(context, balancer)
      const failing = targets.filter(isFailing)
      const fresh = (await ofReady(failing.filter((one) => !since.has(keyOf(one))))).map(keyOf)
      const startOf = (key: string) => since.get(key) ?? (fresh.includes(key) ? clock.now() : Infinity)
      since = new Map(failing.map(keyOf).map((key) => [key, startOf(key)]))
      const lasting = failing.filter((one) => clock.now() - startOf(keyOf(one)) >= FAILING_SECONDS * 1000)
      if (lasting.length) return { done: await ofReady(lasting) }
      const isUndecided = [...since.values()].some(Number.isFinite) || areFromTcp(context, targets)
      return isUndecided && secondsLeft ? { notYet: 'not every server has passed them' } : { done: [] }
    },
  })
}

/** Whether all healthy targets may still have their verdict from before this run's switch. */
function areFromTcp({ aws, clock }: Context, targets: readonly TargetHealth[]): boolean {
  const { at = 0, healthy = [] } = switches.get(aws) ?? {}
  const isRecent = clock.now() - at < VERDICT_SECONDS * 1000
  return isRecent && targets.filter(isHealthy).every((target) => healthy.includes(keyOf(target)))
}

/** @returns whether the targets have become healthy in time */
const awaitHealthy = (context: Context, balancer: Balancer, targets: readonly TargetHealth[]) =>
  waitForTargets<boolean>({
    ...context,
    what: 'the load balancer’s TCP health checks',
    withinSeconds: FAILING_SECONDS,
    next: '',
    probe: async (secondsLeft) => {
      const healthy = (await readApiTargets(context, balancer)).filter(isHealthy).map(keyOf)
      const done = targets.every((target) => healthy.includes(keyOf(target)))
      return done || !secondsLeft ? { done } : { notYet: 'not every server has passed them' }
    },
  })

/** Stores that the cluster keeps TCP checks. @returns the end of the warning */
async function storeDecision(context: ResolvedContext): Promise<string> {
  const { aws, spec } = context
  const name = names.tcpChecks(spec.clusterName)
  const description = 'The load balancer of an RKE2 cluster keeps TCP health checks'
  try {
    const tags = await ownerTags(context)
    await writeSecret(aws.ssm, { name, value: 'true', description, tags, kmsKey: spec.kmsKey })
    return `. They stay until you delete the parameter ${name}`
  } catch (error) {
    return `. The next run tries HTTPS again, because ${describeFailedCall(error)}`
  }
}

const PROTOCOL_SETTINGS = ['health-check', 'rke2-config', 'rke2-server-config']

/**
 * Gives the target groups of the servers the health check that fits the settings. Target groups are created with TCP, which always works:
 * so a role that may not change a check never ends up with one that a later setting would fail.
 * @throws the error of AWS if a check can't go back to TCP
 */
export async function updateHealthChecks(context: ResolvedContext, balancer: Balancer): Promise<void> {
  const { aws, changes, log, spec } = context
  if (changes.unknown.some((name) => PROTOCOL_SETTINGS.includes(name))) return
  const protocol = healthProtocol([spec, ...changes.formers])
  const outdated = (balancer.targetGroups ?? []).filter(
    // Slow checks are those of `classic`, also where no stored setting says so.
    (group) => isBalanced(group) && !group.healthySeconds && group.healthProtocol !== protocol,
  )
  if (!outdated.length) return
  try {
    if (protocol === 'HTTPS' && (await readSecret(aws.ssm, names.tcpChecks(spec.clusterName)))) return
    await Promise.all(outdated.map(({ arn }) => setHealthProtocol(aws.elb, arn, protocol)))
  } catch (error) {
    if (protocol === 'TCP' || !canFallBack(error, context.signal)) throw error
    return warnOfFallback(context, `the load balancer keeps its ${TCP_ONLY}`, describeFailedCall(error))
  }
  log.info(`the load balancer checks the API servers with ${protocol}`, DETAIL)
  if (protocol === 'HTTPS' && currentCloud().hasUnprovenHealthChecks) await noteSwitch(context, balancer)
}
