import * as z from 'zod'
import { defineScript, end } from '../../../platform/nodes/define-script.ts'
import body from './scripts/save-snapshot.sh'

/** Saves a snapshot of etcd. Its file name begins with `name`, and it replaces the earlier snapshot of that name. Runs on a server. */
export const saveSnapshotScript = (name: string) =>
  defineScript({
    name: 'save-snapshot',
    body,
    settings: { NAME: name },
    answer: z.object({ end }),
    timeoutSeconds: 300,
  })
