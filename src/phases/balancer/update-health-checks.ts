import type { Context } from '../../context/context.ts'
import { healthProtocol } from '../../decisions/balancer/health-protocol.ts'
import { isBalanced } from '../../decisions/network/port-matrix.ts'
import { names } from '../../decisions/state/names.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import { awsCode } from '../../platform/aws/errors.ts'
import { canFallBack, describeFailedCall, warnOfFallback } from '../../platform/aws/fallback.ts'
import { readSecret } from '../../platform/aws/parameters.ts'
import type { Balancer } from '../../platform/balancer/balancer.ts'
import { setHealthProtocol } from '../../platform/balancer/target-groups.ts'
import { messageOf } from '../../runtime/errors.ts'
import { DETAIL } from '../../runtime/events.ts'
import { noteSwitch, TCP_ONLY } from './watch-health-checks.ts'

const DECIDING = ['health-check', 'rke2-config', 'rke2-server-config']

/**
 * Gives the target groups of the servers the health check that fits the settings. Target groups are created with TCP, which always works:
 * so a role that may not change a check never ends up with one that a later setting would fail.
 * @throws the error of AWS if a check can't go back to TCP
 */
export async function updateHealthChecks(context: Context, balancer: Balancer): Promise<void> {
  const { aws, changes, log, spec } = context
  if (changes?.unknown.some((name) => DECIDING.includes(name))) return
  const protocol = healthProtocol([spec, ...(changes?.formers ?? [])])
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
    const keeps = `the load balancer keeps its ${TCP_ONLY}`
    if (awsCode(error) !== 'AccessDenied') return warnOfFallback(context, keeps, describeFailedCall(error))
    return log.notice(`${keeps}. HTTPS checks need this release’s policies/deploy.json: ${messageOf(error)}`)
  }
  log.info(`the load balancer checks the API servers with ${protocol}`, DETAIL)
  if (protocol === 'HTTPS' && currentCloud().hasUnprovenHealthChecks) await noteSwitch(context, balancer)
}
