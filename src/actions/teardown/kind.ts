import type { Permit } from '../../context/destroy.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import type { Leftover } from '../../platform/aws/leftover.ts'
import { tagResources, untagResources } from '../../platform/aws/leftovers.ts'
import type { ResourceSource } from '../../platform/aws/survey.ts'
import { batches } from '../../runtime/batches.ts'
import type { RunEvent } from '../../runtime/events.ts'

/** The result of one attempt to delete resources. */
export interface Removal {
  /** Resources that are still in use: a later attempt may succeed. */
  readonly held: readonly Leftover[]
  /** Errors of resources that can't be deleted. */
  readonly failures: readonly unknown[]
}

/** A kind of AWS resource that a cluster has: how it is found, tagged and deleted. */
export interface Kind extends ResourceSource {
  /** The log message before the deletion; default `deleting <names>`. */
  describeDeletion?(resources: readonly Leftover[]): string
  /** The event that is logged with the deletion. */
  event?(resources: readonly Leftover[], state: 'deleting' | 'deleted'): RunEvent
  /** Undefined when AWS deletes this kind together with another. */
  remove?(aws: AwsClients, resources: readonly Leftover[], permit: Permit): Promise<Removal>
  /** Adds tags. Undefined when AWS accepts none after creation, or we create none of this kind. */
  tag?(aws: AwsClients, resources: readonly Leftover[], tags: Tags): Promise<void>
  /** Removes tags. Defined if `tag` is. */
  untag?(aws: AwsClients, resources: readonly Leftover[], keys: readonly string[]): Promise<void>
  /** Whether running machines block the deletion of this kind. */
  readonly heldByMachines?: boolean
  /** Set if a resource that is still in use after this time will stay so. */
  readonly giveUp?: { readonly afterSeconds: number; error(held: readonly Leftover[]): Error }
  /** What blocks the deletion of a resource, for the error message. */
  holders?(aws: AwsClients, resource: Leftover): Promise<readonly string[]>
}

// AWS would throttle more concurrent calls.
const CONCURRENCY = 20

/** Deletes one resource per call. `removeOne` returns false for a resource that is still in use. A failure does not stop the others. */
export const oneByOne =
  (
    removeOne: (aws: AwsClients, resource: Leftover, permit: Permit) => Promise<boolean>,
  ): NonNullable<Kind['remove']> =>
  async (aws, resources, permit) => {
    const held: Leftover[] = []
    const failures: unknown[] = []
    for (const batch of batches(resources, CONCURRENCY)) {
      const settled = await Promise.allSettled(batch.map((resource) => removeOne(aws, resource, permit)))
      settled.forEach((result, index) => {
        const resource = batch[index]
        if (result.status === 'rejected') failures.push(result.reason)
        else if (!result.value && resource) held.push(resource)
      })
    }
    return { held, failures }
  }

export const resourceIds = (resources: readonly Leftover[]): string[] => resources.map(({ id }) => id)

/** Any EC2 resource is tagged by its id. */
export const taggedInEc2: Pick<Kind, 'tag' | 'untag'> = {
  tag: ({ ec2 }, resources, tags) => tagResources(ec2, resourceIds(resources), tags),
  untag: ({ ec2 }, resources, keys) => untagResources(ec2, resourceIds(resources), keys),
}
