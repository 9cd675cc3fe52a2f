import type { TeardownContext } from '../../context/teardown-context.ts'
import { findInstances } from '../../platform/aws/instances.ts'
import { type Leftover, matchesSearch, type Search } from '../../platform/aws/leftover.ts'
import { volumesBy } from '../../platform/aws/leftovers.ts'
import { describeError } from '../../runtime/errors.ts'

/**
 * Volumes that are attached to the cluster's machines, are not deleted with them, and have no cluster tag: the EBS CSI driver sets
 * one only when it is configured with the cluster's name. They may belong to anybody, so they are reported and not deleted. After
 * the machines are terminated nothing shows which cluster they belonged to.
 */
export async function untaggedVolumes(context: TeardownContext, search: Search): Promise<Leftover[]> {
  const { aws, cluster, log } = context
  try {
    const ids = (await findInstances(aws.ec2, { cluster })).map(({ id }) => id)
    const attached = await volumesBy(aws.ec2, 'attachment.instance-id', ids)
    return attached.filter(({ outlives, tags }) => outlives && !matchesSearch(tags, search))
  } catch (error) {
    // Continue with the teardown: the machines cost more than these volumes.
    log.warning(
      `untagged volumes of ${cluster} may remain, because the volumes of its machines could not be listed: ${describeError(error)}`,
    )
    return []
  }
}
