const ADVICE: readonly (readonly [RegExp, string])[] = [
  ...['cpu', 'memory', 'ephemeral-storage'].map(
    (resource) =>
      [
        new RegExp(`Insufficient ${resource}`),
        `Lower resources.requests.${resource}, which defaults to the limit, or run fewer replicas, or add agents.`,
      ] as const,
  ),
  [/Too many pods/, 'Run fewer pods, or add agents.'],
  [/anti-affinity rules/, 'Add agents, run fewer replicas, or make affinity.podAntiAffinity preferred.'],
  [
    /topology spread constraints/,
    'Add agents, or set whenUnsatisfiable: ScheduleAnyway in topologySpreadConstraints.',
  ],
  [/free ports/, 'Change hostPort. RKE2’s ingress controller takes 80 and 443.'],
  [/node affinity\/selector/, 'Change nodeSelector or affinity.nodeAffinity, or label a node.'],
  [/unbound immediate PersistentVolumeClaims/, 'Check storageClassName of its claims.'],
  // This entry is last, because tainted servers appear beside every other reason.
  [/untolerated taint/, 'Check that the nodes are healthy. If their taints are intended, set tolerations.'],
]

/** What to change for a pod that fits no node, from the scheduler's message. Empty if that is unknown. */
export const schedulingAdvice = (message: string): string[] =>
  ADVICE.filter(([sign]) => sign.test(message))
    .slice(0, 1)
    .map(([, next]) => next)
