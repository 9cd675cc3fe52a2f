import type { TeardownContext } from '../../context/teardown-context.ts'
import {
  type Doubtful,
  type DoubtfulType,
  deletionCommand,
  inDeletionOrder,
} from '../../decisions/state/doubt.ts'
import { kubernetesTag, tagKeys, timeTag } from '../../decisions/state/tags.ts'
import { optional } from '../../platform/aws/call-options.ts'
import type { Leftover } from '../../platform/aws/leftover.ts'
import {
  findRetainedVolumes,
  findSnapshots,
  findUnownedVolumes,
  volumesBy,
} from '../../platform/aws/leftovers.ts'
import { warnUnlisted } from './find-resources.ts'
import { resourceIds } from './kind.ts'
import { monthlyCost } from './monthly-cost.ts'
import type { Scope } from './scope.ts'

/** What shows whose resources are left, read before a cluster is deleted. */
export interface Clues {
  readonly scope: Scope
  /** Volumes on its machines, and load balancers that send traffic to them, without its name. */
  readonly untagged: readonly Leftover[]
}

/** Whether only its age suggests that it is this cluster's. */
export const isOfAnyCluster = ({ why }: Doubtful): boolean => why.startsWith(OF_ANY_CLUSTER)

const OF_ANY_CLUSTER = 'Created by an EBS CSI driver'

const tagAdvice = (cluster: string) =>
  `A teardown deletes what a controller tags with ${tagKeys.cluster}=${cluster}.`

/** What may be a cluster's and stays after its deletion, with its price. Warns about what can't be listed, and never throws. */
export async function findDoubtful(
  context: TeardownContext,
  { scope, untagged }: Clues,
): Promise<Doubtful[]> {
  const { aws, cluster, log } = context
  const { spared, retained = [], startedAt, unanswered } = scope
  const attached = untagged.filter(({ type }) => type === 'volume')
  const [kept, stillThere, detached, snapshots] = await Promise.all([
    findKeptVolumes(context, cluster),
    volumesBy(aws.ec2, 'volume-id', resourceIds(attached)).catch(() => attached),
    findUnownedVolumes(optional(aws.ec2)).catch(warnUnlisted(log, 'volumes of persistent volume claims')),
    findSnapshots(optional(aws.ec2), cluster).catch(warnUnlisted(log, `snapshots of ${cluster}`)),
  ])
  const asked = unanswered ? ` The cluster could not be asked (${unanswered}).` : ''
  const reasons: [readonly Leftover[], string][] = [
    ...retained.map((one): [Leftover[], string] => [[one], one.why]),
    [
      spared.filter(({ owner }) => owner === 'unknown'),
      `Tagged for a cluster named ${cluster}, but nothing proves that this one is meant.${asked} ${tagAdvice(cluster)}`,
    ],
    [
      spared.filter(({ owner }) => owner === 'contested'),
      `Connected to ${cluster}, but in use by a machine or load balancer that isn’t part of it.`,
    ],
    [
      stillThere,
      `Was attached to a machine of ${cluster}, but has no cluster tag, so somebody may need it. ${tagAdvice(cluster)}`,
    ],
    [
      untagged.filter(({ type }) => type !== 'volume'),
      `Could send traffic to the machines of ${cluster}, but lacks its tags, so another cluster may need it. ${tagAdvice(cluster)}`,
    ],
    [
      detached.filter(({ createdAt }) => !(startedAt && createdAt && createdAt < startedAt)),
      `${OF_ANY_CLUSTER}${startedAt ? ` since ${timeTag(startedAt)}` : ''}, not attached, and without a tag that names a cluster. ${tagAdvice('NAME')}`,
    ],
  ]
  const describe = async (one: Leftover, kind: DoubtfulType, why: string): Promise<Doubtful> => ({
    ...{ cluster, kind, id: one.id, name: nameOf(one), why },
    usdPerMonth: await monthlyCost(aws, { ...one, kind }),
    command: deletionCommand(kind, one, aws.region),
  })
  const ofSnapshots = `A snapshot with the tag ${kubernetesTag(cluster).key} may be a backup that somebody needs.`
  return inDeletionOrder(
    await Promise.all([
      ...reasons.flatMap(([some, why]) =>
        some.flatMap((one) => (one.type ? describe(one, one.type, why) : [])),
      ),
      ...snapshots.map((one) => describe(one, 'snapshot', ofSnapshots)),
      ...kept,
    ]),
  )
}

/** The volumes that earlier deletions have kept, with their prices. Warns if they can't be listed, and never throws. @param cluster undefined for all */
export async function findKeptVolumes(
  { aws, log }: Pick<TeardownContext, 'aws' | 'log'>,
  cluster?: string,
): Promise<Doubtful[]> {
  const volumes = await findRetainedVolumes(optional(aws.ec2), cluster).catch(
    warnUnlisted(log, 'volumes that were kept'),
  )
  const describe = async (one: Leftover): Promise<Doubtful> => ({
    cluster: one.tags[tagKeys.cluster] ?? '',
    kind: 'volume',
    id: one.id,
    name: nameOf(one),
    why: `Kept when its cluster was deleted. It is listed for as long as it has the tag ${tagKeys.cluster}.`,
    usdPerMonth: await monthlyCost(aws, { ...one, kind: 'volume' }),
    command: deletionCommand('volume', one, aws.region),
  })
  return Promise.all(volumes.map(describe))
}

/** The EBS CSI driver tags a volume with the claim that it was created for. */
function nameOf({ name, tags }: Leftover): string {
  const claim = tags['kubernetes.io/created-for/pvc/name']
  return claim ? `${name} (claim ${tags['kubernetes.io/created-for/pvc/namespace'] ?? ''}/${claim})` : name
}

/** Names what has the cluster's name and belongs to somebody else. There is no command, because it is in use. */
export function reportForeign({ cluster, log }: TeardownContext, { spared }: Scope): void {
  const names = spared.filter(({ owner }) => owner === 'foreign').map(nameOf)
  if (names.length)
    log.warning(
      `not deleted: ${names.join(', ')}. Tagged for a cluster named ${cluster}, but in use by machines or load balancers that aren’t part of this one, so another cluster probably has the same name.`,
    )
}
