/** An object or a folder in S3. */
export interface S3Location {
  readonly bucket: string
  /** Without slashes at its ends; empty for the whole bucket. */
  readonly key: string
  /** The account that must own the bucket. */
  readonly owner?: string
}

// The key becomes part of an IAM policy, in which *, ? and $ have a meaning.
const S3_URL = /^s3:\/\/([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])((?:\/(?!\.\.?(?:\/|$))[\w.+=@:-]+)*)\/?$/

/** Undefined for anything but `s3://BUCKET[/KEY]`. */
export function parseS3Url(text: string): S3Location | undefined {
  const [, bucket, path = ''] = (text.length <= 900 && S3_URL.exec(text)) || []
  return bucket ? { bucket, key: path.slice(1) } : undefined
}

export const s3UrlFault = (text: string): string | undefined =>
  parseS3Url(text)
    ? undefined
    : 'expected s3://BUCKET/FOLDER, with letters, digits and . _ - + = @ : in the path'

export const s3Url = ({ bucket, key }: S3Location): string => `s3://${bucket}${key && `/${key}`}`
