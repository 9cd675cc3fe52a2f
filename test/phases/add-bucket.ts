import type { Bucket } from '../../local-cloud/src/simulated-aws/world/bucket.ts'
import type { World } from '../../local-cloud/src/simulated-aws/world/world.ts'
import { BUCKET_FOLDER, bucketName } from '../../src/decisions/state/bucket-name.ts'
import { type Tags, tagKeys, timeTag } from '../../src/decisions/state/tags.ts'

/** That of the cluster shop. */
export const BUCKET = 'rke2-shop-123456789012-eu-west-1-an'

/** The bucket of a cluster, with an archive and an unfinished upload. */
export function addBucket(
  world: World,
  cluster: string,
  tags: Tags = { [tagKeys.cluster]: cluster, [tagKeys.expiresAt]: timeTag(world.clock.now()) },
): Bucket {
  const key = `${BUCKET_FOLDER}/images/a.tar`
  const bucket = {
    region: world.region,
    tags,
    objects: new Map([[key, { body: Buffer.from('x'), etag: '""', modified: new Date(0) }]]),
    uploads: new Map([['1', { key, encryption: undefined, parts: new Map() }]]),
  }
  world.buckets.set(bucketName(cluster, world), bucket)
  return bucket
}
