import * as z from 'zod'
import type { KubernetesObject } from '../kubernetes/api-client.ts'

const container = z.looseObject({
  name: z.string(),
  image: z.string(),
  command: z.array(z.string()).default([]),
  args: z.array(z.string()).default([]),
  env: z.array(z.looseObject({ name: z.string(), value: z.string().default('') })).default([]),
  ports: z
    .array(
      z.looseObject({
        name: z.string().optional(),
        containerPort: z.number(),
        hostPort: z.number().optional(),
      }),
    )
    .default([]),
  lifecycle: z
    .object({ preStop: z.object({ sleep: z.object({ seconds: z.number() }).optional() }).optional() })
    .optional(),
  terminationMessagePolicy: z.string().optional(),
})

const pod = z.looseObject({
  metadata: z.looseObject({
    name: z.string(),
    namespace: z.string(),
    uid: z.string(),
    deletionTimestamp: z.string().optional(),
    labels: z.record(z.string(), z.string()).default({}),
    annotations: z.record(z.string(), z.string()).default({}),
  }),
  spec: z.looseObject({
    containers: z.array(container),
    hostNetwork: z.boolean().default(false),
    restartPolicy: z.enum(['Always', 'OnFailure', 'Never']).default('Always'),
    serviceAccountName: z.string().default('default'),
  }),
  status: z
    .looseObject({
      podIP: z.string().optional(),
      phase: z.string().optional(),
      conditions: z.array(z.looseObject({ type: z.string(), status: z.string() })).default([]),
    })
    .optional(),
})

export type Pod = z.infer<typeof pod>
export type ContainerSpec = z.infer<typeof container>

/** Parses the fields of a Pod that this kubelet uses. @throws ZodError for any other object */
export const toPod = (object: KubernetesObject): Pod => pod.parse(object)

/** Whether the pod's Ready condition is true in the API. For an unreachable node, a controller sets it to false. */
export const hasReadyCondition = ({ status }: Pod): boolean =>
  status?.conditions.some((condition) => condition.type === 'Ready' && condition.status === 'True') ?? false

export const isMirror = (object: KubernetesObject): boolean =>
  object.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined
