import * as z from 'zod'
import { giveUpAdvice } from '../../decisions/failures/last-resort.ts'
import { type ClusterNode, nodeOfMember } from '../../decisions/state/nodes.ts'
import { quorumOf, votersOf } from '../../decisions/state/quorum.ts'
import { startAdvice } from '../../platform/machines/start-advice.ts'
import { settingOf, step, thisStep } from '../../runtime/next-step.ts'

const etcdMember = z.object({
  name: z.string(),
  address: z.string(),
  learner: z.boolean(),
  /** Something accepts connections on its peer port. */
  listens: z.boolean(),
})
type RecoveryMember = z.output<typeof etcdMember>

const content = z.object({
  revision: z.int(),
  objects: z.int(),
  /** About when the last write was, in seconds since the epoch. */
  writtenAt: z.int().nullable(),
})

/** What a server has of etcd. */
export const serverData = z.object({
  /** Its etcd reads through a majority. */
  healthy: z.boolean(),
  empty: z.boolean(),
  /** Null if the server is healthy or empty, or has a `fault`. */
  data: content.nullable(),
  /** Why its data can't be read. */
  fault: z.string(),
  members: z.array(etcdMember),
  /** RKE2 has noted that it was removed from etcd, and would put its data aside at the next start (k3s, pkg/etcd/etcd.go, tombstone). */
  removed: z.boolean(),
  /** A recovery has saved a copy of these data. */
  copied: z.boolean(),
  /** A reset has begun here, and has not ended. */
  resetting: z.boolean(),
  /** Servers that a reset has given up, and whose Nodes may still exist. */
  givenUp: z.array(z.string()),
})
export type ServerData = z.output<typeof serverData>

export type InspectedServer = ServerData & { readonly node: ClusterNode }
export type Survivor = InspectedServer & { readonly data: z.output<typeof content> }

/** All that is known of the servers. */
export interface RecoveryInspection {
  readonly inspected: readonly InspectedServer[]
  /** Servers that are off or did not answer. `why` follows their name. */
  readonly unseen: readonly { readonly node: ClusterNode; readonly why: string }[]
  /** Instances outside the cluster that have the address of a member. */
  readonly untagged: readonly { readonly id: string; readonly address: string }[]
}

export type RecoveryPlan = {
  /** Names of the servers that are given up. */
  readonly lost: readonly string[]
  /** Servers that drop their data, and join again. */
  readonly outdated: readonly Survivor[]
} & (
  | { readonly reset: true; readonly source: Survivor }
  /** The source has a quorum, or is the only voter. */
  | { readonly reset: false; readonly source: InspectedServer }
)

interface RecoveryRefusal {
  readonly error: string
  readonly hint: string
}

export const COPIES = '/var/lib/rancher/rke2/before-recover/revision-'

/** The directory on a server with the copy of its data. */
export const copyOf = ({ data }: Pick<Survivor, 'data'>): string => `${COPIES}${data.revision}`

const nameOf = ({ name, address }: RecoveryMember) => nodeOfMember(name) || address
const isOn = (node: ClusterNode, member: RecoveryMember) =>
  member.address === node.privateIp || nameOf(member) === node.name
const hasData = (server: InspectedServer): server is Survivor => server.data !== null
// etcd panics if a reset leaves no voter (etcd-io/etcd#13848).
const canReset = (server: Survivor) =>
  !server.removed && votersOf(server.members).some((member) => isOn(server.node, member))

/**
 * Decides from which server a cluster continues. Members are given up only if no majority of them can come back, and only when the data of
 * all others are known. It needs no record of earlier runs: the server that was reset still has the newest data, and its etcd has no other member.
 */
export function recoveryPlan(survey: RecoveryInspection): RecoveryPlan | RecoveryRefusal {
  const healthy = survey.inspected.find((server) => server.healthy)
  if (healthy) return planWithoutReset(healthy, survey)
  const survivors = survey.inspected
    .filter(hasData)
    .toSorted((a, b) => b.data.revision - a.data.revision || a.node.index - b.node.index)
  const source = survivors.find(canReset)
  if (!source) return unknownDataRefusal([], survey) ?? noDataRefusal()
  const voters = votersOf(source.members)
  if (voters.length === 1 && !source.resetting) return planWithoutReset(source, survey)
  const left = voters.flatMap((member) => signOfLife(member, survey) ?? [])
  if (voters.length > 1 && left.length >= quorumOf(voters.length).needed)
    return restorableQuorumRefusal(left, voters.length, survey)
  const lost = source.members.filter((member) => !signOfLife(member, survey)).map(nameOf)
  return (
    unknownDataRefusal(voters, survey) ?? {
      reset: true,
      source,
      outdated: survivors.filter((server) => server !== source),
      lost: [...new Set([...source.givenUp, ...lost])].toSorted((a, b) => a.localeCompare(b)),
    }
  )
}

