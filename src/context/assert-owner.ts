import { type Creator, foreignOwner, readCreator, runRepository } from '../decisions/state/owner.ts'
import type { AwsClients } from '../platform/aws/clients.ts'
import { ignoreErrors } from '../platform/aws/errors.ts'
import { findHybridNodes } from '../platform/aws/hybrid-nodes.ts'
import { findInstances } from '../platform/aws/instances.ts'
import { ignoreSkipped } from '../platform/aws/skip-outages.ts'
import { jobFiles } from '../platform/github/job-files.ts'
import { runUrl } from '../platform/github/run-url.ts'
import { UserError } from '../runtime/errors.ts'
import { settingOf } from '../runtime/next-step.ts'
import type { ClusterRef, Context } from './context.ts'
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
  const owner = foreignOwner(creator, caller, named)
  if (creator && owner)
    throw new ClusterOwnedError(
      `${cluster} belongs to ${owner}, not to ${named ?? run.repository}: it was created by ${runUrl(creator)}`,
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
