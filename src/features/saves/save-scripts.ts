import * as z from 'zod'
import { defineScript, pythonFunction } from '../../platform/nodes/define-script.ts'
import { linkShell } from '../../platform/nodes/lib/link.ts'
import type { Script } from '../../platform/nodes/node-runner.ts'
import troubles from '../../platform/nodes/scripts/shared/pod-troubles.py'
import { belongings } from './save-faults.ts'
import awaitResumedBody from './scripts/await-resumed.py'
import findBelongingsBody from './scripts/find-belongings.py'
import lastingPods from './scripts/lasting-pods.py'
import pauseNodeBody from './scripts/pause-node.sh'
import resume from './scripts/resume.sh'
import resumeNodeBody from './scripts/resume-node.sh'

const withPods = (program: string) => `${pythonFunction('look', troubles, lastingPods, program)}look >&3`

/** What a cluster with these nodes has besides their disks. Runs on the first server. */
export const findBelongings = (names: readonly string[]) =>
  defineScript({
    name: 'find-belongings',
    body: withPods(findBelongingsBody),
    settings: { NAMES: names.join(' ') },
    answer: belongings,
  })

/** Stops RKE2 and removes its pods, for the save with this id. */
export const pauseNode = (id: string, expiresAt: number): Script<unknown> =>
  defineScript({
    name: 'pause-node',
    body: pauseNodeBody,
    settings: {
      SAVE: id,
      EXPIRES_AT: String(Math.ceil(expiresAt / 1000)),
      RESUME_SCRIPT: linkShell(resume),
    },
    answer: z.object({ paused: z.literal(true) }),
    timeoutSeconds: 600,
  })

/** Starts RKE2 after that save. `pausedAt` is in seconds since the epoch; 0 if the node's pods were not removed. */
export const resumeNode = (id: string) =>
  defineScript({
    name: 'resume-node',
    body: resumeNodeBody,
    settings: { SAVE: id },
    answer: z.object({ pausedAt: z.int() }),
    timeoutSeconds: 600,
  })

/** Waits for nodes and pods that report after `since`, in seconds since the epoch. Runs where `findBelongings` ran. */
export const awaitResumed = (options: { names: readonly string[]; since: number; withinSeconds: number }) =>
  defineScript({
    name: 'await-resumed',
    body: withPods(awaitResumedBody),
    settings: {
      NAMES: options.names.join(' '),
      SINCE: String(options.since),
      WITHIN: String(options.withinSeconds),
    },
    answer: z.object({ missing: z.string() }),
  })
