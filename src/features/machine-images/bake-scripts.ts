import * as z from 'zod'
import { defineScript } from '../../platform/nodes/define-script.ts'
import forgetMachineBody from './scripts/forget-machine.sh'
import importImagesBody from './scripts/import-images.sh'

/** Imports the container images of RKE2 on a machine whose disk becomes an image, and deletes their archives. RKE2 must be installed. */
export const importImages = () =>
  defineScript({
    name: 'import-images',
    body: importImagesBody,
    answer: z.object({ images: z.number() }),
    timeoutSeconds: 900,
  })

/**
 * Removes what identifies a machine, before its disk becomes an image: it must be the last script on it, and the machine must be stopped
 * next. Fails if RKE2 has left more there than images.
 */
export const forgetMachine = () =>
  defineScript({
    name: 'forget-machine',
    body: forgetMachineBody,
    answer: z.object({ forgotten: z.literal(true) }),
  })
