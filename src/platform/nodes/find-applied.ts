import * as z from 'zod'
import { reportedVersion } from '../../decisions/values/version.ts'
import { defineScript, pythonProgram } from './define-script.ts'
import body from './scripts/rke2/find-applied.py'

/** What a server acts on. Tags and stored settings may say something else: anybody can edit them, and a server may have been off. */
export const findApplied = ({ withVersions = false } = {}) =>
  defineScript({
    name: 'find-applied',
    body: pythonProgram(body),
    settings: { VERSIONS: withVersions ? 'true' : '' },
    answer: z.object({
      /** With `withVersions`, and if the API answers: those of RKE2 on all nodes, each once. */
      versions: z.array(reportedVersion).default([]),
      expiresAt: z
        .int()
        .min(0)
        .max(1e12)
        .transform((seconds) => seconds * 1000)
        .nullable(),
      backupKeep: z.int().nullable(),
    }),
    timeoutSeconds: 30,
    // `list` and a sweep send only this to each cluster, so asking for a key would double their wait.
    isPublic: true,
  })
