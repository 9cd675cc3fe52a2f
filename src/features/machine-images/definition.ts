import { duration, flag } from '../../decisions/values/values.ts'
import { defineOperation, endJob } from '../../entry/define-operation.ts'
import { inputsOf } from '../../entry/inputs-of.ts'
import { inputs, inputsFor } from '../../settings/table/inputs.ts'

// Seconds.
const SHORTEST_TTL = 86_400

export const bakeImage = defineOperation({
  id: 'bake-image',
  name: 'Bake an image with RKE2',
  description:
    'Creates a machine image (AMI) with RKE2 and its container images, so that new clusters start faster.',
  icon: 'package',
  inputs: inputsOf({
    ...inputsFor('bake-image'),
    image: inputs.image.describe(
      'Operating system: `ubuntu-24.04`, `ubuntu-22.04`, `amazon-linux-2023`, or the id of an AMI with the SSM agent.',
    ),
    'instance-type': inputs['server-instance-type']
      .meta({ shortHelp: 15 })
      .describe(
        'Instance types for the temporary machine, in order of preference. They determine the image’s architecture.',
      ),
    'image-ttl': duration
      .refine((seconds) => seconds >= SHORTEST_TTL, {
        error: 'must be at least 1d, because no machine starts from an image that expires within an hour',
      })
      .prefault('30d')
      .describe(
        'Lifetime of the image, at least 1d. Once the image is expired and unused, a sweep deletes it and its snapshots.',
      ),
    import: flag
      .prefault('false')
      .describe(
        'Import RKE2’s container images into containerd while baking, so that new machines don’t have to.',
      ),
    'volume-size': inputs['volume-size']
      .prefault('20')
      .describe(
        'Size of the image’s root volume in GiB. Clusters with a smaller `volume-size` don’t use the image.',
      ),
  }),
  outputs: {
    'image-id': 'The image’s id, such as ami-0123456789abcdef0.',
    'rke2-version': 'The image’s exact RKE2 version, such as v1.35.4+rke2r1.',
    'expires-at': 'The image’s expiry in UTC, such as 2026-11-21T19:00:00Z.',
  },
  run: async (given, io): Promise<unknown> => (await import('./bake-image.ts')).runBakeImage(given, io),
  post: endJob,
  command: {
    name: 'bake-image',
    summary: 'Build a machine image with RKE2, so that new clusters start faster.',
    examples: ['bake-image'],
    onCancel: () => [
      'Deleting the temporary machine. Press Ctrl-C again to leave it for the next sweep.',
      'The temporary machine stays, and costs money, until you run rke2-action sweep.',
    ],
  },
})
