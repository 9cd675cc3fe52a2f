import { matchesLabels } from '../drain/selectors.ts'
import type { Subject } from './problem.ts'
import type { Event, OwnerReference, Pod, Selector, Service, ServicePort, Snapshot } from './snapshot.ts'

type ObjectLabels = Readonly<Record<string, string>>

export const SYSTEM = 'kube-system'

/** `shop/web`, or only the name of an object without a namespace. */
export const pathOf = ({ namespace, name }: { namespace: string; name: string }): string =>
  namespace ? `${namespace}/${name}` : name

/** `NetworkPolicy shop/deny` */
export const titleOf = (object: Subject): string => `${object.kind} ${pathOf(object)}`

/** `Deployment shop/web` */
export const ownerOf = ({ namespace, owner }: Pick<Pod, 'namespace' | 'owner'>): string =>
  `${owner.kind} ${namespace}/${owner.name}`

/** Problems are reported for a pod's owner. */
export const subjectOf = ({ namespace, owner }: Pod): Subject => ({ ...owner, namespace })

export const findOwner = ({ owners }: Snapshot, { namespace, owner }: Pod): OwnerReference | undefined =>
  owners.find((own) => own.namespace === namespace && own.kind === owner.kind && own.name === owner.name)

/** Whether a later Job of the same CronJob has succeeded. */
export const isSuperseded = (
  { owners }: Snapshot,
  { namespace, parent, createdAt }: OwnerReference,
): boolean =>
  parent !== '' &&
  owners.some(
    (job) =>
      job.namespace === namespace && job.parent === parent && job.isComplete && job.createdAt > createdAt,
  )

/** Whether it came with the cluster. Users install into kube-system too. */
export const isPartOfRke2 = ({ namespace, name }: Omit<Subject, 'kind'>): boolean =>
  name === 'v1beta1.metrics.k8s.io' ||
  (namespace === SYSTEM &&
    /^(helm-install-)?(rke2-|hubble-|cilium|etcd-|kube-(apiserver|controller|scheduler|proxy)|cloud-controller-)/.test(
      name,
    ))

/** Evaluates a label selector. Cilium's policies may put the label's source before a key. */
export const matches = (selector: Selector, labels: ObjectLabels): boolean =>
  matchesLabels(labels, selector, (key) => key.replace(/^(k8s|any):/, ''))

/** Whether the pod runs, or is yet to. */
export const isActive = ({ phase, deletedAt }: Pod): boolean =>
  !deletedAt && phase !== 'Succeeded' && phase !== 'Failed'

export function selects(
  { namespace, selector }: Service,
  of: { namespace: string; labels: ObjectLabels },
): boolean {
  const keys = of.namespace === namespace ? Object.keys(selector) : []
  return keys.length > 0 && keys.every((key) => of.labels[key] === selector[key])
}

export const podsOf = ({ pods }: Snapshot, service: Service): Pod[] =>
  pods.filter((pod) => isActive(pod) && selects(service, pod))

export const findService = ({ services }: Snapshot, namespace: string, name: string): Service | undefined =>
  services.find((one) => one.namespace === namespace && one.name === name)

/** The Service that a host name means to a pod in `from`, whether it exists or not. Undefined for a name outside the cluster. */
export function serviceNamed(
  { namespaces, services }: Snapshot,
  host: string,
  from: string,
): { name: string; namespace: string } | undefined {
  // A StatefulSet's pod is POD.SERVICE.NAMESPACE.svc.
  const parts = host.includes('.svc') ? host.split('.svc')[0]?.split('.').slice(-2) : host.split('.')
  const [name = '', namespace = from, more] = parts ?? []
  // POD.SERVICE, within the namespace.
  if (
    !more &&
    /-\d+$/.test(name) &&
    services.some((own) => own.namespace === from && own.name === parts?.[1])
  )
    return { name: namespace, namespace: from }
  const isInCluster =
    !more &&
    name !== 'localhost' &&
    (host.includes('.svc') || namespaces.some((one) => one.name === namespace))
  return isInCluster ? { name, namespace } : undefined
}

// Rules ask for each pair of a Service and a pod. A pod belongs to one snapshot, and never changes.
const usedServices = new WeakMap<Pod, Service[]>()

/** The Services behind the hosts of a pod, apart from its own. */
export function servicesUsedBy(snapshot: Snapshot, pod: Pod): Service[] {
  const used =
    usedServices.get(pod) ??
    [...new Set(pod.containers.flatMap(({ hosts }) => hosts))].flatMap((host) => {
      const { name = '', namespace = '' } = serviceNamed(snapshot, host, pod.namespace) ?? {}
      const service = findService(snapshot, namespace, name)
      return service && !selects(service, pod) ? service : []
    })
  usedServices.set(pod, used)
  return used
}

export const portsOf = (pod: Pod) => pod.containers.flatMap(({ ports }) => ports)

/** The number of the pod's port behind a port of a Service; undefined if the pod has no port of that name. */
export const targetOf = ({ port, targetPort = port }: ServicePort, pod: Pod): number | undefined =>
  typeof targetPort === 'number'
    ? targetPort
    : portsOf(pod).find(({ name }) => name === targetPort)?.containerPort

/** The newest first. */
export const eventsOf = ({ events }: Snapshot, { uid }: { uid: string }): Event[] =>
  events.filter((event) => event.uid === uid)

export const nodesOf = (pods: readonly Pod[]): string[] => [
  ...new Set(pods.flatMap(({ replicas }) => replicas.flatMap(({ node }) => node || []))),
]

/** Whether it is one of the ingress controllers that come with RKE2. */
export const isIngressController = ({ namespace, owner }: Pod): boolean =>
  namespace === SYSTEM && /^rke2-(traefik|ingress-nginx-controller)$/.test(owner.name)
