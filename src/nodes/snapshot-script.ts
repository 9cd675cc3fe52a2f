import * as z from 'zod'
import { defineScript } from './define-script.ts'
import body from './scripts/save-snapshot.sh'

const answer = z.object({ end: z.literal(true) })

/** Saves a snapshot of etcd. Its file begins with `name`, and replaces the earlier one. Runs on a server. */
export const saveSnapshotScript = (name: string) =>
  defineScript({ name: 'save-snapshot', body, settings: { NAME: name }, answer, timeoutSeconds: 300 })
