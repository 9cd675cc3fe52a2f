import * as z from 'zod'
import { defineScript, pythonFunction, pythonProgram } from '../../platform/nodes/define-script.ts'
import { type NamedImage, stagingName } from './loaded-images.ts'
import findBody from './scripts/find-images.py'
import loadProgram from './scripts/load-image.py'
import loadBody from './scripts/load-image.sh'

const imageState = z.enum(['loaded', 'unnamed', 'missing'])
/** `unnamed`: containerd has the image, but under other names, or not pinned. */
export type ImageState = z.output<typeof imageState>

/** The states of at most 50 images, in their order. Null if containerd does not answer. */
export const findImages = (images: readonly NamedImage[]) =>
  defineScript({
    name: 'find-images',
    body: pythonProgram(findBody),
    answer: z.object({ platform: z.string(), states: z.array(imageState).length(images.length).nullable() }),
    settings: { IMAGES: JSON.stringify(images.map(({ id, names }) => ({ id, names }))) },
    keepsProbes: true,
  })

const loadAnswer = z.object({
  fault: z.enum(['disk', 'transfer', 'broken', 'import']).optional(),
  detail: z.string().default(''),
})
export type LoadAnswer = z.output<typeof loadAnswer>

/** A presigned URL in a parameter, with the name of the file that it must end in; or a port that receives gzip. */
type ArchiveSource = { URL_PARAMETER: string; FILE: string } | { PORT: string }

// Bytes a second: a fraction of what a slow disk and a port session do.
const SLOWEST = { disk: 1e6, session: 1e5 }

/** Imports an image, names and pins it, and removes the build that it replaces. Without a source, the import is skipped. */
export const loadImage = ({ id, names, bytes, unpackedBytes = bytes }: NamedImage, source?: ArchiveSource) =>
  defineScript({
    name: 'load-image',
    body: `${pythonFunction('load_image', loadProgram)}${loadBody}`,
    answer: loadAnswer,
    settings: {
      IMAGE_ID: id,
      NAMES: names.join(' '),
      STAGING_NAME: stagingName(id),
      BYTES: String(bytes),
      UNPACKED_BYTES: String(unpackedBytes),
      ...source,
    },
    // Run Command allows two days.
    timeoutSeconds: Math.min(
      172_800,
      300 + Math.ceil(bytes / SLOWEST[source && 'PORT' in source ? 'session' : 'disk']),
    ),
    keepsProbes: true,
  })
