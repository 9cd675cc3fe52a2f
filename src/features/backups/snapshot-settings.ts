import type { Context, ResolvedContext } from '../../context/context.ts'
import { mergeSettings, serverInput } from '../../decisions/rke2/rke2-settings.ts'
import { isAwsHost } from '../../decisions/values/partitions.ts'
import { awsCode } from '../../platform/aws/errors.ts'
import { canFallBack } from '../../platform/aws/fallback.ts'
import { findBucketRegion } from '../../platform/aws/s3.ts'
import { compact } from '../../runtime/compact.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { step } from '../../runtime/next-step.ts'
import { settingsError } from '../../settings/table/settings.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'

// RKE2 starts with any of these settings, and only logs that its snapshots don't reach S3 (k3s-io/k3s, pkg/etcd/s3/s3.go).

type S3Settings = Readonly<Record<string, string | undefined>>
type Fault = readonly [key: string, fault: string]

const DEFAULT_REGION = 'us-east-1'

const s3Settings = ({ rke2Config, rke2ServerConfig }: ClusterSpec): S3Settings =>
  Object.fromEntries(
    Object.entries(mergeSettings(rke2Config, rke2ServerConfig))
      .filter(([key]) => key.startsWith('etcd-s3'))
      .map(([key, value]) => [key, String(value)] as const)
      .toSorted(([one], [other]) => one.localeCompare(other)),
  )

/**
 * Refuses settings with which RKE2 uploads no snapshot. A running cluster that has them already gets warnings, so that it can still be repaired.
 * @throws UserError with all faults
 */
export async function assertSnapshotsCanArrive(context: ResolvedContext): Promise<void> {
  const { changes, log, spec } = context
  const settings = s3Settings(spec)
  if (settings['etcd-s3'] === 'false') return
  const written = writtenFaults(settings)
  const found = written.length ? written : await findBucketFaults(context, settings)
  const faults = found.map(([key, fault]) => ({
    input: serverInput(spec.rke2ServerConfig, key, ...Object.keys(settings)),
    message: `"${key}" ${fault}`,
  }))
  const isAsBefore =
    changes.progress === 'started' &&
    changes.formers.some((former) => JSON.stringify(s3Settings(former)) === JSON.stringify(settings))
  if (faults.length && !isAsBefore) throw settingsError(faults)
  for (const { input, message } of faults)
    log.warning(`no snapshot reaches S3. ${input}: ${message}. To change settings, run ${step('upgrade')}`)
}

function writtenFaults(settings: S3Settings): Fault[] {
  const {
    'etcd-s3-bucket': bucket,
    'etcd-s3-endpoint': endpoint,
    'etcd-s3-folder': folder,
    'etcd-s3-proxy': proxy,
  } = settings
  const destination = ['etcd-s3-bucket', 'etcd-s3-config-secret'].find((key) => settings[key])
  return compact<Fault>([
    destination && !settings['etcd-s3'] && [destination, 'has no effect without etcd-s3: true. Add that'],
    bucket?.includes('/') && [
      'etcd-s3-bucket',
      'must be only the bucket’s name. Put a path into etcd-s3-folder',
    ],
    endpoint &&
      /\/./.test(endpoint) && [
        'etcd-s3-endpoint',
        `must be a host, without a scheme or a path: ${endpoint.replace(/^\w+:\/\//, '').replace(/\/.*/, '')}${endpoint.startsWith('http:') ? '. For HTTP, add etcd-s3-insecure: true' : ''}`,
      ],
    folder?.startsWith('/') && [
      'etcd-s3-folder',
      'must not begin with a slash, which would become part of each key',
    ],
    proxy &&
      proxy !== 'none' &&
      !proxy.includes('://') && [
        'etcd-s3-proxy',
        'must be a URL with a scheme, such as http://proxy:3128, or none',
      ],
  ])
}

/** Asks S3 for the bucket, unless it is in another store. */
async function findBucketFaults(context: Context, settings: S3Settings): Promise<Fault[]> {
  const { 'etcd-s3-bucket': bucket, 'etcd-s3-endpoint': endpoint, 'etcd-s3-region': given } = settings
  if (!bucket || (endpoint && !isAwsHost(endpoint.replace(/[:/].*/, '')))) return []
  try {
    const region = await findBucketRegion({ ...context, optionalSeconds: 0 }, bucket)
    if (region === (given ?? DEFAULT_REGION)) return []
    const used = given ?? `${DEFAULT_REGION} by default`
    return [
      [
        'etcd-s3-region',
        `is ${used}, but the bucket ${bucket} is in ${region}. Set etcd-s3-region: ${region}`,
      ],
    ]
  } catch (error) {
    if (awsCode(error) === 'NoSuchBucket')
      return [
        ['etcd-s3-bucket', `is ${bucket}, which does not exist. Create that bucket, or correct the name`],
      ]
    if (!canFallBack(error, context.signal)) throw error
    context.log.info(`could not check the bucket ${bucket}: ${firstLineOf(error)}`)
    return []
  }
}
