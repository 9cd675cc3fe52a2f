import { storeSettings } from '../../context/keep-settings.ts'
import { runPhases } from '../../context/phase.ts'
import type { ImageSource } from '../../images/image-sources.ts'
import type { Operation, Plan } from '../../job/operation.ts'
import type { Parsed } from '../../kit/inputs.ts'
import { openImages } from '../../phases/images/check-images.ts'
import { loadImages } from '../../phases/images/load-images.ts'

/** Loads container images into every node of a running cluster. */
export const load: Operation<Parsed, Plan & { sources: readonly ImageSource[] }> = {
  name: 'load-images',
  reportsCluster: false,
  plan: async (context) => ({ steps: [], sources: await openImages(context) }),
  work: ({ sources }) => ({
    phases: [
      async (context) => 'images-bucket' in (context.changes?.chosen ?? {}) && storeSettings(context),
      (context) =>
        runPhases([loadImages(sources)], context).finally(() => {
          for (const source of sources) source.close()
        }),
    ],
  }),
}
