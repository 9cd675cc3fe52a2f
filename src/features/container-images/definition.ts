import * as z from 'zod'
import { defineOperation, endJob, runInFrame } from '../../entry/define-operation.ts'
import { inputsOf } from '../../entry/inputs-of.ts'
import { entries, inputs, inputsFor } from '../../settings/table/inputs.ts'

const images = z
  .string()
  .pipe(inputs.images.unwrap() as z.ZodType<string[], string>)
  .refine((items) => items.length > 0, 'needs at least one image or archive')
  .describe(entries.images.description)

/** Loads container images into a running cluster. */
export const loadImages = defineOperation({
  id: 'load-images',
  name: 'Load images into an RKE2 cluster',
  description: 'Loads container images from Docker, Podman or archives into every node, without a registry.',
  icon: 'upload',
  inputs: inputsOf({ ...inputsFor('on-cluster', 'load-images'), images }),
  outputs: {},
  run: async (given, io): Promise<unknown> => runInFrame((await import('./load.ts')).load, given, io),
  post: endJob,
  command: {
    name: 'load',
    summary: 'Load container images from Docker, Podman or archives into every node.',
    examples: ['load demo shop:pr app.tar'],
    word: 'cluster-name',
    moreWords: 'images',
  },
})
