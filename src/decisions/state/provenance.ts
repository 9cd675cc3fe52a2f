/** What a controller inside some cluster has created in AWS. Times are in milliseconds since the epoch. */
interface Created {
  readonly id: string
  readonly createdAt?: number | undefined
  readonly vpcId?: string | undefined
}

/** When and where our cluster has existed. */
export interface Footprint {
  /** Its oldest resource; infinite if none has a time. */
  readonly since: number
  /** The VPCs of its security groups, and those that were created for it. */
  readonly vpcs: readonly string[]
  readonly ownVpcs: readonly string[]
  /** The volumes on its machines. */
  readonly attached: readonly string[]
}

/**
 * Kubernetes tags a resource with nothing but its cluster's name, which another cluster may have too. A resource is ours if it is on our
 * machine or in our own VPC. Otherwise its time and network must fit, and no other resource may show a namesake that it could belong to.
 * @param named all resources that have only the name
 */
export function createdByCluster(
  named: readonly Created[],
  { since, vpcs, ownVpcs, attached }: Footprint,
): (one: Created) => boolean {
  const isProven = ({ id, vpcId = '' }: Created) => attached.includes(id) || ownVpcs.includes(vpcId)
  const signsOf = ({ createdAt, vpcId }: Created) => [
    ...(createdAt !== undefined && Number.isFinite(since) ? [createdAt >= since] : []),
    ...(vpcId && vpcs.length ? [vpcs.includes(vpcId)] : []),
  ]
  const foreign = named.filter((one) => !isProven(one) && signsOf(one).includes(false))
  const hasNamesake = ({ vpcId }: Created) => foreign.some((other) => !vpcId || other.vpcId === vpcId)
  return (one) =>
    isProven(one) || (signsOf(one).length > 0 && signsOf(one).every(Boolean) && !hasNamesake(one))
}
