import type { ApiClient, KubernetesObject } from '../kubernetes/api-client.ts'
import { attempt } from '../kubernetes/attempt.ts'
import type { Leadership } from '../kubernetes/leader-election.ts'
import { collectionPath } from '../kubernetes/resources.ts'
import { log } from '../log.ts'
import { poll } from '../timing.ts'
import type { Etcd, Member } from './gateway.ts'

const NODES = collectionPath('v1', 'Node')
const FINALIZER = 'wrangler.cattle.io/managed-etcd-controller'
const NAME = 'etcd.rke2.cattle.io/node-name'

// An unchanged condition is written every 5 minutes. A tick is 15 s (as observed on v1.35.0+rke2r1).
const HEARTBEAT_TICKS = 20

interface VoterCondition {
  status: 'True' | 'False'
  reason: string
  message: string
}

/** RKE2's condition for a node's etcd membership. A dead voter is still a voter: this proves that it has joined, not that it is healthy. */
export function voterCondition(member: Member | undefined): VoterCondition {
  if (!member)
    return { status: 'False', reason: 'NotAMember', message: 'Node is not a member of the etcd cluster' }
  if (member.isLearner)
    return {
      status: 'False',
      reason: 'MemberIsLearner',
      message: 'Node has not been promoted to voting member of the etcd cluster',
    }
  return {
    status: 'True',
    reason: 'MemberNotLearner',
    message: 'Node is a voting member of the etcd cluster',
  }
}

/** Runs on the leader of `rke2-etcd`: updates the condition EtcdIsVoter of every server's Node, until `signal` is aborted. */
export async function reportVoters(
  api: ApiClient,
  etcd: Etcd,
  nodes: ReadonlyMap<string, KubernetesObject>,
  leadership: Leadership,
  tickMs: number,
  signal: AbortSignal,
): Promise<void> {
  const step = async () => {
    if (!leadership.held) return
    await attempt(() => report(api, etcd, [...nodes.values()], HEARTBEAT_TICKS * tickMs))
    for (const node of nodes.values()) await removeMemberOf(api, etcd, node)
  }
  await poll(step, tickMs, signal)
}

async function report(
  api: ApiClient,
  etcd: Etcd,
  nodes: readonly KubernetesObject[],
  heartbeatMs: number,
): Promise<void> {
  const members = await etcd.members()
  for (const node of nodes) {
    const name = node.metadata.annotations?.[NAME]
    if (name === undefined || node.metadata.deletionTimestamp) continue
    const condition = voterCondition(members.find((member) => member.name === name))
    const status = node['status'] as { conditions?: Record<string, unknown>[] } | undefined
    const conditions = status?.conditions ?? []
    const before = conditions.find(({ type }) => type === 'EtcdIsVoter')
    const same = before?.['status'] === condition.status && before['reason'] === condition.reason
    if (same && Date.now() - Date.parse(String(before['lastHeartbeatTime'])) < heartbeatMs) continue
    const now = new Date().toISOString().replace(/\.\d+Z$/, 'Z')
    await api.request('PATCH', `${NODES}/${node.metadata.name}/status`, {
      // The patch replaces the whole list of conditions, so use optimistic locking: it must not revert a concurrent heartbeat.
      metadata: { resourceVersion: node.metadata.resourceVersion },
      status: {
        conditions: [
          ...conditions.filter(({ type }) => type !== 'EtcdIsVoter'),
          {
            type: 'EtcdIsVoter',
            ...condition,
            lastHeartbeatTime: now,
            lastTransitionTime: same ? before['lastTransitionTime'] : now,
          },
        ],
      },
    })
  }
}

/** Removes the etcd member of a Node that is being deleted, then its finalizer. Only the leader of `rke2-etcd` does this. */
export async function removeMemberOf(api: ApiClient, etcd: Etcd, node: KubernetesObject): Promise<void> {
  const { name, annotations, finalizers = [], deletionTimestamp } = node.metadata
  if (!deletionTimestamp || !finalizers.includes(FINALIZER)) return
  await attempt(async () => {
    const member = (await etcd.members()).find((candidate) => candidate.name === annotations?.[NAME])
    if (member) {
      await etcd.remove(member.ID)
      log.info(`Removed etcd member ${member.name} of deleted node ${name}`)
    }
    await api.request('PATCH', `${NODES}/${name}`, {
      metadata: { finalizers: finalizers.filter((finalizer) => finalizer !== FINALIZER) },
    })
  })
}
