import { setupTags } from '../decisions/permissions/repository.ts'
import type { Tags } from '../decisions/state/tags.ts'

/** The tags of a stack's role. The budget of 2db64cd4 doesn't limit load balancers, and has no tags for them. */
export const withBalancerLimits = (tags: Tags): Tags => ({
  [setupTags.publicBalancer]: 'true',
  [setupTags.balancerSubnets]: 'any',
  ...tags,
})
