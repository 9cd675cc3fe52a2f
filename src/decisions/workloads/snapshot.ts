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
  end: z.object({ exitCode: z.number(), reason: line, message: line, at: z.number() }).optional(),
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
  /** Why it is not scheduled, or why the kubelet has ended or refused it. */
  reason: line,
  message: line,
  hostNetwork: z.boolean(),
  claims: list(line),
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
  namespaces: list(z.object({ name: line, labels, createdAt: z.number() })),
  pods: list(pod),
  /** What creates pods. ReplicaSets only if they lack some. */
  owners: list(
    z.object({
      kind: line,
      ...named,
      /** Of its pods. */
      labels,
      wanted: z.number(),
      lacksPods: z.boolean(),
      isComplete: z.boolean(),
    }),
  ),
  services: list(service),
  ingresses: list(
    z.object({
      ...named,
      className: line,
      routes: list(z.object({ host: line, path: line, service: line, port })),
    }),
  ),
  ingressClasses: list(line),
  claims: list(z.object({ ...named, phase: line, className: line, volume: line })),
  storageClasses: list(line),
  /** Volumes that only one node can mount. */
  pinnedVolumes: list(line),
  policies: list(policy),
  /** Webhooks that must answer, and APIServices that are down. `namespace` is that of the Service. */
  webhooks: list(z.object({ kind: line, name: line, namespace: line, service: line, port: z.number() })),
  /** The last event of each kind for objects that had a warning, the newest first. */
  events: list(event),
  /** The namespaces in which a release of Helm has failed, or is not finished. */
  failedReleases: list(line),
  /** What happened when the server connected to the pods of Services. */
  connections: list(
    z.object({ ip: line, port: z.number(), result: z.enum(['open', 'refused', 'timeout', 'unknown']) }),
  ),
  drops: list(drop),
  /** The lists above that are incomplete. */
  unread: list(z.object({ what: line, message: line })),
  logs: list(
    z.object({
      namespace: fileName,
      pod: fileName,
      container: fileName,
      previous: z.boolean(),
      text,
      cut: z.boolean(),
      fault: line.optional(),
    }),
  ),
  omittedLogs: z.number().default(0),
})
/** The workloads of all namespaces, and the logs that the user has asked for. */
export type Snapshot = z.output<typeof snapshotSchema>
export type PodLog = Snapshot['logs'][number]

/** Whether something that this list lacks does not exist. */
export const isComplete = ({ unread }: Snapshot, ...lists: readonly (keyof Snapshot)[]): boolean =>
  !unread.some(({ what }) => lists.some((name) => name === what))
