import { s3UrlFault } from '../../decisions/values/s3-url.ts'
import { checked, list } from '../../decisions/values/values.ts'
import { isFile } from '../../runtime/read-text-file.ts'
import { OF_THE_SITE, type Setting } from '../../settings/table/setting.ts'
import { imageSourceFault } from './image-name.ts'

const MOST = 100

/** The user's container images. */
export const containerImageSettings = {
  images: {
    schema: list((item) => (isFile(item) ? undefined : imageSourceFault(item)))
      .refine((items) => items.length <= MOST, `must not have more than ${MOST} items`)
      .prefault(''),
    description:
      'Container images to load into every node: names in Docker or Podman (shop:pr), or archives (app.tar).',
    onChange: 'not-kept',
    inCopy: 'same',
    actions: ['load-images', 'local'],
    steps: ['install-cilium'],
  },
  'images-bucket': {
    schema: checked(s3UrlFault).optional(),
    description:
      'Your own bucket for transferring images: s3://BUCKET/FOLDER. Default: one that is deleted with the cluster.',
    onChange: 'applied',
    unset: 'none',
    inRestore: OF_THE_SITE,
    inCopy: 'same',
    actions: ['load-images'],
    steps: ['install-cilium'],
  },
} as const satisfies Record<string, Setting>
