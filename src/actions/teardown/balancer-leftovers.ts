import { sources } from '../../platform/aws/survey.ts'
import { deleteClassicBalancer, findClassicBalancers } from '../../platform/balancer/classic-balancers.ts'
import {
  explainDeletionProtection,
  liftDeletionProtection,
} from '../../platform/balancer/deletion-protection.ts'
import { deleteLoadBalancer } from '../../platform/balancer/network-balancer.ts'
import { tagElbResources, untagElbResources } from '../../platform/balancer/tagged-balancers.ts'
import { deleteTargetGroup } from '../../platform/balancer/target-groups.ts'
import { type Kind, oneByOne, resourceIds } from './kind.ts'

const tagged: Pick<Kind, 'tag' | 'untag'> = {
  tag: ({ elb }, resources, tags) => tagElbResources(elb, resourceIds(resources), tags),
  untag: ({ elb }, resources, keys) => untagElbResources(elb, resourceIds(resources), keys),
}

/** The cluster's own load balancer, and those that Kubernetes created for Services. Their listeners are deleted with them. */
export const balancers: Kind = {
  ...sources.balancers,
  remove: oneByOne(async (aws, { id }, { reason }) => {
    // A pull request can set the protection itself. The deletion reports what still prevents it.
    if (reason.because === 'too old') await liftDeletionProtection(aws, id).catch(() => undefined)
    await deleteLoadBalancer(aws.elb, id).catch((error: unknown) => {
      throw explainDeletionProtection(aws, id, error)
    })
    return true
  }),
  ...tagged,
}

/** Only the AWS cloud provider of Kubernetes creates these, for Services, so none has our tags. */
export const classicBalancers: Kind = {
  name: 'classic load balancers',
  find: ({ classicElb }, search) => findClassicBalancers(classicElb, search),
  remove: oneByOne(({ classicElb }, { id }) => deleteClassicBalancer(classicElb, id).then(() => true)),
}

/** Target groups are in use until their load balancer is deleted. */
export const targetGroups: Kind = {
  ...sources.targetGroups,
  remove: oneByOne(({ elb }, { id }) => deleteTargetGroup(elb, id)),
  ...tagged,
}
