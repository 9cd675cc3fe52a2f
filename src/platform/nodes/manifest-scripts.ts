import * as z from 'zod'
import { defineScript } from './define-script.ts'
import retireBody from './scripts/kubernetes/retire-manifests.sh'

/**
 * Moves the applied manifests of the cluster's creation to `server/applied-manifests`. Runs on every server.
 * @param given names of the files in the input `manifests`, if this run has it
 */
export const moveAppliedManifests = (given: readonly string[]) =>
  defineScript({
    name: 'retire-manifests',
    body: retireBody,
    settings: { GIVEN: given.join('\n') },
    answer: z.object({ retired: z.number() }),
  })
