import { allow } from '../../decisions/permissions/permission.ts'
import { names } from '../../decisions/state/names.ts'

/**
 * What `images-bucket` needs, on the roles that load images and on those that delete the cluster. Presigned URLs carry the signer's right to
 * read. These statements are not in the table of permissions, because only the user knows the bucket.
 */
export const imagesBucketStatements = (bucket: string): object[] => [
  allow(
    ['s3:PutObject', 's3:AbortMultipartUpload', 's3:GetObject', 's3:DeleteObject'],
    `arn:*:s3:::${bucket}/*rke2-images/*`,
  ),
  allow('s3:GetEncryptionConfiguration', `arn:*:s3:::${bucket}`),
  allow('ssm:GetParameter', `arn:*:ssm:*:*:parameter${names.imageArchives('*')}/*`),
]
