import * as z from 'zod'
import { inputs, inputsFor } from '../../decisions/settings/inputs.ts'
import { inputsOf } from '../../entry/inputs-of.ts'
import { endJob, runs } from '../../entry/runs.ts'
import { defineAction } from '../../runtime/define-action.ts'

const images = z
  .string()
  .pipe(inputs.images.unwrap() as z.ZodType<string[], string>)
  .refine((items) => items.length > 0, 'needs at least one image or archive')
  .describe(inputs.images.description ?? '')

/** Loads container images into a running cluster. */
export const loadImages = defineAction({
  id: 'load-images',
  name: 'Load images into an RKE2 cluster',
  description:
    'Loads container images from Docker, Podman or archives into every node, without a registry. Nodes that join later get them too.',
  icon: 'upload',
  inputs: inputsOf({ ...inputsFor('on-cluster', 'load-images'), images }),
  outputs: {},
  run: (given, kit): Promise<unknown> => runs().then((all) => all.operate(all.load, given, kit)),
  post: endJob,
})
