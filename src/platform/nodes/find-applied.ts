import * as z from 'zod'
import { defineScript, pythonProgram } from './define-script.ts'
import body from './scripts/rke2/find-applied.py'

/** What a server acts on. Tags and stored settings may say something else: anybody can edit them, and a server may have been off. */
export const findApplied = () =>
  defineScript({
    name: 'find-applied',
    body: pythonProgram(body),
    answer: z.object({
      expiresAt: z
        .int()
        .min(0)
        .max(1e12)
        .transform((seconds) => seconds * 1000)
        .nullable(),
      backupKeep: z.int().nullable(),
      policies: z.array(z.enum(['audit-policy', 'pod-security'])),
    }),
    timeoutSeconds: 30,
  })
