/** A resource type of the API. */
export interface Resource {
  group: string
  version: string
  plural: string
  singular: string
  kind: string
  namespaced: boolean
  shortNames: readonly string[]
  /** Whether status is a subresource, so that writes to the object itself ignore it. */
  status: boolean
}

type Short = readonly [
  plural: string,
  kind: string,
  namespaced: boolean,
  status: boolean,
  ...shortNames: string[],
]

const inGroup = (group: string, version: string, list: readonly Short[]): Resource[] =>
  list.map(([plural, kind, namespaced, status, ...shortNames]) => ({
    group,
    version,
    plural,
    singular: kind.toLowerCase(),
    kind,
    namespaced,
    status,
    shortNames,
  }))

/** The supported resource types. CRDs, RBAC objects and storage classes are only stored and have no effect. */
export const builtinResources: readonly Resource[] = [
  ...inGroup('', 'v1', [
    ['configmaps', 'ConfigMap', true, false, 'cm'],
    ['events', 'Event', true, false, 'ev'],
    ['namespaces', 'Namespace', false, true, 'ns'],
    ['nodes', 'Node', false, true, 'no'],
    ['pods', 'Pod', true, true, 'po'],
    ['secrets', 'Secret', true, false],
    ['serviceaccounts', 'ServiceAccount', true, false, 'sa'],
    ['services', 'Service', true, true, 'svc'],
  ]),
  ...inGroup('apps', 'v1', [
    ['daemonsets', 'DaemonSet', true, true, 'ds'],
    ['deployments', 'Deployment', true, true, 'deploy'],
    ['replicasets', 'ReplicaSet', true, true, 'rs'],
  ]),
  ...inGroup('batch', 'v1', [['jobs', 'Job', true, true]]),
  ...inGroup('coordination.k8s.io', 'v1', [['leases', 'Lease', true, false]]),
  ...inGroup('apiextensions.k8s.io', 'v1', [
    ['customresourcedefinitions', 'CustomResourceDefinition', false, true, 'crd', 'crds'],
  ]),
  ...inGroup('rbac.authorization.k8s.io', 'v1', [
    ['clusterrolebindings', 'ClusterRoleBinding', false, false],
    ['clusterroles', 'ClusterRole', false, false],
    ['rolebindings', 'RoleBinding', true, false],
    ['roles', 'Role', true, false],
  ]),
  ...inGroup('helm.cattle.io', 'v1', [
    ['helmcharts', 'HelmChart', true, true],
    ['helmchartconfigs', 'HelmChartConfig', true, false],
  ]),
  ...inGroup('k3s.cattle.io', 'v1', [['addons', 'Addon', true, false]]),
  ...inGroup('cilium.io', 'v2', [
    ['ciliumnetworkpolicies', 'CiliumNetworkPolicy', true, false, 'cnp', 'ciliumnp'],
  ]),
  ...inGroup('policy', 'v1', [['poddisruptionbudgets', 'PodDisruptionBudget', true, true, 'pdb']]),
  ...inGroup('storage.k8s.io', 'v1', [['storageclasses', 'StorageClass', false, false, 'sc']]),
]

/**
 * Common resource types that this engine doesn't support. They are listed by discovery, so that clients get our error message. Otherwise kubectl reports "the server
 * doesn't have a resource type" without sending a request.
 */
export const unservedResources: readonly Resource[] = [
  ...inGroup('', 'v1', [
    ['endpoints', 'Endpoints', true, false, 'ep'],
    ['limitranges', 'LimitRange', true, false, 'limits'],
    ['persistentvolumeclaims', 'PersistentVolumeClaim', true, true, 'pvc'],
    ['persistentvolumes', 'PersistentVolume', false, true, 'pv'],
    ['replicationcontrollers', 'ReplicationController', true, true, 'rc'],
    ['resourcequotas', 'ResourceQuota', true, true, 'quota'],
  ]),
  ...inGroup('apps', 'v1', [['statefulsets', 'StatefulSet', true, true, 'sts']]),
  ...inGroup('autoscaling', 'v2', [
    ['horizontalpodautoscalers', 'HorizontalPodAutoscaler', true, true, 'hpa'],
  ]),
  ...inGroup('batch', 'v1', [['cronjobs', 'CronJob', true, true, 'cj']]),
  ...inGroup('discovery.k8s.io', 'v1', [['endpointslices', 'EndpointSlice', true, false]]),
  ...inGroup('metrics.k8s.io', 'v1beta1', [
    ['nodes', 'NodeMetrics', false, false],
    ['pods', 'PodMetrics', true, false],
  ]),
  ...inGroup('networking.k8s.io', 'v1', [
    ['ingressclasses', 'IngressClass', false, false],
    ['ingresses', 'Ingress', true, true, 'ing'],
    ['networkpolicies', 'NetworkPolicy', true, false, 'netpol'],
  ]),
  ...inGroup('scheduling.k8s.io', 'v1', [['priorityclasses', 'PriorityClass', false, false, 'pc']]),
]

export type BuiltinName =
  | 'configmaps'
  | 'nodes'
  | 'pods'
  | 'namespaces'
  | 'serviceaccounts'
  | 'events'
  | 'daemonsets'
  | 'deployments'
  | 'replicasets'
  | 'jobs'
  | 'leases'
  | 'poddisruptionbudgets'
  | 'customresourcedefinitions'
  | 'clusterrolebindings'
  | 'clusterroles'
  | 'rolebindings'
  | 'roles'

/** A built-in resource by its plural. */
export function builtin(plural: BuiltinName): Resource {
  const found = builtinResources.find((resource) => resource.plural === plural)
  if (!found) throw new Error(`the engine has no resource ${plural}`)
  return found
}

/** `v1`, `apps/v1`: as an object's apiVersion has it. */
export const apiVersionOf = ({ group, version }: Pick<Resource, 'group' | 'version'>) =>
  group ? `${group}/${version}` : version

/** `pods`, `deployments.apps`: as messages name a resource. */
export const qualifiedName = ({ group, plural }: Pick<Resource, 'group' | 'plural'>) =>
  group ? `${plural}.${group}` : plural

/** Key prefix of a resource type in etcd, with a trailing slash. Core and custom resources have those of Kubernetes, which readers of snapshots know. */
export const directoryOf = ({ group, plural }: Pick<Resource, 'group' | 'plural'>) =>
  group.includes('.')
    ? `/registry/${group}/${plural}/`
    : `/registry/${plural === 'nodes' ? 'minions' : plural}/`

/** Key of an object in etcd. */
export const keyOf = (resource: Resource, namespace: string | undefined, name: string) =>
  `${directoryOf(resource)}${resource.namespaced ? `${namespace}/` : ''}${name}`
