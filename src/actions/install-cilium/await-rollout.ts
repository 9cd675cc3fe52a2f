import type { Context } from '../../context/context.ts'
import { awaitWithinTimeout } from '../../context/retry-until-visible.ts'
import { ciliumAtOtherSize, ciliumValuesHash } from '../../decisions/cilium/cilium-values.ts'
import { findNetworkFault, isNetwork, NEEDED_BY_CILIUM } from '../../decisions/failures/components.ts'
import { type Crash, mayPass, stopsPods, watchCrashes } from '../../decisions/failures/crash-loop.ts'
import { chartsWithPolicy, failurePolicy } from '../../decisions/rke2/failure-policy.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { deleteOrphanedNodes } from '../../phases/nodes/lost-machines.ts'
import { secondsToProbe } from '../../phases/nodes/probe-pace.ts'
import { causeReporter, type ReportCauses } from '../../phases/nodes/report-causes.ts'
import { type CiliumRollout, chartPolicy, ciliumRollout } from '../../platform/nodes/cilium-scripts.ts'
import { answersOf, componentFailure, crashFailure, nodeFailure } from '../../platform/nodes/node-failure.ts'
import { redactSecrets } from '../../platform/nodes/redact-secrets.ts'
import { componentsScript } from '../../platform/nodes/system-scripts.ts'
import { UserError } from '../../runtime/errors.ts'
import type { Cilium } from './open-cilium.ts'

interface RolloutOptions {
  /** Whether the operator gets another number of replicas. */
  readonly isScaled?: boolean
  /** Whether this run has replaced values that worked. Then the cluster needs no warm-up, and the new values are to blame for a failure. */
  readonly isChange?: () => boolean
}

/**
 * Waits until Cilium's agents and operator run with the values of the context.
 * @returns the number of nodes
 * @throws UserError as soon as the rollout is certain to fail, else at the deadline
 */
export async function awaitRollout(
  { context, server, servers, machines, offline }: Cilium,
  { isScaled, isChange }: RolloutOptions = {},
): Promise<number> {
  const { spec, runner } = context
  const other = ciliumAtOtherSize(spec)
  const values = {
    valuesHash: ciliumValuesHash(spec),
    otherHash: other?.hash,
    formerReplicas: isScaled ? other?.replicas : undefined,
  }
  const policy = failurePolicy(servers.map(({ rke2Version }) => rke2Version))
  let last: CiliumRollout | undefined
  let nodeCount = machines
  const findCertain = watchCrashes()
  const reportCauses = causeReporter(context.log)
  return await awaitWithinTimeout(context, {
    what: 'Cilium’s rollout',
    probe: async (secondsLeft) => {
      const withinSeconds = secondsToProbe(secondsLeft, last?.crashes)
      const script = ciliumRollout({ withinSeconds, nodeCount, offline, ...values })
      const [status] = answersOf(await runner.run(script, [server]))
      last = status
      if (!status) return { notYet: progressOf(status, nodeCount) }
      if (status.done) return { done: status.desired - offline }
      if (status.desired > nodeCount)
        nodeCount = machines + (await deleteOrphanedNodes(context, server)).length
      assertMayFinish(status, findCertain(status.crashes), Boolean(isChange?.()))
      if (!status.available && spec.timeout - secondsLeft > PATIENT_SECONDS)
        await assertCanStart(context, server, reportCauses)
      // With `abort`, a chart that failed by chance, such as while a server joined etcd, is only tried again on request.
      if (policy === 'abort')
        await runner.run(chartPolicy({ objects: chartsWithPolicy(spec), policy }), [server])
      const crash = status.unready.find(({ kind }) => kind !== 'waiting')?.line
      return { notYet: [progressOf(status, nodeCount), crash].filter(Boolean).join('; ') }
    },
    timeoutError: () =>
      rolloutFailure(
        `did not roll out within ${spec.timeout} s (${progressOf(last, nodeCount)})`,
        last,
        last?.crashes.length ? 'cilium-broken' : undefined,
      ),
  })
}

/** An agent starts within a minute on a busy machine that has its image. */
const STUCK_SECONDS = 120

/** @throws UserError if waiting is pointless */
function assertMayFinish(status: CiliumRollout, certain: readonly Crash[], isChange: boolean): void {
  if (status.unready.some(({ line }) => NEVER.test(line)))
    throw rolloutFailure('cannot run on these machines', status, 'cilium-broken')
  const crash = certain.find((one) => stopsPods(one) || (isChange && /cilium/.test(one.name)))
  if (crash) throw crashFailure(crash)
  if (!isChange) return
  if (status.helmError && !mayPass(status.helmError))
    throw new UserError(`Helm can’t apply Cilium’s new values: ${redactSecrets(status.helmError)}`, {
      code: 'cilium-broken',
      hint: 'Correct that value in cilium-values.',
      concerns: ['rke2-cilium'],
    })
  if (status.stuckSeconds >= STUCK_SECONDS)
    throw rolloutFailure(
      `has no ready agent with the new values after ${STUCK_SECONDS} s`,
      status,
      'cilium-broken',
    )
}

/** Most rollouts have their first agent by then. */
const PATIENT_SECONDS = 60

/** @throws UserError if the cluster shows that no agent will ever start */
async function assertCanStart(
  { runner }: Context,
  server: ClusterNode,
  reportCauses: ReportCauses,
): Promise<void> {
  const [outcome] = await runner.run(componentsScript([]), [server])
  if (!outcome?.ok) return
  const fault = findNetworkFault(outcome.answer)
  if (fault) throw componentFailure(fault)
  reportCauses(outcome.answer.troubles.filter(isNetwork))
}

/** Waiting longer does not help: the kernel lacks WireGuard, or is Linux 7.2, which rejects a probe of older releases of Cilium. */
const NEVER = /WireGuard not supported by the Linux kernel|detect support for FnSetRetval/

function progressOf(status: CiliumRollout | undefined, nodeCount: number): string {
  if (!status) return 'no answer'
  if (status.apiError) return `the API does not answer: ${status.apiError}`
  if (!status.applied) return 'the new values are not applied yet'
  const { available, updated, operators, operatorsWanted } = status
  // After a restore the DaemonSet has the status of the snapshot.
  const counted = Math.max(available, updated)
  if (counted > nodeCount) return `its status still counts ${counted} nodes instead of ${nodeCount}`
  return `agents: ${available} of ${nodeCount} available, ${updated} up to date; operators: ${operators} of ${operatorsWanted}`
}

/** Shows why pods are not ready, or the helm job's log as long as no pod has the new values. */
const rolloutFailure = (what: string, status: CiliumRollout | undefined, code?: string) =>
  nodeFailure({
    node: 'Cilium',
    code,
    concerns: ['rke2-cilium', ...NEEDED_BY_CILIUM],
    what: status?.applied || status?.apiError ? what : `${what}. Last lines of its Helm Job’s log`,
    log: status?.applied ? status.unready.map(({ line }) => line).join('\n') : (status?.tail ?? ''),
  })
