interface ApiRefusal {
  readonly rule: string
  readonly next?: string
  /** Whether this refusal also occurs briefly while a healthy application is installed or rolled out. */
  readonly mayPass?: boolean
}

const FOLLOW_POLICY = 'Change the pod template as the message says, or exempt it from that policy.'

// An event has no code that says who refused the pod. Webhooks and policies come first, because their text may quote any of the others.
const REFUSALS: readonly (ApiRefusal & { readonly sign: RegExp })[] = [
  { sign: /admission webhook "[^"]*" denied the request/, rule: 'admission webhook', next: FOLLOW_POLICY },
  { sign: /policy ['"].* denied request: /i, rule: 'admission policy', next: FOLLOW_POLICY },
  {
    sign: /failed calling webhook/,
    rule: 'webhook failed',
    next: 'Check that the webhook’s pods are ready, that its certificate is valid, and that no NetworkPolicy keeps the API server out. A webhook for pods must exempt its own.',
    mayPass: true,
  },
  {
    sign: /violates PodSecurity/,
    rule: 'PodSecurity',
    next: 'Change these fields in the pod template. If the pod needs the privileges, label its namespace pod-security.kubernetes.io/enforce=privileged.',
  },
  {
    sign: /failed quota: .* must specify/,
    rule: 'ResourceQuota',
    next: 'Set these in resources.requests and resources.limits of each container, or give the namespace defaults with a LimitRange.',
  },
  {
    sign: /exceeded quota: /,
    rule: 'ResourceQuota',
    next: 'Lower the replicas or their resources, or raise spec.hard of that ResourceQuota.',
  },
  {
    sign: /insufficient quota to /,
    rule: 'ResourceQuota',
    next: 'Create a ResourceQuota that covers this in the namespace.',
  },
  {
    sign: /(usage|limit to request ratio) per (Container|Pod|PersistentVolumeClaim) is/,
    rule: 'LimitRange',
    next: 'Set resources.requests and resources.limits within these bounds, or change spec.limits of the namespace’s LimitRange.',
  },
  {
    sign: /must be less than or equal to \S+ limit/,
    rule: 'request above limit',
    next: 'Set resources.limits too. Without them, the default of the namespace’s LimitRange applies.',
  },
  {
    sign: /error looking up service account/,
    rule: 'no ServiceAccount',
    next: 'Create it, or change serviceAccountName.',
    mayPass: true,
  },
  {
    sign: /no PriorityClass with name/,
    rule: 'no PriorityClass',
    next: 'Create it, or change priorityClassName.',
    mayPass: true,
  },
  {
    sign: /RuntimeClass "[^"]*" not found/,
    rule: 'no RuntimeClass',
    next: 'Create it, or change runtimeClassName.',
    mayPass: true,
  },
]

/** What has refused a pod and what to change, from the message of a FailedCreate event. */
export const refusalOf = (message: string): ApiRefusal =>
  REFUSALS.find(({ sign }) => sign.test(message)) ?? { rule: 'FailedCreate', mayPass: true }

/** The message, with a line for each rule of PodSecurity. */
export function refusalLines(message: string): string[] {
  const [, level, rules] = /is forbidden: (violates PodSecurity "[^"]*":) (.*)/.exec(message) ?? []
  return level && rules ? [level, ...rules.split(/(?<=\)), /).map((rule) => `  ${rule}`)] : [message]
}
