import * as z from 'zod'
import { withoutControlCharacters } from '../../runtime/printable-text.ts'

// What lib/snapshot.py and lib/traffic.py read on a server. Times are in seconds since the epoch, by that server's clock.

// Applications write this text and terminals show it, so control characters are removed.
const text = z.string().transform(withoutControlCharacters)
// Python's limit is 2,000 characters, and some count twice here.
const line = z
  .string()
  .max(4_100)
  .pipe(text)
  .transform((all) => all.replaceAll('\n', ' '))
const list = <Item extends z.ZodType>(item: Item) => z.array(item).max(1_000).default([])
const labels = z.record(line, line).default({})
const named = { namespace: line, name: line, uid: line }
const port = z.union([z.number(), line])

const condition = z.object({ type: line, status: line, reason: line, message: line, since: z.number() })
export type StatusCondition = z.output<typeof condition>

const end = z.object({
  exitCode: z.number(),
  reason: line,
  message: line,
  startedAt: z.number().default(0),
  at: z.number(),
})

const namespace = z.object({ name: line, labels, createdAt: z.number() })

const container = z.object({
  name: line,
  isInit: z.boolean(),
  image: line,
  ports: list(
    z.object({
      name: line.optional(),
      containerPort: z.number(),
      hostPort: z.number().optional(),
      protocol: line.default('TCP'),
    }),
  ),
  requests: labels,
  memoryLimit: line,
  /** Host names in its command and its variables. */
  hosts: list(line),
  ready: z.boolean(),
  /** waiting, running or terminated. */
  state: line,
  /** Why it waits. */
  reason: line,
  message: line,
  restarts: z.number(),
  /** How it ended the last time. */
  end: end.optional(),
  /** 0 unless it runs. */
  startedAt: z.number().default(0),
})
export type Container = z.output<typeof container>

const pod = z.object({
  ...named,
  /** The Deployment, if it has one. Without any owner, the pod itself. */
  owner: z.object({ kind: line, name: line }),
  labels,
  createdAt: z.number(),
  /** The end of its grace period; 0 unless it is being deleted. */
  deletedAt: z.number(),
  phase: line,
  ready: z.boolean(),
  /** When `ready` last changed. */
  readyAt: z.number().default(0),
  /** Why it is not scheduled, or why the kubelet has ended or refused it. */
  reason: line,
  message: line,
  hostNetwork: z.boolean(),
  claims: list(line),
  /** Its scheduling gates, and the readiness gates that are not True. */
  gates: list(line),
  containers: list(container),
  /** How many replicas are in the same state. `replicas` has the first hundred. */
  count: z.number(),
  replicas: list(z.object({ name: line, node: line, ip: line })),
})
/** A pod, and the replicas that are like it. */
export type Pod = z.output<typeof pod>

const service = z.object({
  ...named,
  type: line,
  selector: labels,
  ports: list(
    z.object({
      name: line.optional(),
      port: z.number(),
      targetPort: port.optional(),
      nodePort: z.number().optional(),
      protocol: line.default('TCP'),
    }),
  ),
  clusterIp: line,
  /** Its external addresses. */
  addresses: list(line),
  className: line,
  /** Whether `externalTrafficPolicy` is Local. */
  isLocal: z.boolean(),
})
export type Service = z.output<typeof service>
export type ServicePort = Service['ports'][number]

const selector = z.object({
  matchLabels: labels,
  matchExpressions: list(z.object({ key: line, operator: line, values: list(line) })),
})
export type Selector = z.output<typeof selector>

const rules = z
  .array(
    z.object({
      peers: list(
        z.object({
          podSelector: selector.optional(),
          namespaceSelector: selector.optional(),
          ipBlock: z.object({}).optional(),
        }),
      ),
      ports: list(
        z.object({ port: port.optional(), endPort: z.number().optional(), protocol: line.default('TCP') }),
      ),
    }),
  )
  .optional()

/** A direction that is missing is not restricted. Cilium's own kinds come without their rules. */
const policy = z.object({ ...named, kind: line, selector, ingress: rules, egress: rules })
export type Policy = z.output<typeof policy>

const owner = z.object({
  kind: line,
  ...named,
  /** Of its pods. */
  labels,
  wanted: z.number(),
  lacksPods: z.boolean(),
  isComplete: z.boolean(),
  createdAt: z.number().default(0),
  /** How many pods are available, and how many have the current template. Missing for a Job. */
  rollout: z.object({ available: z.number(), updated: z.number() }).optional(),
  /** RollingUpdate, Recreate or OnDelete. */
  strategy: line.default(''),
  /** A StatefulSet updates only the pods from this number on. */
  partition: z.number().default(0),
  /** Paused, or for a Job suspended. */
  isPaused: z.boolean().default(false),
  /** The CronJob of a Job. */
  parent: line.default(''),
  conditions: list(condition),
})
export type OwnerReference = z.output<typeof owner>

const ingress = z.object({
  ...named,
  className: line,
  routes: list(z.object({ host: line, path: line, service: line, port })),
})

const claim = z.object({ ...named, phase: line, className: line, volume: line })

