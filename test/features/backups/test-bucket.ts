import { buffer } from 'node:stream/consumers'
import { S3 } from '@aws-sdk/client-s3'

interface Account {
  readonly endpoint: string
  readonly accessKeyId: string
  readonly secretAccessKey: string
}

/** A user's own client for a local cloud. It keeps no connection open, which would delay the end of a test. */
export const userClient = ({ endpoint, ...credentials }: Account, region = 'eu-west-1') =>
  new S3({
    endpoint,
    region,
    credentials,
    forcePathStyle: true,
    requestHandler: { httpAgent: { keepAlive: false } },
  })

/** Creates a bucket in a local cloud, as its user would. */
export async function createBucket(account: Account, Bucket: string, region?: string) {
  const s3 = userClient(account, region)
  await s3.createBucket({ Bucket })
  return {
    put: (Key: string, Body: Buffer | string) => s3.putObject({ Bucket, Key, Body }),
    get: async (Key: string) => buffer((await s3.getObject({ Bucket, Key })).Body),
    /** Makes a KMS key the default, and refuses uploads that don't name it. */
    async demandKey() {
      const rule = {
        ApplyServerSideEncryptionByDefault: { SSEAlgorithm: 'aws:kms', KMSMasterKeyID: KMS_KEY },
      }
      await s3.putBucketEncryption({ Bucket, ServerSideEncryptionConfiguration: { Rules: [rule] } })
      await s3.putBucketPolicy({ Bucket, Policy: DEMANDS_KMS })
    },
    async keys(Prefix: string) {
      const { Contents = [] } = await s3.listObjectsV2({ Bucket, Prefix })
      return Contents.map(({ Key }) => Key)
    },
  }
}

export const KMS_KEY = 'arn:aws:kms:eu-west-1:123456789012:key/1234abcd-12ab-34cd-56ef-1234567890ab'

/** A bucket policy that refuses uploads whose headers don't name the key. */
export const DEMANDS_KMS = JSON.stringify({
  Statement: [
    { Null: { 's3:x-amz-server-side-encryption': 'true' } },
    { StringNotEquals: { 's3:x-amz-server-side-encryption-aws-kms-key-id': KMS_KEY } },
  ].map((Condition) => ({
    Effect: 'Deny',
    Principal: '*',
    Action: 's3:PutObject',
    Resource: '*',
    Condition,
  })),
})
