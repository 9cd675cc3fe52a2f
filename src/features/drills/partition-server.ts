import * as z from 'zod'
import type { CheckContext } from '../../actions/verify-ha/checks/probes/check-context.ts'
import { queryAnyNode } from '../../actions/verify-ha/checks/probes/query-nodes.ts'
import { fail, pass, type Verdict } from '../../actions/verify-ha/checks/verdict/check.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { defineScript, end } from '../../platform/nodes/define-script.ts'
import type { Drill } from './drill.ts'
import { failIfGapTooLong, remedyForGap, requestEvidence, requestFigures } from './evaluate-loss.ts'
import { secondsFigure } from './expected-figures.ts'
import { aimAt, findLeader, moveLeader, tooFewServers } from './find-leader.ts'
import { runSafely } from './run-safely.ts'
import body from './scripts/partition-server.sh'
import { waitForRecovery } from './wait-for-recovery.ts'
import type { Writing } from './while-writing.ts'
import { CONFIG_MAP, type Writes } from './writer-scripts.ts'

export const partitionServer: Drill = {
  name: 'partition-server',
  claim:
    'When the etcd leader is cut off from the other servers, they elect a new leader, and the old leader accepts no writes.',
  run: partition,
}

/** Long enough for an election, and short enough that Kubernetes doesn't count the node as lost. */
const AWAY_SECONDS = 30

const isolated = z.object({
  /** Whether the server accepted a write while it was alone. */
  accepted: z.boolean(),
  end,
})

/** @param peers addresses of the other servers */
export const partitionScript = (peers: readonly string[], seconds = AWAY_SECONDS) =>
  defineScript({
    name: 'partition-server',
    body,
    causesOutage: true,
    settings: { PEERS: peers.join(' '), AWAY: String(seconds), CONFIG_MAP },
    answer: isolated,
    timeoutSeconds: seconds + 60,
  })

/** The measurements of the drill. Fields are missing if it ended earlier. */
interface Partition {
  accepted?: boolean
  restoredSeconds?: number
  writes?: Writes
}

async function partition(context: CheckContext, longestWriteGap: number): Promise<Verdict> {
  const { servers } = await context.nodes()
  const leader = await findLeader(context, servers)
  if ('status' in leader) return leader
  const victim = aimAt(context, leader, servers)
  const peers = servers.filter((server) => server !== victim)
  const [writer] = peers
  if (!writer) return tooFewServers('the leader has no peers')
  await moveLeader(context, leader, victim)
  const measured: Partition = {}
  return await runSafely(context, writer, {
    victims: [victim],
    measure: (writing) => cutOff(context, { victim, peers }, writing, measured),
    judge: (error) => judge(victim, measured, error, longestWriteGap),
  })
}

async function cutOff(
  context: CheckContext,
  { victim, peers }: { victim: ClusterNode; peers: readonly ClusterNode[] },
  { read, note, whileAway }: Writing,
  measured: Partition,
): Promise<void> {
  note(`${victim.name}, the etcd leader, is cut off from the other servers for ${AWAY_SECONDS} s`)
  const script = partitionScript(peers.map(({ privateIp }) => privateIp))
  measured.accepted = (await whileAway([victim], () => queryAnyNode(context, script, [victim]))).accepted
  note(`${victim.name} is connected again`)
  measured.restoredSeconds = await waitForRecovery(context)
  measured.writes = await read()
}

function judge(
  { name }: ClusterNode,
  { accepted, restoredSeconds, writes }: Partition,
  error: string | undefined,
  longestWriteGap: number,
): Verdict {
  const more = {
    evidence: [
      ...(accepted === undefined
        ? []
        : [`${name} ${accepted ? 'accepted' : 'refused'} a write while it was cut off`]),
      ...(writes ? requestEvidence(writes) : []),
    ],
    figures: [
      ...(writes ? requestFigures(writes) : []),
      ...secondsFigure('whole again after', restoredSeconds),
    ],
  }
  if (accepted === undefined)
    return fail(
      'not-measured',
      `could not measure: ${error ?? 'no answer'}`,
      `Check on ${name} that nft list tables does not show rke2_action_drill.`,
      more,
    )
  if (accepted)
    return fail(
      'split-brain',
      `${name} accepted a write while it was cut off from the other servers`,
      'Either the nftables rules had no effect, or the cluster’s datastore is not etcd. Compare the members in the evidence of the etcd check.',
      more,
    )
  if (error || !writes)
    return fail(
      'not-recovered',
      `the cluster has not recovered from the partition of ${name}: ${error ?? 'there were no writes'}`,
      `Read journalctl -u rke2-server on ${name}.`,
      more,
    )
  return (
    failIfGapTooLong(writes, longestWriteGap, remedyForGap(writes), more) ??
    pass(
      `${name} was cut off from the other servers for ${AWAY_SECONDS} s: writes failed for ${(writes.longestGapMs / 1000).toFixed(1)} s (limit ${longestWriteGap} s), and the isolated server accepted none`,
      more,
    )
  )
}
