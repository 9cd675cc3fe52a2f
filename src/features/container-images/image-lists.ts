import { gunzipSync, gzipSync } from 'node:zlib'
import type { SSMClient } from '@aws-sdk/client-ssm'
import * as z from 'zod'
import { names } from '../../decisions/state/names.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import { readParts, writeParts } from '../../platform/aws/parameter-parts.ts'
import type { Clock } from '../../runtime/clock.ts'
import { loadedImage, s3Object } from './loaded-images.ts'

// Parameter Store takes three writes a second, and a parameter that exists needs two.
const PAUSE_MS = 700

/** A list in Parameter Store. Compressed, about 50 images fit into one parameter. */
const storedList = <Item>(pathOf: (cluster: string) => string, item: z.ZodType<Item>) => ({
  /** Undefined if the list is damaged, as when one of its parameters was deleted. */
  async read(ssm: SSMClient, cluster: string): Promise<Item[] | undefined> {
    const text = await readParts(ssm, pathOf(cluster))
    if (text === undefined) return []
    try {
      return z
        .array(item)
        .parse(JSON.parse(gunzipSync(Buffer.from(text, 'base64'), { maxOutputLength: 1e7 }).toString()))
    } catch {
      return undefined
    }
  },
  write: (
    { aws, clock }: { aws: { ssm: SSMClient }; clock: Clock },
    cluster: string,
    { items, ...options }: { items: readonly Item[]; tags: Tags; kmsKey: string | undefined },
  ) =>
    writeParts(aws.ssm, pathOf(cluster), {
      text: gzipSync(JSON.stringify(items)).toString('base64'),
      // The pause ignores the run's signal, so that the new list is stored even if the run is cancelled.
      pause: () => clock.sleep(PAUSE_MS),
      ...options,
    }),
})

/** The images that every node of a cluster should have. */
export const loadedImages = storedList(names.images, loadedImage)

/** A cluster's archives in buckets of the user's. Each is listed before its upload, so that a run that is killed leaves none behind. */
export const userArchives = storedList(names.imageArchives, s3Object)
