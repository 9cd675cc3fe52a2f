import * as z from 'zod'
import { defineScript, end, pythonProgram } from '../../../../platform/nodes/define-script.ts'
import body from '../scripts/try-deployment.py'
import { deploymentManifests } from './test-pod-manifests.ts'

const triedDeployment = z.object({
  /**
   * - running: it runs, or is starting beside a test pod that does. `why` is its node
   * - uncreated: no controller has created its pod
   * - unscheduled: no scheduler has answered
   * - unschedulable: it fits on no node, and no other application does
   * - full: it fits on no node, but other applications do
   * - refused: the user's admission rules forbid it, or have changed it
   * - failed: the API or the kubelet has failed
   */
  state: z.enum(['running', 'uncreated', 'unscheduled', 'unschedulable', 'full', 'refused', 'failed']),
  why: z.string(),
  end,
})
export type TriedDeployment = Omit<z.output<typeof triedDeployment>, 'end'>

const WITHIN_SECONDS = 30
/** How long a scheduled pod without an error may take to start. Each retry begins with a new pod, so a busy node must get all its time at once. */
const STARTS_WITHIN_SECONDS = 150

/** Runs on a server, once the namespace of the test pods exists. @param tolerated keys of taints */
export const deploymentScript = (namespace: string, tolerated: readonly string[] = []) =>
  defineScript({
    name: 'check-deployment',
    body: pythonProgram(body),
    settings: {
      NAMESPACE: namespace,
      OBJECTS: JSON.stringify(deploymentManifests(namespace, tolerated)),
      WITHIN: String(WITHIN_SECONDS),
      STARTS_WITHIN: String(STARTS_WITHIN_SECONDS),
    },
    answer: triedDeployment,
    timeoutSeconds: STARTS_WITHIN_SECONDS + 90,
  })
