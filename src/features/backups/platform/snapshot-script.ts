import * as z from 'zod'
import { defineScript, end } from '../../../platform/nodes/define-script.ts'
import body from './scripts/save-snapshot.sh'

/** Saves a snapshot of etcd. Its file begins with `name`, and replaces the earlier one. Runs on a server. */
export const saveSnapshotScript = (name: string) =>
  defineScript({
    name: 'save-snapshot',
    body,
    settings: { NAME: name },
    answer: z.object({ end }),
    timeoutSeconds: 300,
  })
