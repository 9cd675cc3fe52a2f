import * as z from 'zod'
import { defineScript, end } from '../../platform/nodes/define-script.ts'
import body from './scripts/drill-pod.sh'
import { CONFIG_MAP } from './writer-scripts.ts'

/** How long the pod stays on a node that doesn't answer. Kubernetes' default of 300 s would make the drill slow. */
export const TOLERATION_SECONDS = 30

const tolerate = (taint: string) => ({
  key: `node.kubernetes.io/${taint}`,
  operator: 'Exists',
  effect: 'NoExecute',
  tolerationSeconds: TOLERATION_SECONDS,
})

const labels = { app: CONFIG_MAP }

/** A pod that does nothing, on any agent. IMAGE and OWNER are known on the server that creates it. */
const deployment = (preferred: string | undefined) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: {
    name: CONFIG_MAP,
    ownerReferences: [{ apiVersion: 'v1', kind: 'ConfigMap', name: CONFIG_MAP, uid: 'OWNER' }],
  },
  spec: {
    replicas: 1,
    selector: { matchLabels: labels },
    template: {
      metadata: { labels },
      spec: {
        automountServiceAccountToken: false,
        terminationGracePeriodSeconds: 0,
        containers: [{ name: 'pause', image: 'IMAGE' }],
        tolerations: [tolerate('not-ready'), tolerate('unreachable')],
        affinity: {
          nodeAffinity: {
            preferredDuringSchedulingIgnoredDuringExecution: preferred && [
              {
                weight: 100,
                preference: { matchFields: [{ key: 'metadata.name', operator: 'In', values: [preferred] }] },
              },
            ],
            requiredDuringSchedulingIgnoredDuringExecution: {
              nodeSelectorTerms: [
                {
                  matchExpressions: [
                    { key: 'node-role.kubernetes.io/control-plane', operator: 'DoesNotExist' },
                  ],
                },
              ],
            },
          },
        },
      },
    },
  },
})

const placed = z.object({
  /** The node on which the pod is ready; empty if there is none. */
  node: z.string(),
  /** The status of the victim's condition Ready: True, False or Unknown. */
  victimReady: z.string(),
  end,
})
export type PlacedPod = z.output<typeof placed>

/**
 * @param victim name of a node on which the pod doesn't count; empty at first
 * @param preferred name of the agent on which it should start
 */
export const drillPod = (victim: string, preferred?: string) =>
  defineScript({
    name: 'drill-pod',
    body,
    settings: { CONFIG_MAP, DEPLOYMENT: JSON.stringify(deployment(preferred)), VICTIM: victim },
    answer: placed,
    timeoutSeconds: 60,
  })
