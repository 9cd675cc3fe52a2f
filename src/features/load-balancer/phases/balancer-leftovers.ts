import { type Kind, oneByOne, resourceIds } from '../../../phases/leftovers/kind.ts'
import { deleteClassicBalancer, findClassicBalancers } from '../platform/classic-balancers.ts'
import { deleteLoadBalancer } from '../platform/network-balancer.ts'
import { findTaggedBalancers, findTaggedTargetGroups, tagElbResources } from '../platform/tagged-balancers.ts'
import { deleteTargetGroup } from '../platform/target-groups.ts'

const tag: Kind['tag'] = ({ elb }, resources, tags) => tagElbResources(elb, resourceIds(resources), tags)

/** The cluster's own load balancer, and those that Kubernetes created for Services. Their listeners are deleted with them. */
export const balancers: Kind = {
  name: 'load balancers',
  find: ({ elb }, search) => findTaggedBalancers(elb, search),
  remove: oneByOne(({ elb }, { id }) => deleteLoadBalancer(elb, id).then(() => true)),
  tag,
}

/** Only the AWS cloud provider of Kubernetes creates these, for Services, so none has our tags. */
export const classicBalancers: Kind = {
  name: 'classic load balancers',
  find: ({ classicElb }, search) => findClassicBalancers(classicElb, search),
  remove: oneByOne(({ classicElb }, { id }) => deleteClassicBalancer(classicElb, id).then(() => true)),
}

/** Target groups are in use until their load balancer is deleted. */
export const targetGroups: Kind = {
  name: 'target groups',
  find: ({ elb }, search) => findTaggedTargetGroups(elb, search),
  remove: oneByOne(({ elb }, { id }) => deleteTargetGroup(elb, id)),
  tag,
}
