import type {
  $Command,
  S3Client,
  S3ClientResolvedConfig,
  S3ServiceException,
  ServiceInputTypes,
  ServiceOutputTypes,
} from '@aws-sdk/client-s3'
import { type S3Location, s3Url } from '../../decisions/values/s3-url.ts'
import { steadyNow } from '../../runtime/clock.ts'
import { messageOf, UserError } from '../../runtime/errors.ts'
import { thisStep } from '../../runtime/next-step.ts'
import type { Wait } from '../../runtime/wait-for.ts'
import { withRenewal } from './account.ts'
import { type CallOptions, withCallOptions } from './call-options.ts'
import type { AwsClients } from './clients.ts'
import { awsCode, isRetryable } from './errors.ts'
import { errorHint } from './explain-error.ts'
import { retry } from './retry.ts'

export interface S3Context
  extends Pick<Wait<unknown>, 'clock' | 'log' | 'signal'>,
    Pick<CallOptions, 'optionalSeconds'> {
  readonly aws: AwsClients
}

export const loadS3 = () => import('./s3-sdk.ts')

export type S3Command<
  Input extends ServiceInputTypes = ServiceInputTypes,
  Output extends ServiceOutputTypes = ServiceOutputTypes,
> = $Command<Input, Output, S3ClientResolvedConfig, ServiceInputTypes, ServiceOutputTypes>

/** A run's clients, and what it has learned about buckets. */
interface S3State {
  /** By region. */
  readonly clients: Map<string, Promise<S3Client>>
  /** By bucket. The SDK can follow a redirect too, but forgets the region, which a presigned URL needs. */
  readonly regions: Map<string, string>
  /** By bucket: until when S3 may deny that it exists, by `steadyNow`. */
  readonly newUntil: Map<string, number>
}

/** By the run's policy, which all variants of its clients share. */
const states = new WeakMap<AwsClients['policy'], S3State>()

function getState({ policy }: AwsClients): S3State {
  const state = states.get(policy) ?? { clients: new Map(), regions: new Map(), newUntil: new Map() }
  states.set(policy, state)
  return state
}

/** The run's own region, unless an earlier request has shown another one. */
export const bucketRegion = (aws: AwsClients, bucket: string): string =>
  getState(aws).regions.get(bucket) ?? aws.region

export function s3Client(aws: AwsClients, region: string): Promise<S3Client> {
  const { clients } = getState(aws)
  const client = clients.get(region) ?? loadS3().then(({ createClient }) => createClient(aws, region))
  clients.set(region, client)
  return client
}

// NoSuchBucket can follow a call that has found a new bucket (gchq/sleeper, issue 512; aws-ia/taskcat, issue 421).
const NEW_BUCKET_MS = 60_000

/** Lets `callS3` retry NoSuchBucket for a minute. */
export function markBucketNew({ aws, clock }: S3Context, bucket: string): void {
  getState(aws).newUntil.set(bucket, steadyNow(clock) + NEW_BUCKET_MS)
}

/** The parameters that name a bucket in a command. */
export const bucketInput = ({ bucket, owner }: S3Location) => ({ Bucket: bucket, ExpectedBucketOwner: owner })

// S3 refuses a change of a bucket while another one is under way.
const CONFLICT_SECONDS = 120

/**
 * Sends a command, and repeats it while the bucket is too new or is being changed.
 * @throws UserError with S3's code as `awsCode`
 */
export function callS3<Input extends ServiceInputTypes, Output extends ServiceOutputTypes>(
  context: S3Context,
  location: S3Location,
  command: S3Command<Input, Output>,
): Promise<Output> {
  const isEarly = (error: unknown) =>
    awsCode(error) === 'NoSuchBucket'
      ? steadyNow(context.clock) < (getState(context.aws).newUntil.get(location.bucket) ?? 0)
      : awsCode(error) === 'OperationAborted'
  return retryS3(context, location, isEarly, () => withRenewal(() => send(context, location, command)))
}

/** Repeats `attempt` for two minutes, after errors that the retry policy doesn't handle. */
export function retryS3<T>(
  context: S3Context,
  location: S3Location,
  shouldRetry: (error: unknown) => boolean,
  attempt: () => Promise<T>,
): Promise<T> {
  let cause: unknown
  const wait = { ...context, what: s3Url(location), withinSeconds: CONFLICT_SECONDS, next: '' }
  return retry({ ...wait, timeoutError: () => unavailable(cause) }, shouldRetry, () =>
    attempt().catch((error: unknown) => {
      cause = error
      throw error
    }),
  )
}

const unavailable = (cause: unknown) =>
  new UserError(`S3 keeps failing: ${messageOf(cause)}`, {
    code: 's3-unavailable',
    hint: `Check the connection to S3, and run ${thisStep()} again.`,
    cause,
  })

// A part of an upload takes this long with 1 Mbit/s. A connection without progress ends sooner.
const UPLOAD_TIMEOUT_MS = 300_000

/** The bucket's region, if an error of the SDK names it. */
export const regionIn = (error: unknown): string | undefined =>
  (error as Partial<S3ServiceException> | undefined)?.$response?.headers['x-amz-bucket-region']

/** Follows a redirect to the bucket's region. */
async function send<Input extends ServiceInputTypes, Output extends ServiceOutputTypes>(
  { aws, signal, optionalSeconds }: S3Context,
  location: S3Location,
  command: S3Command<Input, Output>,
): Promise<Output> {
  const options = {
    ...(signal && { abortSignal: signal }),
    ...('Body' in command.input && { requestTimeout: UPLOAD_TIMEOUT_MS }),
  }
  const ofPolicy = { signal, optionalSeconds, maySkip: aws.maySkipS3 }
  const sendTo = async (region: string) =>
    withCallOptions(await s3Client(aws, region), ofPolicy).send(command, options)
  const tried = bucketRegion(aws, location.bucket)
  return sendTo(tried)
    .catch((error: unknown) => {
      const region = regionIn(error)
      if (!region || region === tried) throw error
      getState(aws).regions.set(location.bucket, region)
      return sendTo(region)
    })
    .catch((error) => {
      const explained = explainRefusal(location, error)
      signal?.throwIfAborted()
      throw isRetryable(error) ? unavailable(explained) : explained
    })
}

const HINTS: Readonly<Record<string, string>> = {
  NoSuchBucket: 'Check the name of the bucket. To create one: aws s3 mb s3://NAME',
  AccessDenied:
    'Add policies/backup.json, with the bucket’s name, to this run’s role. The bucket policy and the KMS key policy must also allow access.',
  InvalidObjectState:
    'A lifecycle rule archived the object. Restore it with aws s3api restore-object, or choose a newer one.',
}

// The response to HEAD has no body with a code, and neither has a proxy's error page.
const CODES: Readonly<Record<number, string>> = { 403: 'AccessDenied', 404: 'NotFound' }

/** Returns any error other than a refusal unchanged. */
function explainRefusal(
  location: S3Location,
  error: Error & Partial<S3ServiceException> & { Code?: string },
) {
  const status = error.$response?.statusCode ?? 0
  if (status < 300) return error
  if (!error.Code) Object.assign(error, { name: CODES[status] ?? `HTTP ${status}`, message: '' })
  // Only the cluster's own bucket has a known owner, and it has nothing to do with backups.
  const known = location.owner ? undefined : HINTS[error.name]
  const hint = known ?? errorHint(error) ?? `Check that this works: aws s3 ls ${s3Url(location)}`
  return new UserError([s3Url(location), error.name, error.message].filter(Boolean).join(': '), {
    code: 's3-request-failed',
    hint,
    cause: error,
  })
}
