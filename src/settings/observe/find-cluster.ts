import type { OpenedContext } from '../../context/context.ts'
import { needingOnlyEc2 } from '../../context/needing-only-ec2.ts'
import { readProgress } from '../../context/progress.ts'
import { askServers } from '../../context/running-versions.ts'
import { type ClusterView, hasEverRun } from '../../decisions/state/cluster-view.ts'
import { names } from '../../decisions/state/names.ts'
import type { ClusterNodes } from '../../decisions/state/nodes.ts'
import type { StartProgress } from '../../decisions/state/start-progress.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import { optionalClients } from '../../platform/aws/call-options.ts'
import { parameterTags } from '../../platform/aws/parameters.ts'
import { readSettings } from '../../platform/aws/settings.ts'
import { skipOutages } from '../../platform/aws/skip-outages.ts'
import { surveyCluster } from '../../platform/aws/survey.ts'
import { findRecords } from '../../platform/nodes/repair-scripts.ts'
import { step } from '../../runtime/next-step.ts'
import type { FoundCluster } from '../resolve/observed.ts'

export interface ClusterState extends Omit<FoundCluster, 'applied'> {
  /** The tags of its join token; undefined if it has none. */
  readonly token: Tags | undefined
}

/** A cluster's resources and stored settings, and how far it has come. */
export async function findCluster(context: OpenedContext, needsRoles: boolean): Promise<ClusterState> {
  const { aws, spec } = context
  const forSurvey = needsRoles
    ? needingOnlyEc2({ aws, cluster: spec.clusterName }, ['iam'])
    : skipOutages(aws, ['iam'])
  const [stored, nodes, { view }, recorded] = await Promise.all([
    readSettings(aws.ssm, spec.clusterName),
    context.nodes(),
    surveyCluster(forSurvey, spec.clusterName, { forOthers: optionalClients(aws) }),
    readProgress(context),
  ])
  // A list of parameters may lack a new one.
  const tags = view.token ?? (await parameterTags(aws.ssm, names.token(spec.clusterName)))
  const token = view.token ?? (Object.keys(tags).length ? tags : undefined)
  const progress = await findProgress(context, recorded, { view: { ...view, token }, nodes })
  return { stored, nodes, view, token, ...progress }
}

/** How far the cluster has really come. One without a stored kubeconfig may not be new: somebody may have deleted the parameter. */
async function findProgress(
  context: OpenedContext,
  recorded: StartProgress,
  { view, nodes }: { view: ClusterView; nodes: ClusterNodes },
): Promise<Pick<FoundCluster, 'progress' | 'mayHaveRun'>> {
  if (recorded !== 'new') return { progress: recorded, mayHaveRun: false }
  const published = (await askServers(context, nodes, findRecords())).map(({ hasPublished }) => hasPublished)
  const hasRun = hasEverRun(view, { servers: nodes.servers.length, published })
  if (!hasRun) return { progress: 'new', mayHaveRun: hasRun === undefined }
  context.log.notice(
    `the parameter ${names.kubeconfig(view.name)} is missing, although the cluster has run. ${step('cluster')} reads it back from a server`,
  )
  return { progress: 'started', mayHaveRun: false }
}
