import { needingOnlyEc2 } from '../../context/needing-only-ec2.ts'
import { type ContextIo, describeAccount, openContext } from '../../context/open-context.ts'
import { allNodes } from '../../decisions/state/nodes.ts'
import { assertSameCluster } from '../../phases/assert-same-cluster.ts'
import { findOwnMachines } from '../../platform/aws/hybrid-nodes.ts'
import { surveyCluster } from '../../platform/aws/survey.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { formatNames } from '../../runtime/name-ranges.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import type { Settings } from '../../settings/table/settings.ts'
import { askCluster } from './ask-cluster.ts'

/** What a person should know before a cluster is deleted, as sentences. */
export interface Loss {
  /** The account and the region. */
  readonly place?: string | undefined
  /** The data that would be erased. */
  readonly data?: string | undefined
  /** For a cluster that has more than a day left, and so is hardly a test's. */
  readonly lifetime?: string | undefined
}

const DAY = 86_400_000

/**
 * What a deletion would destroy. Never throws: a cluster that can't be read is reported as one that may hold data.
 * @param withData whether to look for data, for which a server is asked
 */
export async function describeLoss(
  inputs: Pick<Settings, 'cluster-name' | 'aws-region' | 'protect'>,
  io: ContextIo & { readonly asOf?: number | undefined },
  withData: boolean,
): Promise<Loss> {
  const { 'cluster-name': clusterName, 'aws-region': awsRegion } = inputs
  let place: string | undefined
  try {
    const context = openContext({ clusterName, awsRegion }, io)
    place = `You are using ${await describeAccount(context.aws)}.`
    const aws = needingOnlyEc2({ aws: context.aws, cluster: clusterName })
    await assertSameCluster(aws, clusterName, io)
    const [machines, { view }] = await Promise.all([context.nodes(), surveyCluster(aws, clusterName)])
    // The deletion will be refused.
    if (inputs.protect ?? view.isProtected) return {}
    const nodes = allNodes(machines)
    const days = (view.expiresAt - io.clock.now()) / DAY
    const lifetime =
      days > 1 && !view.isProtected && nodes.length
        ? `${clusterName} has ${pluralize(nodes.length, 'machine')} and expires in ${pluralize(Math.floor(days), 'day')}.`
        : undefined
    if (!withData) return { place, lifetime }
    return {
      place,
      lifetime,
      data: await describeData({ ...context, aws, cluster: clusterName }, nodes.length > 0),
    }
  } catch (error) {
    return withData ? { place, data: `What ${clusterName} holds is unknown: ${firstLineOf(error)}` } : {}
  }
}

async function describeData(context: Parameters<typeof askCluster>[0], hasNodes: boolean) {
  const { aws, cluster } = context
  const ownMachines = await findOwnMachines(aws.ssm, cluster)
  if (ownMachines.length)
    return `This erases RKE2 and all data of ${cluster} on ${formatNames(ownMachines.map(({ hostname }) => hostname))}.`
  if (!hasNodes) return undefined
  const { answer, unanswered } = await askCluster(context, [])
  if (!answer)
    return `This deletes the disks of ${cluster}. They may hold volumes: the cluster could not be asked (${unanswered}).`
  return answer.erased
    ? `This deletes ${cluster} with ${pluralize(answer.erased, 'persistent volume')}. Backups don’t contain volumes.`
    : undefined
}
