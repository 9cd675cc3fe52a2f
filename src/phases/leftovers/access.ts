import { names, OWN_PATH, roleNames } from '../../decisions/state/names.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import {
  deleteActivation,
  deregister,
  findActivations,
  findHybridNodes,
} from '../../features/own-machines/platform/hybrid-nodes.ts'
import {
  deleteOwnInstanceProfile,
  ownInstanceProfile,
  tagOwnInstanceProfile,
} from '../../platform/aws/own-instance-profile.ts'
import {
  deleteParameters,
  findParameters,
  parameterTags,
  tagParameter,
} from '../../platform/aws/parameters.ts'
import { describeRoleAndProfile, findClusterRoles } from '../../platform/aws/roles.ts'
import { type Kind, oneByOne, resourceIds } from './kind.ts'

/** The join token, the kubeconfig and the settings. */
export const parameters: Kind = {
  name: 'parameters',
  async find({ ssm }, { cluster }) {
    const paths = cluster ? [names.parameters(cluster), names.settings(cluster)] : [OWN_PATH]
    const found = (await Promise.all(paths.map((path) => findParameters(ssm, path)))).flat()
    const tagged = found.map(async (id) => ({ id, name: id, tags: await parameterTags(ssm, id) }))
    // The path names the cluster; a parameter that a node has just stored may have no tags yet.
    return (await Promise.all(tagged)).filter(({ tags }) => cluster || tags[tagKeys.cluster])
  },
  async remove({ ssm }, resources, permit) {
    // Only this parameter records what the cluster has put into a bucket of the user's.
    for (const { id, tags } of resources) {
      const cluster = tags[tagKeys.cluster] ?? ''
      if (id === `${names.imageArchives(cluster)}/1`) await permit.deleteUserArchives(cluster)
    }
    await deleteParameters(ssm, resourceIds(resources))
    return { held: [], failures: [] }
  },
  async tag({ ssm }, resources, tags) {
    for (const { id } of resources) await tagParameter(ssm, id, tags)
  },
}

/** Each role of a cluster has an instance profile with the same name. */
export const roles: Kind = {
  name: 'IAM roles and profiles',
  async find({ iam, region }, { cluster }) {
    if (cluster) {
      const found = Object.values(roleNames(cluster, region)).map(async (id) => {
        const own = await ownInstanceProfile(iam, id, cluster)
        const parts = describeRoleAndProfile(id, own)
        return parts.length ? [{ id, name: parts.join(' and '), tags: { ...own.profile, ...own.role } }] : []
      })
      return (await Promise.all(found)).flat()
    }
    const here = (await findClusterRoles(iam, region)).filter(({ name, tags }) =>
      Object.values(roleNames(tags[tagKeys.cluster] ?? '', region)).includes(name),
    )
    return here.map(({ name, tags }) => ({ id: name, name: `role ${name}`, tags }))
  },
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
    for (const { id, tags: own } of resources)
      await tagOwnInstanceProfile(iam, id, { cluster: own[tagKeys.cluster] ?? '', tags })
  },
  // Names no single holder, because finding it would take permissions that nothing else needs.
  holders: async (_, { id }) => [
    `a policy or an instance profile that somebody else attached: check aws iam list-attached-role-policies, list-role-policies and list-instance-profiles-for-role, each with --role-name ${id}`,
  ],
}

/** Deleted before the hybrid nodes, so that no more can register. */
export const activations: Kind = {
  name: 'activations',
  find: ({ ssm }, search) => findActivations(ssm, search),
  remove: oneByOne(({ ssm }, { id }) => deleteActivation(ssm, id)),
}

/** Machines outside EC2: only their registration is deleted. */
export const hybridNodes: Kind = {
  name: 'hybrid nodes',
  find: ({ ssm }, search) => findHybridNodes(ssm, search),
  remove: oneByOne(({ ssm }, { id }) => deregister(ssm, id)),
}
