import { names } from '../decisions/state/names.ts'
import { type Creator, foreignOwner, readCreator, runRepository } from '../decisions/state/owner.ts'
import { tagKeys } from '../decisions/state/tags.ts'
import type { AwsClients } from '../platform/aws/clients.ts'
import { ignoreErrors } from '../platform/aws/errors.ts'
import { findHybridNodes } from '../platform/aws/hybrid-nodes.ts'
import { findInstances } from '../platform/aws/instances.ts'
import { parameterTags, readSecret, tagParameter } from '../platform/aws/parameters.ts'
import { ignoreSkipped } from '../platform/aws/skip-outages.ts'
import { jobFiles } from '../platform/github/job-files.ts'
import { runUrl } from '../platform/github/run-url.ts'
import { firstLineOf, UserError } from '../runtime/errors.ts'
import { settingOf } from '../runtime/next-step.ts'
import type { ClusterRef, Context, ResolvedContext } from './context.ts'
import { fetchFirstTags } from './ownership.ts'

type OwnerContext = Pick<
  Context<ClusterRef & { readonly clusterOwner?: string | undefined }>,
  'aws' | 'clock' | 'env' | 'run' | 'signal' | 'spec'
>

/** The cluster of this name is another repository's, so no advice may be about it. */
export class ClusterOwnedError extends UserError {}

/**
 * Keeps a run out of another repository's cluster, whose name it may have chosen by accident. Changes nothing in AWS.
 * @throws ClusterOwnedError unless this step or an earlier one of its job has named the owner
 */
export async function assertOwner(context: OwnerContext): Promise<void> {
  const { aws, env = {}, run, spec } = context
  const caller = { run: run.id, repository: run.repository }
  const { clusterName: cluster } = spec
  const named = namedOwner(context)
  if (!runRepository(caller) && !named) return
  const creator = await findCreator(aws, cluster)
  const adopter = creator && !runRepository(creator) ? await findAdopter(aws, cluster) : undefined
  const owner = foreignOwner(adopter ?? (creator && runRepository(creator)), caller, named)
  if (creator && owner)
    throw new ClusterOwnedError(
      `${cluster} belongs to ${owner}, not to ${named ?? run.repository}: ${adopter ? 'that repository was the first to change it' : `it was created by ${runUrl(creator)}`}`,
      {
        code: 'cluster-owned',
        hint: `Nothing was changed. For a cluster of your own, choose another cluster-name. If you do mean this one, or your repository was renamed, set ${settingOf('cluster-owner', owner)}.`,
      },
    )
  if (spec.clusterOwner) jobFiles.owner(cluster).tryWrite(env, { owner: spec.clusterOwner })
}

export const namedOwner = ({ env = {}, spec }: Pick<OwnerContext, 'env' | 'spec'>): string | undefined =>
  spec.clusterOwner ?? jobFiles.owner(spec.clusterName).tryRead(env)?.owner

const DENIED = ['AccessDenied', 'UnauthorizedOperation']

/** The run that created a cluster. Its machines are asked first, because a role that only connects or verifies may read nothing else. */
export async function findCreator(aws: AwsClients, cluster: string): Promise<Creator | undefined> {
  const [instance] = await findInstances(aws.ec2, { cluster })
  const machine =
    instance ?? (await ignoreErrors(DENIED, findHybridNodes(aws.ssm, { cluster })).catch(ignoreSkipped))?.[0]
  return readCreator(machine?.tags) ?? readCreator(await ignoreErrors(DENIED, fetchFirstTags(aws, cluster)))
}

/** A role that only connects may not read it. */
async function findAdopter(aws: AwsClients, cluster: string): Promise<string | undefined> {
  const tags = await ignoreErrors(DENIED, parameterTags(aws.ssm, names.token(cluster))).catch(ignoreSkipped)
  return tags?.[tagKeys.adoptedBy]
}

/** Gives a cluster that no repository has created to that of this run, unless another one came first. A failure is only a warning. */
export async function adoptCluster({
  aws,
  changes: { view },
  log,
  run,
  signal,
  spec,
}: ResolvedContext): Promise<void> {
  const repository = runRepository({ run: run.id, repository: run.repository })
  if (!repository || signal.aborted || view.token?.[tagKeys.adoptedBy] || view.owners.every(runRepository))
    return
  const { clusterName: cluster } = spec
  try {
    const creator = await findCreator(aws, cluster)
    if (!creator || runRepository(creator) || !(await readSecret(aws.ssm, names.token(cluster)))) return
    await tagParameter(aws.ssm, names.token(cluster), { [tagKeys.adoptedBy]: repository })
    log.notice(`${cluster} now belongs to ${repository}. Other repositories need cluster-owner to use it`)
  } catch (error) {
    signal.throwIfAborted()
    log.warning(`${cluster} still has no owner, so any repository may use it: ${firstLineOf(error)}`)
  }
}
