import { timeTag } from '../../decisions/state/tags.ts'
import { step } from '../../runtime/next-step.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { copyOf, type RecoveryPlan, type Survivor } from './recovery-plan.ts'

const namesOf = (servers: readonly Survivor[]) => servers.map(({ node }) => node.name).join(', ')

/** What a recovery keeps, and what it loses. */
export function describeLoss({ reset, source, outdated, lost }: RecoveryPlan): string[] {
  const { name } = source.node
  if (!reset)
    return [`${source.healthy ? 'etcd has a quorum' : `${name} is the only etcd voter`}: nothing is reset`]
  const { revision, objects, writtenAt } = source.data
  const time = writtenAt ? `about ${timeTag(writtenAt * 1000)}` : `revision ${revision}`
  return [
    `kept: the data of ${name}, ${pluralize(objects, 'object')} at revision ${revision}`,
    ...outdated.map(({ node, data }) => describeOther(node.name, revision - data.revision)),
    `lost: any write after ${time}, when ${name} received its last write. If the cluster kept working after that, a backup may be newer`,
    `lost: ${lost.join(', ')}, with their Nodes and the volumes and snapshots on their disks`,
  ]
}

function describeOther(name: string, behind: number): string {
  if (behind < 0) return `lost: ${pluralize(-behind, 'later write')} on ${name}, which is not an etcd voter`
  return `${name} ${behind ? `is ${pluralize(behind, 'write')} behind` : 'has the same data'}`
}

/** Describes the steps before the verification. @param missing how many other servers are lost or not healthy */
export function describeRecovery(
  { reset, source, outdated }: RecoveryPlan,
  { missing, isInvited }: { missing: number; isInvited: boolean },
): string[] {
  const { name } = source.node
  const copy = (server: Survivor) =>
    `stop RKE2 and all pods on ${server.node.name}, and copy its data to ${copyOf(server)}`
  const from = isInvited ? `, waiting for your own machines (${step('invite-machines')})` : ''
  return [
    ...(reset ? [...[source, ...outdated].map(copy), `make ${name} the only member of etcd`] : []),
    ...(source.healthy ? [] : [`start ${name}: the cluster accepts writes again`]),
    ...(outdated.length ? [`rejoin ${namesOf(outdated)} with the data of ${name}`] : []),
    ...(missing > 0 ? [`replace or repair ${pluralize(missing, 'server')}${from}`] : []),
  ]
}
