import { runPhases } from '../../context/phase.ts'
import type { Operation, Plan } from '../../operations/operation.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import { storeSettings } from '../../settings/store-settings.ts'
import { openImages } from './check-images.ts'
import type { ImageSource } from './image-sources.ts'
import { loadImages } from './load-images.ts'

/** Loads container images into every node of a running cluster. */
export const load: Operation<Parsed, Plan & { sources: readonly ImageSource[] }> = {
  name: 'load-images',
  intent: 'use',
  tolerates: ['removal', 'drill', 'settings'],
  plan: async (context) => ({ steps: [], sources: await openImages(context) }),
  work: ({ sources }) => ({
    phases: [
      async (context) => 'images-bucket' in context.changes.chosen && storeSettings(context),
      (context) =>
        runPhases([loadImages(sources)], context).finally(() => {
          for (const source of sources) source.close()
        }),
    ],
  }),
}
