import * as z from 'zod'
import { defineScript, end, pythonProgram } from '../../../../platform/nodes/define-script.ts'
import { nameRanges, rangesOfNames } from '../../../../runtime/name-ranges.ts'
import deleteBody from '../scripts/delete-test-pods.py'
import startBody from '../scripts/start-test-pods.py'
import { type TestPodOptions, testPodManifests } from './test-pod-manifests.ts'

/**
 * Why a node has no running test pod:
 * - failed: the kubelet can't start it
 * - not-created: the API has failed, for example because a webhook is down
 * - away: the node is not Ready
 * - full: the node has no room
 * - refused: the user's admission rules forbid the pod, or have changed it
 */
const STATES = ['failed', 'not-created', 'away', 'full', 'refused'] as const

const startedPods = z.object({
  /** Of each node's pod, in the order of `namesInRanges`; empty if it does not run. */
  addresses: z.array(z.string()),
  missing: z.array(z.object({ state: z.enum(STATES), why: z.string(), nodes: nameRanges })),
  /** The two further pods of the policies check, each with its address or the reason, and their node. */
  isolated: z.array(z.tuple([z.enum(['running', ...STATES]), z.string()])),
  isolatedOn: z.string().optional(),
  /** Whether the policy that denies a port exists. */
  deniesPort: z.boolean().optional(),
  service: z
    .object({
      /** Empty, or 0, if there is none. `why` has the API's reason. */
      address: z.string(),
      nodePort: z.number(),
      why: z.string(),
      /** Whether the API has failed, and not refused. */
      isBroken: z.boolean(),
      /** The nodes with its pods. */
      backends: z.array(z.string()),
    })
    .optional(),
  end,
})
export type StartedPods = z.output<typeof startedPods>

/** Whether a pod is missing although nothing is broken. */
export const isHarmless = (state: string): boolean => state === 'full' || state === 'refused'

/** The server deletes the pods this long after their last start. A round takes longest if a machine is silent. */
export const LIFETIME_SECONDS = 600

/** Runs on a server, and again in each round. @param names of all nodes */
export function startPodsScript(
  namespace: string,
  names: readonly string[],
  options: TestPodOptions,
  withinSeconds = 45 + Math.floor(names.length / 10),
) {
  return defineScript({
    name: 'check-pods-start',
    body: pythonProgram(startBody),
    settings: {
      NAMESPACE: namespace,
      NODES: JSON.stringify(rangesOfNames(names)),
      OBJECTS: JSON.stringify(testPodManifests(namespace, options)),
      ON_ONE_NODE: options.onOneNode ? 'true' : '',
      WITHIN: String(withinSeconds),
      LIFETIME: String(LIFETIME_SECONDS),
    },
    answer: startedPods,
    timeoutSeconds: 2 * withinSeconds + 30,
  })
}

export const deletePodsScript = (namespace: string) =>
  defineScript({
    name: 'check-pods-stop',
    body: pythonProgram(deleteBody),
    settings: { NAMESPACE: namespace },
    answer: z.object({ end }),
  })
