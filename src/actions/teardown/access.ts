import { names } from '../../decisions/state/names.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { deleteActivation, deregister } from '../../platform/aws/hybrid-nodes.ts'
import {
  deleteOwnInstanceProfile,
  tagOwnInstanceProfile,
  untagOwnInstanceProfile,
} from '../../platform/aws/own-instance-profile.ts'
import { deleteParameters, tagParameter, untagInSsm } from '../../platform/aws/parameters.ts'
import { unknownAttachmentsError } from '../../platform/aws/role-attachments.ts'
import { sources } from '../../platform/aws/survey.ts'
import { UserError } from '../../runtime/errors.ts'
import { step } from '../../runtime/next-step.ts'
import { type Kind, oneByOne, resourceIds } from './kind.ts'

const archivesRemain = (cluster: string) =>
  new UserError(
    `the list of archives stays, because images-bucket still has some in rke2-images/${cluster}/`,
    {
      code: 'resources-left',
      hint: `Give the role policies/images-bucket.json. Or delete the archives yourself, and run ${step('teardown')}.`,
    },
  )

/** The join token, the kubeconfig and the settings. */
export const parameters: Kind = {
  ...sources.parameters,
  async remove({ ssm }, resources, permit) {
    // Only the list of image archives records what the cluster has put into a bucket of the user's.
    const cluster = resources
      .map(({ id, tags }) => ({ id, name: tags[tagKeys.cluster] ?? '' }))
      .find(({ id, name }) => id === `${names.imageArchives(name)}/1`)?.name
    const hasArchives = cluster !== undefined && !(await permit.deleteUserArchives(cluster))
    // Nobody reads the warnings of a sweep, so it fails, and leaves the list for the next one.
    const keepsList = hasArchives && permit.reason.because === 'expired'
    const isKept = (id: string) => keepsList && id.startsWith(`${names.imageArchives(cluster)}/`)
    await deleteParameters(
      ssm,
      resourceIds(resources).filter((id) => !isKept(id)),
    )
    return { held: [], failures: keepsList ? [archivesRemain(cluster)] : [] }
  },
  async tag({ ssm }, resources, tags) {
    for (const { id } of resources) await tagParameter(ssm, id, tags)
  },
  async untag({ ssm }, resources, keys) {
    for (const { id } of resources) await untagInSsm(ssm, 'Parameter', id, keys)
  },
}

/** Each role of a cluster has an instance profile with the same name. */
export const roles: Kind = {
  ...sources.roles,
  remove: oneByOne(({ iam }, { id, tags }, { reason }) =>
    // Nobody watches a sweep, and another inline policy must not let a role outlive its cluster.
    deleteOwnInstanceProfile(
      iam,
      id,
      tags[tagKeys.cluster] ?? '',
      ['expired', 'too old'].includes(reason.because),
    ),
  ),
  async tag({ iam }, resources, tags) {
    for (const { id, tags: current } of resources)
      await tagOwnInstanceProfile(iam, id, { cluster: current[tagKeys.cluster] ?? '', tags })
  },
  async untag({ iam }, resources, keys) {
    for (const { id, tags } of resources)
      await untagOwnInstanceProfile(iam, id, { cluster: tags[tagKeys.cluster] ?? '', keys })
  },
  // Only IAM's eventual consistency is worth a wait.
  giveUp: { afterSeconds: 60, error: (held) => unknownAttachmentsError(resourceIds(held)) },
}

/** Deleted before the hybrid nodes, so that no more can register. */
export const activations: Kind = {
  ...sources.activations,
  remove: oneByOne(({ ssm }, { id }) => deleteActivation(ssm, id)),
}

/** Machines outside EC2: only their registration is deleted. */
export const hybridNodes: Kind = {
  ...sources.hybridNodes,
  remove: oneByOne(({ ssm }, { id }) => deregister(ssm, id)),
}
