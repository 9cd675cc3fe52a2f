import { DescribeImagesCommand, type EC2Client } from '@aws-sdk/client-ec2'
import { GetParameterCommand } from '@aws-sdk/client-ssm'
import { type ImageDisks, minRootGib } from '../../decisions/machines/disks.ts'
import { throwAll, UserError } from '../../runtime/errors.ts'
import { step } from '../../runtime/next-step.ts'
import {
  type Architecture,
  architectureOf,
  imageParameter,
  lacksSsmAgent,
} from '../../settings/values/machine-image.ts'
import type { AwsClients } from './clients.ts'
import { disksOfImage } from './disk-mapping.ts'
import { ignoreErrors } from './errors.ts'

export interface Image extends ImageDisks {
  readonly id: string
  readonly architecture: Architecture
  /** Set for an image that has RKE2 installed: what it was made from, and when. */
  readonly baked?: { readonly from: string; readonly at: string }
}

interface FindImageOptions {
  readonly image: string
  readonly architecture: Architecture
  readonly rootGib: number
}

interface ImageDescription extends Image {
  /** Empty if it has none. */
  readonly name: string
  /** Whether every account can use it. */
  readonly isPublic: boolean
}

/**
 * Finds the image for an architecture. A public parameter changes with each release, so it is resolved once for all nodes.
 * @throws UserError if the image does not exist in this region, has another architecture, or needs a larger root volume
 */
export async function findImage(aws: AwsClients, options: FindImageOptions): Promise<Image> {
  const { image, architecture } = options
  const parameter = imageParameter(image, architecture)
  const id = parameter ? await parameterValue(aws, parameter) : image
  const found = await fetchImage(aws.ec2, id)
  const faults = [missingAgentFault(found), architectureFault(found, options), rootSizeFault(found, options)]
  throwAll(faults.filter(Boolean))
  const { rootDevice, disks } = found
  return { id, architecture, rootDevice, disks }
}

async function parameterValue(aws: AwsClients, name: string): Promise<string> {
  const answer = await ignoreErrors(
    ['ParameterNotFound'],
    aws.ssm.send(new GetParameterCommand({ Name: name })),
  )
  if (answer?.Parameter?.Value) return answer.Parameter.Value
  throw new UserError(`${aws.region} has no image ${name}`, {
    code: 'image-missing',
    hint: 'Use another image, or an image id (ami-…).',
  })
}

/** Without the SSM agent the machines could never be reached. */
function missingAgentFault({ id, name, isPublic }: ImageDescription): UserError | undefined {
  if (!isPublic || !lacksSsmAgent(name)) return undefined
  return new UserError(`image: ${id} (${name}) does not include the SSM agent`, {
    code: 'image-lacks-ssm-agent',
    hint: 'Use ubuntu-24.04 or amazon-linux-2023, or your own image with the agent. Nothing was changed.',
  })
}

function architectureFault(
  found: ImageDescription,
  { image, architecture }: FindImageOptions,
): UserError | undefined {
  if (found.architecture === architecture) return undefined
  const message = `image: ${image} is ${found.architecture}, but the instance types are ${architecture}`
  return new UserError(message, {
    code: 'image-architecture-mismatch',
    hint: `Use ${found.architecture} instance types, or an image for ${architecture}. Each group in node-groups can have its own image.`,
  })
}

/** EC2 would fail with InvalidBlockDeviceMapping, after everything except the machines was created. */
function rootSizeFault(found: ImageDescription, { rootGib }: FindImageOptions): UserError | undefined {
  const least = minRootGib(found)
  if (least <= rootGib) return undefined
  const named = found.name ? `${found.id} (${found.name})` : found.id
  return new UserError(`volume-size: image ${named} needs at least ${least} GiB, not ${rootGib}`, {
    code: 'volume-too-small',
    hint: `Set volume-size to ${least} or more, or use a smaller image. Nothing was changed.`,
  })
}

/** An image with its disks, by its id. @throws UserError if it does not exist in this region */
export async function fetchImage(ec2: EC2Client, id: string): Promise<ImageDescription> {
  const found = await ignoreErrors(
    ['InvalidAMIID.NotFound', 'InvalidAMIID.Malformed', 'InvalidAMIID.Unavailable'],
    ec2.send(new DescribeImagesCommand({ ImageIds: [id] })),
  )
  const image = found?.Images?.[0]
  const architecture = architectureOf(image?.Architecture)
  if (image && architecture)
    return {
      id,
      architecture,
      name: image.Name ?? '',
      isPublic: image.Public ?? false,
      ...disksOfImage(image),
    }
  const message = `image: ${id} can’t be used: it is not in this region, not shared with this account, or neither x86_64 nor arm64. It may have been deregistered`
  throw new UserError(message, {
    code: 'image-missing',
    hint: `Use ubuntu-24.04, or the id of an image in this region. For an existing cluster, run ${step('cluster', { image: 'IMAGE' })} to change the image.`,
  })
}
