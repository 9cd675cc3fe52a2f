import { imageSourceFault } from '../values/image-name.ts'
import { s3UrlFault } from '../values/s3-url.ts'
import { checked, list } from '../values/values.ts'
import type { Setting } from './setting.ts'

const MOST = 100

/** The user's container images. */
export const containerImageSettings = {
  images: {
    schema: list(imageSourceFault)
      .refine((items) => items.length <= MOST, `must not have more than ${MOST} items`)
      .prefault(''),
    description:
      'Container images to load into every node, separated by commas or new lines: names in Docker or Podman, such as shop:pr, or archives, such as app.tar.',
    onChange: 'not-kept',
    actions: ['load-images'],
  },
  'images-bucket': {
    schema: checked(s3UrlFault).optional(),
    description:
      'A bucket of yours through which images reach the nodes: s3://BUCKET/FOLDER. Default: a bucket that belongs to the cluster and is deleted with it.',
    onChange: 'applied',
    actions: ['load-images'],
  },
} as const satisfies Record<string, Setting>
