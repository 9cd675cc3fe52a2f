import * as z from 'zod'
import { defineScript } from './define-script.ts'
import applyBody from './scripts/kubernetes/update-manifest.sh'
import withdrawBody from './scripts/kubernetes/withdraw-manifests.sh'
import checksumsBody from './scripts/rke2/addon-checksums.sh'

/** The checksum of each manifest by the name of its Addon. It is empty until RKE2 has applied all objects of the file. */
export const addonChecksums = () =>
  defineScript({
    name: 'addon-checksums',
    body: checksumsBody,
    answer: z.record(z.string(), z.string()),
    timeoutSeconds: 30,
  })

/** Stops RKE2 from retrying the user's files that it can't apply. @param kept the checksums of those that it should go on with, by file name */
export const withdrawManifests = (kept: Readonly<Record<string, string>>) =>
  defineScript({
    name: 'withdraw-manifests',
    body: withdrawBody,
    settings: {
      KEPT: Object.entries(kept)
        .map(([file, checksum]) => `${file}=${checksum}`)
        .join('\n'),
    },
    answer: z.object({}),
  })

/** Applies a new text of a manifest. Runs on a server. @param wasApplied whether the cluster has the objects of an earlier text */
export const updateManifest = (file: string, text: string, wasApplied: boolean) =>
  defineScript({
    name: 'update-manifest',
    body: applyBody,
    settings: { FILE: file, TEXT: Buffer.from(text).toString('base64'), WAS_APPLIED: String(wasApplied) },
    answer: z.object({}),
  })
