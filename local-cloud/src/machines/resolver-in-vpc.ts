import type { Store } from './store.ts'

/**
 * Whether machines ask a resolver with an address of their VPC. RKE2 gives pods 8.8.8.8 in place of a link-local one (k3s, isValidNameserver).
 * The address needs NAT, which a cloud without root may lack.
 */
export const hasResolverInVpc = ({ hasUplink, hostResources }: Pick<Store, 'hasUplink' | 'hostResources'>) =>
  Boolean(hasUplink || hostResources)
