import * as z from 'zod'
import type { CheckContext } from '../../actions/verify-ha/checks/probes/check-context.ts'
import { queryAnyNode } from '../../actions/verify-ha/checks/probes/query-nodes.ts'
import { fail, pass, type Verdict } from '../../actions/verify-ha/checks/verdict/check.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { quorumOf } from '../../decisions/state/quorum.ts'
import { defineScript, end } from '../../platform/nodes/define-script.ts'
import { nodesAre } from '../../runtime/events.ts'
import { type Probe, waitFor } from '../../runtime/wait-for.ts'
import type { Drill } from './drill.ts'
import { requestEvidence } from './evaluate-loss.ts'
import { secondsFigure } from './expected-figures.ts'
import { aimAt, findLeader, tooFewServers } from './find-leader.ts'
import { skipIfNoPowerControl, whilePoweredOff } from './lose-machines.ts'
import { runSafely } from './run-safely.ts'
import body from './scripts/drill-view.sh'
import { namesOf, waitForPowerOff, waitForRecovery } from './wait-for-recovery.ts'
import type { Writing } from './while-writing.ts'
import type { Writes } from './writer-scripts.ts'

export const loseQuorum: Drill = {
  name: 'lose-quorum',
  claim:
    'When most servers lose power, the API is unavailable, containers keep running, and the cluster recovers once the servers are back.',
  run: loseMajority,
}

/** How long the cluster stays without a majority. */
const OUTAGE_SECONDS = 20

const view = z.object({
  /** The last line that `kubectl get nodes` prints. */
  kubectl: z.string(),
  containers: z.number(),
  end,
})
type QuorumView = z.output<typeof view>

export const viewScript = () => defineScript({ name: 'drill-view', body, answer: view, timeoutSeconds: 60 })

/** The measurements of the drill. Fields are missing if it ended earlier. */
interface Outage {
  readonly victims: readonly ClusterNode[]
  /** What the remaining server showed before and during the outage. */
  before?: QuorumView
  during?: QuorumView
  /** Writes during the outage. */
  writes?: Writes
  restoredSeconds?: number
}

async function loseMajority(context: CheckContext): Promise<Verdict> {
  const { servers } = await context.nodes()
  const noPower = skipIfNoPowerControl(context, servers)
  if (noPower) return noPower
  const leader = await findLeader(context, servers)
  if ('status' in leader) return leader
  const followers = servers.filter((server) => server !== leader)
  const first = aimAt(context, followers[0] ?? leader, followers)
  const others = [first, ...followers.filter((server) => server !== first)]
  const { tolerated } = quorumOf(servers.length)
  const outage: Outage = { victims: [leader, ...others.slice(0, tolerated)] }
  const survivor = others[tolerated]
  if (!survivor) return tooFewServers('no server would be left')
  return await runSafely(context, survivor, {
    victims: outage.victims,
    measure: (writing) => measure(context, survivor, writing, outage),
    judge: (error) => judge(outage, error),
  })
}

async function measure(
  context: CheckContext,
  survivor: ClusterNode,
  writing: Writing,
  outage: Outage,
): Promise<void> {
  const look = () => queryAnyNode(context, viewScript(), [survivor])
  outage.before = await look()
  const target = {
    name: namesOf(outage.victims),
    what: `leaving only ${survivor.name}, so that etcd loses its quorum`,
    machines: outage.victims,
  }
  const watch = async () => {
    await waitForPowerOff(context, outage.victims)
    outage.writes = await waitForOutage(context, writing)
    outage.during = await look()
  }
  // Without a quorum, Kubernetes notices nothing.
  await whilePoweredOff(context, target, writing, watch, false)
  outage.restoredSeconds = await waitForRecovery(context)
  writing.note('the cluster has recovered', nodesAre('joined', outage.victims))
}

const waitForOutage = (context: CheckContext, { read }: Writing) =>
  waitFor({
    ...context,
    what: `${OUTAGE_SECONDS} s without a write`,
    withinSeconds: 3 * OUTAGE_SECONDS,
    next: 'A single server must not accept writes. Compare the members in the evidence of the etcd check.',
    probe: async (): Promise<Probe<Writes>> => {
      const writes = await read()
      if (writes.sinceLastMs >= OUTAGE_SECONDS * 1000) return { done: writes }
      return { notYet: 'a write was accepted recently' }
    },
  })

function judge(
  { victims, before, during, writes, restoredSeconds }: Outage,
  error: string | undefined,
): Verdict {
  const names = namesOf(victims)
  const more = {
    evidence: [
      ...(during ? [`kubectl get nodes: ${during.kubectl}`] : []),
      ...(before && during
        ? [`${during.containers} of ${before.containers} containers kept running on the remaining server`]
        : []),
      ...(writes ? requestEvidence(writes) : []),
    ],
    figures: secondsFigure('cluster recovered after', restoredSeconds),
  }
  if (restoredSeconds === undefined)
    return fail(
      'not-recovered',
      `the cluster has not recovered from the loss of ${names}: ${error ?? 'unknown reason'}`,
      'Start these servers, and read journalctl -u rke2-server on each. etcd recovers once it has a quorum. The disks are untouched, and the drill’s snapshot is on the remaining server.',
      more,
    )
  if (error || !writes || !during || !before)
    return fail(
      'not-measured',
      `could not measure: ${error ?? 'there was no answer'}`,
      'The cluster has recovered. Run the drill again.',
      more,
    )
  if (during.containers < before.containers)
    return fail(
      'containers-exited',
      `${before.containers - during.containers} of ${before.containers} containers exited while etcd had no quorum`,
      'Read their logs in /var/log/pods. Containers should keep running without the API.',
      more,
    )
  return pass(
    `without ${names} the API served neither writes nor reads (guides say that it stays readable). Containers kept running, and the cluster recovered ${restoredSeconds.toFixed(0)} s after the restart`,
    more,
  )
}