/** What is left of a recovery that was interrupted, if anything. */
const planWithoutReset = (source: InspectedServer, { inspected }: RecoveryInspection): RecoveryPlan => ({
  reset: false,
  source,
  outdated: inspected
    .filter(hasData)
    .filter(({ node, copied }) => copied && !source.members.some((member) => isOn(node, member))),
  lost: source.givenUp.filter((name) => !source.members.map(nameOf).includes(name)),
})

/** Why a member may vote again; undefined if it is proven lost. */
function signOfLife(member: RecoveryMember, survey: RecoveryInspection): string | undefined {
  const server = survey.inspected.find(({ node, empty }) => !empty && isOn(node, member))
  if (server?.fault) return unreadable(server)
  if (server) return server.removed ? undefined : `${server.node.name} has its data`
  const unseen = survey.unseen.find(({ node }) => isOn(node, member))
  return unseen ? `${unseen.node.name} ${unseen.why}` : signOfLifeOutside(member, survey)
}

/** The sign of life of a member whose machine is not in the cluster: it may only have lost its tags or its registration. */
function signOfLifeOutside(
  member: RecoveryMember,
  { inspected, unseen, untagged }: RecoveryInspection,
): string | undefined {
  if ([...inspected, ...unseen].some(({ node }) => node.privateIp === member.address)) return undefined
  const instance = untagged.find(({ address }) => address === member.address)
  if (instance) return `${instance.id} has the address of ${nameOf(member)}, but not the tags of this cluster`
  return member.listens ? `etcd on ${nameOf(member)} still responds at ${member.address}` : undefined
}

const unreadable = ({ node, fault }: InspectedServer) => `${node.name} has data that can’t be read (${fault})`

const uninspectedServers = ({ inspected, unseen }: RecoveryInspection) =>
  [...unseen, ...inspected.filter(({ fault }) => fault)].map(({ node }) => node)

const restorableQuorumRefusal = (
  left: readonly string[],
  voters: number,
  survey: RecoveryInspection,
): RecoveryRefusal => ({
  error: `nothing is reset, because the quorum can be restored with all data. It requires ${quorumOf(voters).needed} of ${voters} servers, and ${left.toSorted().join('; ')}`,
  hint: [
    ...adviseStart(survey),
    `etcd recovers by itself once these servers are running and can reach each other. If it doesn’t, run ${step('verify-ha')} to find out why.`,
    ...giveUpAdvice(uninspectedServers(survey)),
  ].join(' '),
})

/** Refuses while the data of any server is unknown. @param voters the source's voters; empty if there is no source */
function unknownDataRefusal(
  voters: readonly RecoveryMember[],
  survey: RecoveryInspection,
): RecoveryRefusal | undefined {
  const doubts = [
    ...survey.unseen.map(({ node, why }) => `${node.name} ${why}`),
    ...survey.inspected.filter(({ fault }) => fault).map(unreadable),
    ...voters.flatMap((member) => signOfLifeOutside(member, survey) ?? []),
  ]
  if (!doubts.length) return undefined
  return {
    error: `nothing is reset, because it is unknown which server has the newest data: ${doubts.join('; ')}`,
    hint: [
      ...adviseStart(survey),
      `Run ${thisStep()} again when every server that still exists can be read.`,
      // Without a source, these machines have the last data.
      ...(voters.length ? giveUpAdvice(uninspectedServers(survey)) : [restoreHint()]),
    ].join(' '),
  }
}

function adviseStart({ unseen }: RecoveryInspection): string[] {
  const off = unseen.map(({ node }) => node).filter(({ state }) => state.startsWith('stop'))
  return off.length ? [startAdvice(off)] : []
}

const restoreHint = () =>
  `An earlier recovery may have left a copy in ${COPIES}N. See docs/recover.md for how to put it back. To restore a backup, create a cluster with another name and ${settingOf('restore-from', 's3://BUCKET/FOLDER')}.`

const noDataRefusal = (): RecoveryRefusal => ({
  error: 'no remaining server has the data of a voting etcd member',
  hint: restoreHint(),
})
