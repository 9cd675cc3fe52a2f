import * as z from 'zod'
import { defineScript, end, pythonFunction } from '../../../platform/nodes/define-script.ts'
import measure from '../scripts/check-policies.py'
import freeNamespace from '../scripts/free-namespace.py'
import podNetworks from '../scripts/pod-networks.py'
import { ISOLATION_POLICY } from './isolation-policy.ts'
import { RESTRICTED } from './restricted.ts'

const NAMESPACE = 'rke2-action-policies'

/** What the policy allows between the pods, by their names. */
export const ROUTES = [
  { from: 'production-1', to: 'production-2', allowed: true },
  { from: 'other', to: 'production-1', allowed: false },
  { from: 'production-1', to: 'other', allowed: false },
] as const

const policiesProbe = z.object({
  /** Whether each of `ROUTES` works. */
  connected: z.array(z.boolean()),
  /** Aggregated APIs that do not answer, so that Kubernetes can't finish deleting an earlier namespace: `metrics.k8s.io/v1beta1`. */
  broken: z.array(z.string()).optional(),
  end,
})
export type PoliciesProbe = z.output<typeof policiesProbe>

// On an idle node the measurement takes 5 s.
const WITHIN_SECONDS = 60

/** Runs on a server, and cleans up even if the run is killed. @param node name of that server */
export const policiesScript = (node: string) =>
  defineScript({
    name: 'check-policies',
    body: `${pythonFunction('measure', freeNamespace, podNetworks, measure)}measure >&3`,
    settings: {
      NAMESPACE,
      PODS: JSON.stringify([
        sleepingPod('production-1', node, 'production'),
        sleepingPod('production-2', node, 'production'),
        sleepingPod('other', node, 'other'),
      ]),
      POLICY: JSON.stringify(ISOLATION_POLICY),
      ROUTES: JSON.stringify(ROUTES.map(({ from, to }) => [from, to])),
      ALLOWED: JSON.stringify(ROUTES.map(({ allowed }) => allowed)),
      WITHIN: String(WITHIN_SECONDS),
    },
    answer: policiesProbe,
    timeoutSeconds: WITHIN_SECONDS + 30,
  })

/** The pod has no image yet: the script adds it. */
const sleepingPod = (name: string, nodeName: string, env: string) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { env, 'app.kubernetes.io/managed-by': 'rke2-action' } },
  spec: {
    nodeName,
    tolerations: [{ operator: 'Exists' }],
    automountServiceAccountToken: false,
    restartPolicy: 'Never',
    terminationGracePeriodSeconds: 0,
    // Ends the pod even if the script is killed.
    activeDeadlineSeconds: 5 * WITHIN_SECONDS,
    containers: [
      {
        name: 'pause',
        imagePullPolicy: 'IfNotPresent',
        securityContext: RESTRICTED,
      },
    ],
  },
})
