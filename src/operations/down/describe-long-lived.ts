import { type ContextKit, openContext } from '../../context/open-context.ts'
import type { Settings } from '../../decisions/settings/settings.ts'
import { allNodes } from '../../decisions/state/nodes.ts'
import { surveyCluster } from '../../platform/aws/survey.ts'
import { pluralize } from '../../runtime/pluralize.ts'

const DAY = 86_400_000

/**
 * A sentence about a cluster that has more than a day left, and so is hardly a test's. Undefined for a protected one, whose deletion takes
 * its own option, and after any error, which the deletion reports.
 */
export async function describeLongLived(
  { 'cluster-name': clusterName, 'aws-region': awsRegion }: Pick<Settings, 'cluster-name' | 'aws-region'>,
  kit: ContextKit,
): Promise<string | undefined> {
  try {
    const context = openContext({ clusterName, awsRegion }, kit)
    const [machines, { view }] = await Promise.all([context.nodes(), surveyCluster(context.aws, clusterName)])
    const nodes = allNodes(machines)
    const days = (view.expiresAt - kit.clock.now()) / DAY
    if (!(days > 1) || view.isProtected || !nodes.length) return undefined
    return `${clusterName} has ${pluralize(nodes.length, 'machine')} and expires in ${pluralize(Math.floor(days), 'day')}.`
  } catch {
    return undefined
  }
}