/** An object of any kind, with what its status says. */
const status = z.object({
  kind: line,
  ...named,
  isCustom: z.boolean(),
  /** The uid of its first owner. */
  ownerUid: line,
  createdAt: z.number(),
  /** 0 unless it is being deleted. */
  deletedAt: z.number(),
  finalizers: list(line),
  /** Also those that are nested, as for each parent of a route of the Gateway API. */
  conditions: list(condition),
  /** For kinds that have a word such as status.phase or status.state, and a text that explains it. */
  phase: line,
  message: line,
  /** Whether no controller has seen its current spec: it lacks the status that its kind has, or observedGeneration is behind. */
  isUnobserved: z.boolean(),
})
export type Status = z.output<typeof status>

/** One revision of a Helm release. */
const release = z.object({
  ...named,
  revision: z.number(),
  status: line,
  /** Helm's description, which has the error. */
  message: line,
  startedAt: z.number(),
  /** When Helm last wrote it. */
  changedAt: z.number(),
  /** `phase` is empty for a hook that has not run. */
  hooks: list(z.object({ kind: line, name: line, events: list(line), phase: line })),
})
export type HelmRelease = z.output<typeof release>

/** A pod, or with `entities` something else that Cilium knows: world, host, remote-node, kube-apiserver. */
const peer = z.object({ namespace: line, pod: line, ip: line, labels, entities: list(line) })

const drop = z.object({
  direction: z.enum(['ingress', 'egress']),
  from: peer,
  to: peer,
  port: z.number(),
  protocol: line,
  at: z.number(),
  /** Only for a rule that denies. A connection that no rule allows has no policy. */
  deniedBy: list(z.object({ kind: line.default(''), namespace: line.default(''), name: line.default('') })),
})
export type Drop = z.output<typeof drop>

const event = z.object({
  kind: line,
  ...named,
  isWarning: z.boolean(),
  reason: line,
  message: line,
  count: z.number(),
  firstAt: z.number(),
  lastAt: z.number(),
})
export type Event = z.output<typeof event>

// Names of logs become paths on the runner.
const fileName = z.string().regex(/^[a-z0-9][a-z0-9.-]{0,252}$/)

const log = z.object({
  namespace: fileName,
  pod: fileName,
  container: fileName,
  previous: z.boolean(),
  text,
  cut: z.boolean(),
  fault: line.optional(),
})
export type PodLog = z.output<typeof log>

// When its deletion began.
const gone = { goneAt: z.number() }

/** What a server has recorded while the job ran. Deleted objects are as they were just before their deletion. */
const history = z.object({
  since: z.number(),
  namespaces: list(namespace.extend(gone)),
  pods: list(pod.extend(gone)),
  owners: list(owner.extend(gone)),
  services: list(service.extend(gone)),
  ingresses: list(ingress.extend(gone)),
  claims: list(claim.extend(gone)),
  policies: list(policy.extend(gone)),
  releases: list(release.extend(gone)),
  /** Each time that a container failed, or ended and was restarted. */
  ends: list(end.extend({ namespace: line, pod: line, container: line })),
})
export type History = z.output<typeof history>

export const snapshotSchema = z.object({
  now: z.number(),
  nodes: list(
    z.object({
      name: line,
      isServer: z.boolean(),
      /** NotReady, or its pressures. */
      faults: list(line),
      message: line,
      /** Keys of the taints that keep pods away. */
      taints: list(line),
      allocatable: labels,
    }),
  ),
  namespaces: list(namespace),
  pods: list(pod),
  /** What creates pods. ReplicaSets only if they lack some. */
  owners: list(owner),
  services: list(service),
  ingresses: list(ingress),
  ingressClasses: list(line),
  claims: list(claim),
  /** The volumes that are not bound. `claim` is the namespace and name in claimRef. */
  freeVolumes: list(z.object({ name: line, phase: line, className: line, claim: line })),
  storageClasses: list(line),
  /** Volumes that only one node can mount. */
  pinnedVolumes: list(line),
  policies: list(policy),
  /** Webhooks that must answer, and APIServices that are down. `namespace` is that of the Service. */
  webhooks: list(z.object({ kind: line, name: line, namespace: line, service: line, port: z.number() })),
  /** The last event of each kind for objects that had a warning, the newest first. */
  events: list(event),
  /** The last two revisions of each release, apart from those of RKE2 that are deployed. */
  releases: list(release),
  /** Objects of all kinds that have a status or a warning, or are being deleted. Nodes, pods and owners only in the last case. */
  statuses: list(status),
  /** Missing if nothing was recorded. Recorded events and logs are in `events` and `logs`. */
  history: history.optional(),
  /** What happened when the server connected to the pods of Services. */
  connections: list(
    z.object({ ip: line, port: z.number(), result: z.enum(['open', 'refused', 'timeout', 'unknown']) }),
  ),
  drops: list(drop),
  /** The lists above that are incomplete. */
  unread: list(z.object({ what: line, message: line })),
  logs: list(log),
  omittedLogs: z.number().default(0),
})
/** The workloads of all namespaces, and the logs that the user has asked for. */
export type Snapshot = z.output<typeof snapshotSchema>

/** Whether something that this list lacks does not exist. */
export const isComplete = ({ unread }: Snapshot, ...lists: readonly (keyof Snapshot)[]): boolean =>
  !unread.some(({ what }) => lists.some((name) => name === what))
