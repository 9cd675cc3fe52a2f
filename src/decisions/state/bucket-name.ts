/** The folder of a cluster's bucket that holds all of its objects. Rights and deletion are limited to it, so no user should choose this name. */
export const BUCKET_FOLDER = 'rke2-action.tmp'

export const BUCKET_PREFIX = 'rke2-'

interface BucketAccount {
  readonly account: string
  readonly region: string
}

// Only this account can create a bucket with this suffix (S3 user guide, "Namespaces for general purpose buckets").
const suffixOf = ({ account, region }: BucketAccount) => `-${account}-${region}-an`

/** S3 allows 63 characters, which the longest name of a cluster reaches in a region such as ap-southeast-1. */
export const bucketName = (cluster: string, account: BucketAccount): string =>
  `${BUCKET_PREFIX}${cluster}${suffixOf(account)}`

/** The cluster that a bucket is named after. Only its tag proves that it belongs to that cluster. */
export const clusterOfBucket = (bucket: string, account: BucketAccount): string | undefined =>
  new RegExp(`^${BUCKET_PREFIX}(.+)${suffixOf(account)}$`).exec(bucket)?.[1]
