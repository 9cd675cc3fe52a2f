import * as z from 'zod'
import { reportedVersion } from '../../decisions/values/version.ts'
import { nameRanges } from '../../runtime/name-ranges.ts'
import { defineScript, pythonProgram } from './define-script.ts'
import runningNodesBody from './scripts/kubernetes/running-nodes.py'

const runningAnswer = z.object({
  /** Whether the server that answers leads etcd. */
  leads: z.boolean(),
  groups: z.array(z.object({ version: reportedVersion, names: nameRanges })),
})

/** What runs on each node. Runs on a server. */
export const runningNodes = () =>
  defineScript({
    name: 'running-nodes',
    body: pythonProgram(runningNodesBody),
    answer: runningAnswer,
    timeoutSeconds: 60,
  })
